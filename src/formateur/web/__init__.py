"""HTML and SVG: pages, the static site, and the local server.

Start with ``polity_page.py``, which draws a polity's report; ``pages.py`` lists all pages.
"""

"""Reports for readers: headlines, reasons, tables and sources.

``reports.py`` defines `Report`; ``terminal.py``, ``markdown.py`` and ``html.py``
render it. Every sentence comes from the message catalogue in ``locales/``. Start
with ``brief.py``, which builds the main report.
"""

"""The record: polities, their parties and dated, sourced events, and the situation on a day.

Start at ``polity.py``. ``model/`` defines what a file holds, and ``events/`` the kinds of event.
``replay/`` applies the events in order to build a `Situation`, whose parts are in ``state/``.
"""

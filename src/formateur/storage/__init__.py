"""Reading, validating and writing Formateur's files. ``record`` defines what they contain.

``files`` loads a polity or a constitution, ``validation`` finds all problems of one at once,
``add`` appends an event to a file, and ``scenario`` applies hypothetical events in memory.
Files hold keys only: nothing here parses English.
"""

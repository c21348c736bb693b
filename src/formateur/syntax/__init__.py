"""The sentence syntax: plain English sentences that stand for events and scenarios.

The same sentences are typed after ``add`` and ``--if``, and are read in old files.
``parser`` is the entry point, and ``grammar`` defines the pattern language and its matcher. The
``*_patterns`` modules define the kinds of sentence, and the ``*_slots`` modules match the names,
numbers and steps in them. ``normalization`` reduces a sentence of news prose to one that matches,
``unread_words`` and ``unread_figures`` say what it may drop, and ``restatements`` finds the
commitments that a sentence repeats or gives up.
"""

# Importing a module registers its slots and patterns; the manual lists them in this order.
# isort: off
from formateur.syntax import number_slots, name_slots, step_slots
from formateur.syntax import commitment_patterns, vote_patterns, cabinet_patterns
from formateur.syntax import procedure_patterns, seat_patterns, bloc_patterns
from formateur.syntax import dispute_patterns, rule_patterns

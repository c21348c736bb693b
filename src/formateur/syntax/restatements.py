"""Find the commitments in force that a sentence repeats, or gives up.

A sentence leaves out terms such as a commitment's firmness, so the two are compared by wording.
"""

from collections.abc import Iterator

from formateur.record.descriptions import (
    describe_authors,
    describe_commitment,
    describe_terms,
    fill_template,
)
from formateur.record.model.commitment_terms import Commitment
from formateur.record.situation import Situation
from formateur.record.state.situation_parts import ActiveCommitment
from formateur.syntax.vocabulary import FILLERS, tokenize


def _comparable(text: str) -> tuple[str, ...]:
    """Return the word stems of a text, without its articles and "will" or "would"."""
    tokens = tokenize(text.replace(" were to ", " "))
    ignored = FILLERS | {"will", "would"}
    return tuple(token.stem for token in tokens if token.folded not in ignored)


def find_restated(sentence: str, situation: Situation) -> ActiveCommitment | None:
    """Return the firmest commitment in force whose printed wording is this sentence, or None."""
    words = _comparable(sentence)
    matching = [
        active
        for active in situation.commitments.values()
        if words in map(_comparable, _promise_wordings(active.commitment, situation))
    ]
    return max(matching, key=lambda active: active.commitment.level, default=None)


def _promise_wordings(terms: Commitment, situation: Situation) -> Iterator[str]:
    promise = f"{describe_authors(terms, situation)} will {describe_terms(terms, situation)}"
    yield promise
    yield f"{promise} ({terms.firmness})"


def find_conceded(sentence: str, situation: Situation) -> list[str]:
    """Return the ids of the commitments in force that a sentence gives up.

    For example, "Likud would no longer back Netanyahu" or "Likud's support for Netanyahu ends".
    """
    words = _comparable(sentence)
    return [
        commitment_id
        for commitment_id, active in situation.commitments.items()
        if words in map(_comparable, _concession_wordings(active.commitment, situation))
    ]


def _concession_wordings(terms: Commitment, situation: Situation) -> Iterator[str]:
    concession = fill_template(terms.concession_template, terms, situation)
    yield f"{describe_authors(terms, situation)} would {concession}"
    yield f"{describe_commitment(terms, situation)} ends"

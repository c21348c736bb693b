"""Who is who: a few words on the parties, in one place and not in the sentences."""

import re
from collections.abc import Iterable

from formateur.record.derived.party_sizes import sort_by_size
from formateur.record.model.schema import Party
from formateur.record.situation import Situation
from formateur.record.state.blocs import Bloc
from formateur.report.document.messages import phrase, say
from formateur.report.document.sections import Passage, Section, Sentence, walk
from formateur.report.wording.fact_evidence import seat_evidence, sourced_evidence
from formateur.report.wording.naming import Names

MAX_PROFILES = 6


def who_is_who(
    situation: Situation, said: Iterable[Section | None] | None = None
) -> Passage | None:
    """Describe the first parties that the sections ``said`` name; without these, all with seats."""
    names = Names(situation)
    actors: dict[str, Party | Bloc] = {**situation.parties, **situation.blocs}
    profiles = {key: actor.profile for key, actor in actors.items() if actor.profile}
    shown = sort_by_size(situation, profiles)
    if profiles and said is not None:
        mentioned = _mentioned({names.label(actor): actor for actor in actors}, said)
        shown = [actor for actor in mentioned if actor in profiles][:MAX_PROFILES]

    sentences = []
    for actor in shown:
        label, profile = names.label(actor), profiles[actor]
        evidence = sourced_evidence(
            situation, "profile", f"{label}: {profile.text}", profile.sources
        )
        if said is not None:
            sentences.append(
                say("deadlock-introduced", evidence, party=label, profile=profile.text)
            )
        elif seats := situation.seats_in(situation.composition(), actor):
            sentences.append(
                say(
                    "deadlock-profile",
                    evidence + seat_evidence(situation),
                    party=label,
                    profile=profile.text,
                    seats=seats,
                    before=getattr(actors[actor], "before", None) or None,
                )
            )
    if not sentences:
        return None
    title = phrase("deadlock-title", topic="profiles")
    return Passage("profiles", title, tuple(sentences), is_list=said is None)


def _mentioned(ids: dict[str, str], said: Iterable[Section | None]) -> list[str]:
    """Return the ``ids``, given by label, of the parties in the sections ``said``, in their order.

    It reads the finished text, because the record's own sentences name parties too.
    """
    text = " ".join(part.text for part in walk(tuple(said)) if isinstance(part, Sentence))
    longest_first = "|".join(map(re.escape, sorted(ids, key=len, reverse=True)))
    labels = re.findall(rf"(?<![\w/-])(?>{longest_first})(?![\w/-])", text)
    return list(dict.fromkeys(ids[label] for label in labels))

"""The whole evidence of a report as a list, for ``why --full``."""

from collections.abc import Iterable
from dataclasses import replace

from formateur.record.situation import Situation
from formateur.report.document.evidence import Role, merge_items
from formateur.report.document.messages import phrase, say
from formateur.report.document.sections import Passage, Section, evidence_in
from formateur.report.wording.naming import Names


def evidence_section(sections: Iterable[Section | None], situation: Situation) -> Passage:
    """List each sum, event and rule that ``sections`` rest on, with its date and its sources.

    Examples
    --------
    >>> import formateur as fm
    >>> day = fm.load("Iraq").on("2022-02-06")
    >>> lines = evidence_section(fm.why(day).sections, day).sentences
    >>> "329 members − 154 boycotting = 175; the quorum is 220." in map(str, lines)
    True
    """
    names, lines = Names(situation), []
    for item in merge_items(evidence_in(*sections)):
        told = replace(item, role=Role.TOLD, needed_sources=len(item.sources))
        day = names.day(item.date) if item.date else None
        lines.append(say("evidence-line", (told,), text=item.text.removesuffix("."), date=day))
    return Passage("evidence", phrase("evidence-title"), tuple(lines), is_list=True)

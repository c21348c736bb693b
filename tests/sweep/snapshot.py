"""A day's answers as the parts that are compared: lines of text, by a name such as ``verdict``.

A sentence is filed under the key of its message, so that all changes of one wording are one kind.
A base commit runs this module too.
"""

import json
from collections import defaultdict
from collections.abc import Callable, Iterator
from typing import Any
from zlib import crc32

import formateur as fm
from sweep.answers import Answers
from sweep.changes import CHECKSUM, DETAIL, Parts

VERDICT = ("goal", "candidate", "verdict")  # the fields of an answer that are read together


def snapshot(answers: Answers, question: str) -> Parts:
    """Return the parts of the answer to one of the ``COMPARED`` questions."""
    return parts_of(lambda: getattr(answers, question))


def parts_of(ask: Callable[[], Any]) -> Parts:
    """Return the parts of what ``ask`` returns: a report, its JSON, or tables by their names."""
    try:
        answer = ask()
    except Exception as error:  # noqa: BLE001 - a refusal or a crash is an answer to compare
        return {"error": [f"{type(error).__name__}: {error}"]}
    if isinstance(answer, fm.Report):
        return report_parts(answer.to_data()) | {f"layout {DETAIL}": answer.render().splitlines()}
    if "sections" in answer:
        return report_parts(answer)
    return {f"table {name}": table.to_csv().splitlines() for name, table in answer.items()}


def report_parts(report: dict[str, Any]) -> Parts:
    """Return the readable parts of a report's JSON, and a checksum of each of its fields."""
    parts: Parts = defaultdict(list)
    for section in report["sections"]:
        for name, line in _section_lines(section):
            parts[name].append(line)
    answer = report.get("answer") or {}
    parts["verdict"] = [" ".join(str(answer.get(key)) for key in VERDICT)]
    for key in answer.keys() - {*VERDICT}:
        parts[f"answer {key}"] = [json.dumps(answer[key], ensure_ascii=False, default=str)]
    for sentence in _sentences(report["sections"]):
        parts[f"footnotes {DETAIL}"].append(f"{sentence['key']}: {sentence['footnotes']}")
    parts["sources"] = [source["id"] for source in report.get("sources", ())]
    for field in report.keys() - {"generator"}:
        parts[f"field {field} {CHECKSUM}"] = _checksum(report[field])
    return dict(parts)


def _section_lines(section: dict[str, Any]) -> Iterator[tuple[str, str]]:
    """Yield each line of a ``section``, with the name of its part."""
    kind, sentences = section["type"], list(_sentences(section))
    if kind == "lead" and sentences:
        yield "headline", sentences[0]["text"]
        sentences = sentences[1:]
    for sentence in sentences:
        place = "lead sentence" if kind == "lead" else "sentence"
        yield f"{place} {sentence['key'] or 'without a key'}", sentence["text"]
    if kind == "seats":
        yield "seat count", ", ".join(f"{row['label']} {row['seats']}" for row in section["rows"])
    if kind == "table":
        for row in section["rows"]:
            yield f"table {section['topic']}", json.dumps(row, ensure_ascii=False, default=str)
    for index, route in enumerate(section.get("routes", ())):
        parties = " ".join([*route["supporters"], "/", *route["tolerating"]])
        leader = route["leader"] or route["leading_party"]
        line = f"{leader}: {parties}, breaking {route['breaks']}"
        yield "other routes" if index else "first route", line


def _sentences(data: object) -> Iterator[dict[str, Any]]:
    """Yield the sentences at any depth of some JSON, in order."""
    if isinstance(data, dict) and {"text", "key"} <= data.keys():
        yield data
    elif isinstance(data, dict):
        yield from _sentences(list(data.values()))
    elif isinstance(data, list):
        for item in data:
            yield from _sentences(item)


def event_checksums(polity: fm.Polity) -> dict[str, str]:
    """Return by day a checksum of its events, their sources, and any header that opens on it."""
    facts = defaultdict(list)
    for period in polity.periods():
        header = period.file.model_dump(mode="json", exclude={"events", "sources"})
        facts[period.begins].append(header)
        for entry in period.entries:
            sources = [repr(period.sources.get(name)) for name in entry.event.all_sources]
            for day in {entry.day, entry.fully_known}:
                facts[day].append([entry.event.to_data(), sources])
    return {str(day): _checksum(items)[0] for day, items in facts.items()}


def _checksum(data: object) -> list[str]:
    return [f"{crc32(json.dumps(data, sort_keys=True, default=str).encode()):08x}"]

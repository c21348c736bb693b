"""What differs between two releases, in lines for a reader."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from fnmatch import filter as matching

from formateur.formatting import capitalize, count, format_date, join_list
from formateur.record.descriptions import describe_event
from formateur.record.model.event import Entry
from formateur.record.polity import Polity
from formateur.report.answers.brief import brief

MAX_EVENTS = 10  # of one polity that are listed as new, and as removed
POLITY_TOPICS = {"*/constitution*": "the rules", "polls/*": "the polls"}
SHARED_TOPICS = {
    "*.txt": "the notes on licences and credits",
    "front.yaml": "the site's example",
    "places.yaml": "the names of places",
    "world-regions.yaml": "the regions of the world",
}
Events = Mapping[tuple[date, str], Entry]


def describe_polity(new: Polity, old: Polity | None, files: Sequence[str]) -> list[str]:
    """Return a heading, and lines on how a polity differs from its ``old`` self, if any.

    ``files`` are the paths that differ. A corrected event is told as removed and as new. If any
    event or the headline of the latest brief differs, that headline comes last.
    """
    heading = f"{capitalize(new.name)}: on record until {format_date(new.ends)}"
    headline = brief(new.on()).headline
    if old is None:
        return [f"{heading} (new in the record)", f"Now: {headline}"]
    if old.ends != new.ends:
        heading += f" (was {format_date(old.ends)})"
    before, after = _events(old), _events(new)
    lines = [*_event_lines("Removed", old, before, after), *_event_lines("New", new, after, before)]
    lines += _renamings(old, new)
    if (old_headline := brief(old.on()).headline) != headline:
        lines.append(f"Was: {old_headline}")
    if lines:
        lines.append(f"Now: {headline}")
    topics = _topics(POLITY_TOPICS, files)
    if (old.file.parties, old.file.people) != (new.file.parties, new.file.people):
        topics.append("the list of parties and people")
    if any(before[key].event != after[key].event for key in before.keys() & after.keys()):
        topics.append("sources or notes of events")
    if not (lines or topics) and old.ends == new.ends:
        topics.append(f"other facts than events, in {join_list(files)}")
    if topics:
        lines.insert(0, f"Changed: {'; '.join(topics)}.")
    return [heading, *lines]


def describe_shared(files: Sequence[str]) -> list[str]:
    """Return a heading and a line on the changed files that belong to no polity.

    Examples
    --------
    >>> describe_shared(["places.yaml"])
    ['All countries', 'Changed: the names of places.']
    """
    return ["All countries", f"Changed: {'; '.join(_topics(SHARED_TOPICS, files)) or 'polls'}."]


def _renamings(old: Polity, new: Polity) -> Iterator[str]:
    """Yield a line for each person or party with another name, which changes past headlines too."""
    before, after = _names(old), _names(new)
    changed = {(name, after[key]) for key, name in before.items() if after.get(key, name) != name}
    for name, other in sorted(changed):
        yield f"Renamed: {name} is now {other}."


def _names(polity: Polity) -> dict[tuple[str, str, str], str]:
    """Return the names of a polity's people and parties, by their formation, kind and id."""
    names = {}
    for period in (*polity.formations(), polity.latest):
        scope = period.id if period.header.until else ""
        for key, person in period.known_people.items():
            names[scope, "person", key] = person.name
        for key, party in period.known_parties.items():
            names[scope, "party", key] = party.label
    return names


def _topics(topics: Mapping[str, str], files: Sequence[str]) -> list[str]:
    return [topic for pattern, topic in topics.items() if matching(files, pattern)]


def _events(polity: Polity) -> Events:
    """Return a polity's events by their day and what happened, oldest first."""
    entries = list(polity.log)
    for formation in polity.formations():
        entries += formation.entries
    entries.sort(key=lambda entry: entry.order)
    return {(entry.day, repr(entry.what)): entry for entry in entries}


def _event_lines(label: str, polity: Polity, events: Events, others: Events) -> Iterator[str]:
    """Yield a line for each of the latest events that are not among the others."""
    entries = [entry for key, entry in events.items() if key not in others]
    if earlier := entries[:-MAX_EVENTS]:
        days = f"{format_date(earlier[0].day)} to {format_date(earlier[-1].day)}"
        yield f"{label}, {days}: {count(len(earlier), 'earlier event')}."
    for entry in entries[-MAX_EVENTS:]:
        situation = polity.on(max(entry.day, polity.begins), known=max(entry.known, polity.begins))
        yield f"{label}, {format_date(entry.day)}: {describe_event(entry, situation)}"

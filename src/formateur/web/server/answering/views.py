"""The answers that need the engine. Each public function runs in a worker process."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from datetime import date
from functools import cache
from http import HTTPStatus
from pathlib import Path

from formateur.editing.change_log import StaleEditError
from formateur.editing.corrections import PossibleCorrectionError, latest_originals
from formateur.editing.elections import SeatTotalError
from formateur.editing.open_matters import OpenMattersError
from formateur.editing.outcomes import PossibleOutcome
from formateur.editing.undo import requested_change, user_events
from formateur.editing.writing import FileDraft
from formateur.errors import FormateurError, Problem, RecordError
from formateur.formatting import format_date
from formateur.news.keywords import kind_of_news
from formateur.polling.typed_poll import looks_like_poll
from formateur.record.catalog.library import library_polities
from formateur.record.period import Period
from formateur.record.polity import Polity
from formateur.record.situation import Situation
from formateur.report.answers.assumptions import assume, is_typed
from formateur.report.listings.newer_reports import confirmation, report_counts, reports_section
from formateur.report.listings.todo import InboxItem, inbox_items
from formateur.report.wording.assemble import authors_of
from formateur.storage.checks.validation import record_problems
from formateur.storage.files import load_polity
from formateur.storage.old_files import own_polities
from formateur.storage.polities import library_polity
from formateur.storage.polity_cache import own_fault
from formateur.web.addresses import day_page, page_address
from formateur.web.render import templates
from formateur.web.server.answering.correction_form import begin_correction
from formateur.web.server.answering.inbox_page import (
    find_item,
    read_report,
    recent_polling_day,
)
from formateur.web.server.answering.remedies import for_browser
from formateur.web.server.answering.tools import (
    Rejection,
    Tools,
    describe_error,
    digest_of,
    droppable_pledges,
    poll_shares,
    polled_parties,
    preview,
    propose,
    revocable_rulings,
)
from formateur.web.server.forms.controls import Values
from formateur.web.server.forms.event_forms import (
    CORRECT,
    FORMS,
    OVERDUE,
    AnyForm,
    filled_in,
    form_for_date,
    form_for_outcome,
    forms_by_subject,
    open_form,
    overdue_form,
)
from formateur.web.server.replies import Reply, notice, redirect
from formateur.web.server.request_models import MAX_ASSUMPTIONS, MAX_TYPED, PageQuery
from formateur.web.server.routing import Target
from formateur.web.site.pages import Page
from formateur.web.views.polity_page import PolityPage
from formateur.web.views.poll_page import poll_address, poll_page, takes_polls

CORRECTABLE_DAYS = 15  # with events, in the list to choose from


def site_files(page: Page, url: str | None) -> dict[str, bytes]:
    """Return the files of a page of the site by their names."""
    faults = [for_browser(fault) for fault in map(own_fault, own_polities()) if fault]
    templates().globals.update(is_served=True, own_faults=faults, report_counts=report_counts())
    try:
        return dict(page.files(url))
    except RecordError as error:  # it would not survive pickling
        raise FormateurError(" ".join(describe_problems(error))) from None
    finally:
        templates().globals["is_served"] = False


@cache
def warm_up() -> None:
    """Make one page, so that this worker has loaded the code, templates and messages of any."""
    polity = library_polity(library_polities()[0])
    PolityPage(polity.on(polity.ends)).html(in_site=True)
    templates().get_template("server-tools.html.j2")


@dataclass(frozen=True)
class PlaceView:
    """The page of a place on a day, with the server's tools.

    Attributes
    ----------
    url
        The address of the public site, if there is one.
    valid_text
        What the user's file held when it was last valid.
    filled
        The values of an event's form, by field.
    may_write
        False for a reader, who gets no forms that write.
    conflict
        Why the event of the query was not saved, if a colleague was quicker.
    """

    target: Target
    query: PageQuery
    today: date
    url: str | None = None
    valid_text: str | None = None
    filled: Values = field(default_factory=dict)
    may_write: bool = True
    conflict: str = ""

    def json(self) -> Reply:
        """Return the page's report as JSON; raise `FormateurError` if there is none."""
        try:
            situation = self._situation(_load(self.target.file.open()))
            data = PolityPage(situation, self.query.assumptions).data()
        except (FormateurError, OSError) as error:
            raise FormateurError(str(error)) from None  # in full: a page would shorten it
        return Reply(json.dumps(data, ensure_ascii=False, indent=1), media_type="application/json")

    def html(self) -> Reply:
        """Return the page, a redirect to that of a poll, or a notice that says what is wrong."""
        target, file = self.target, self.target.file
        templates().globals.update(url=self.url, page_name=target.name)
        page = file.place if target.is_poll else target.name
        tools = Tools(page, file, self.query, self.today, file.version())
        tools.filled, tools.may_write, tools.conflict = self.filled, self.may_write, self.conflict
        try:
            record, valid_text = self._read_record(tools)
        except (FormateurError, OSError) as error:
            tools.problems = tools.problems or describe_problems(error)
            title, text = "Your file has no answer yet.", "Mend it and save it: this page follows."
            return notice(HTTPStatus.UNPROCESSABLE_ENTITY, title, text, server=tools)
        if target.day and target.day < record.begins:
            return _too_early(record, file.place)
        try:
            reply = self._render(self._situation(record), tools)
        except FormateurError as error:
            reply = refusal("This page cannot be worked out.", error, page)
        return replace(reply, valid_text=valid_text)

    def _read_record(self, tools: Tools) -> tuple[Polity, str | None]:
        """Return the record and the text of the user's file; if that is invalid, as it last was."""
        file = self.target.file
        try:
            draft = file.open()
            record = _load(draft)
        except (FormateurError, OSError) as error:
            tools.problems = describe_problems(error)
            if self.valid_text is None:
                raise
            name = file.place if file.is_overlay else str(file.path)
            record, tools.is_outdated = (
                FileDraft(name, file.path, None, self.valid_text).record,
                True,
            )
            return record, None
        tools.events = user_events(draft) if draft.old_text else ()
        if self.query.saved and self.may_write:
            tools.saved = requested_change(draft, self.query.saved)
        return record, draft.text

    def _situation(self, record: Polity) -> Situation:
        if self.target.day:
            return record.on(self.target.day)
        if not self.target.file.is_overlay:
            return record.on(record.ends)
        if self.target.formation:
            return record.on(record.period(self.target.formation).ends)
        return record.on(self.today)

    def _render(self, situation: Situation, tools: Tools) -> Reply:
        target, query = self.target, self.query
        offers_poll = not self._is_past and takes_polls(situation)
        poll = self._typed_poll() if offers_poll and not query.assume else None
        if target.is_poll and (not offers_poll or (query.assumptions and poll is None)):
            return redirect(page_address(tools.page, query.assumptions))
        self._fill_tools(situation, tools)
        if offers_poll:
            tools.polled = polled_parties(situation)
        if poll is not None:
            return self._reply_to_poll(situation, poll, tools)
        assumed = _try_assumptions(situation, query.assumptions, tools)
        if query.assume:
            tools.form = open_form(query.form, assumed, self.filled)
        if query.assume == "now" and tools.form:
            try:
                return redirect(tools.address_with(_as_assumption(tools.form, situation, tools)))
            except FormateurError as error:
                tools.reject_event(error)
        return self._page_reply(situation, tools)

    @property
    def _is_past(self) -> bool:
        return bool(self.target.day or self.target.formation)

    def _fill_tools(self, situation: Situation, tools: Tools) -> None:
        """Set the day, the warnings and the reports; for an editor also the form."""
        if self._is_past:
            tools.day = self.target.day or situation.day
        tools.problems = tools.problems or _warnings(situation.period, self.target.file.path)
        tools.authors, tools.subjects = authors_of(situation), forms_by_subject(situation)
        tools.reports = reports_section(situation)
        tools.confirmation = confirmation(situation)
        if self.may_write and not self.query.assume:
            self._fill_editor_tools(situation, tools)

    def _fill_editor_tools(self, situation: Situation, tools: Tools) -> None:
        """Open an item of the inbox, a correction or a form; preview an event that was typed."""
        if self.query.item:
            tools.item = find_item(situation.polity, self.query.item, self.today)
        if self.query.form == OVERDUE and (first := _first_question(situation, self.today)):
            tools.item, tools.query = first, tools.query.model_copy(update={"item": first.id})
        if self.query.item and not (tools.item or tools.conflict):
            tools.conflict = "That item is no longer in the inbox: somebody may have entered it."
        if tools.item and not (self.query.source or self.query.day):
            if tools.answer:
                self._open_answer(tools.answer, situation, tools)
            else:
                self._open_item(tools.item, situation, tools)
            return
        if self.query.form == CORRECT:
            last_day = max(tools.day, situation.day)
            tools.correctable = latest_originals(tools.file.open(), last_day, CORRECTABLE_DAYS)
        if self.query.replaces:
            situation = begin_correction(tools) or situation
        tools.form = self._form(situation, tools)
        if self._is_sent(tools.form):
            self._preview_event(tools)

    def _is_sent(self, form: AnyForm | None) -> bool:
        """True unless the sentence or the ``form`` has only been opened, with what came before."""
        if form is None:
            return bool(self.query.event) and self.query.form != CORRECT
        if form.kind == "complete":  # it needs no source, and may have no field
            return bool(self.query.day or self.query.source)
        return bool(self.query.source) and bool(self.filled or self.query.shown)

    def _open_answer(self, answer: PossibleOutcome, situation: Situation, tools: Tools) -> None:
        """Fill in the form for an ``answer``; preview it if nothing is left to type."""
        sent = {"form": answer.form, "day": answer.day, "outcome_of": answer.outcome_of}
        tools.query = tools.query.model_copy(update=sent)
        tools.form = form_for_outcome(answer, situation)
        if answer.form == "complete":
            self._preview_event(tools)

    def _open_item(self, item: InboxItem, situation: Situation, tools: Tools) -> None:
        """Fill in the form for an ``item`` of the inbox; preview it if its report could be read."""
        report = item.report
        sent: dict[str, object] = {"day": item.day, "source": report.url if report else ""}
        reading = None
        if report and not self.query.form:
            reading = read_report(report, item.day, situation.polity)
        if reading:
            day, event = reading
            shown, tools.filled = filled_in(event)
            sent |= {"day": day, **shown}
        elif not self.query.form:
            kind = kind_of_news(report.quoted_text) if report else None
            sent["form"] = kind if kind in FORMS else "sentence"
        kind = str(sent.get("form", self.query.form))
        if polling_day := recent_polling_day(kind, situation, item.day):
            sent["day"] = polling_day
        if item.is_undated:
            sent["day"] = None  # the editor finds it in the article
        tools.query = tools.query.model_copy(update=sent)
        tools.form = self._form(situation, tools)
        if item.passed and self.query.form in ("", OVERDUE):
            tools.form = form_for_date(item.answers, situation)
            tools.query.outcome_of = item.answers[0].outcome_of
        if reading and not item.is_undated:
            self._preview_event(tools)

    def _reply_to_poll(self, situation: Situation, poll: str, tools: Tools) -> Reply:
        address = self._try_poll(situation, poll, tools)
        if address and not self.target.is_poll:
            return redirect(address)
        tools.assumptions = [poll] if address else []
        tools.shares = poll_shares(poll, situation) if address else dict(self.query.poll_rows)
        return self._page_reply(situation, tools)

    def _page_reply(self, situation: Situation, tools: Tools) -> Reply:
        if self.target.is_poll and not tools.has_rejection:
            return Reply(poll_page(situation, *tools.assumptions, server=tools))
        assumptions = () if tools.rejected_assumption else tools.assumptions
        page = PolityPage(situation, assumptions, has_routes=self.query.routes)
        return Reply(page.html(in_site=True, server=tools), tools.status)

    def _typed_poll(self) -> str | None:
        """Return the poll of the form, or the only assumption if that is a poll."""
        if self.query.party:
            return ", ".join(f"{party} {share}%" for party, share in self.query.poll_rows)
        first, *others = self.query.assumptions or [""]
        return first if looks_like_poll(first) and not (others or is_typed(first)) else None

    def _try_poll(self, situation: Situation, poll: str, tools: Tools) -> str | None:
        """Return the address of a poll; or None, and note in the tools why it has none."""
        rows = self.query.poll_rows
        if self.query.party and not (rows[1:] and all(party for party, _ in rows)):
            reason = "Give a name and a share for every party that may win seats."
            tools.rejected_poll = Rejection(poll, reason)
            return None
        try:
            return poll_address(situation, poll)
        except FormateurError as error:
            if self.query.party:
                tools.rejected_poll = Rejection(poll, describe_error(error))
            else:
                tools.rejected_assumption = Rejection.of(poll, error)
            return None

    def _form(self, situation: Situation, tools: Tools) -> AnyForm | None:
        kind = tools.query.form
        if kind == OVERDUE:
            return overdue_form(situation)
        return open_form(kind, situation, tools.filled)

    def _preview_event(self, tools: Tools) -> None:
        query = tools.query
        try:
            day = query.day or tools.day
            event = tools.form.event() if tools.form else query.event
            digest = digest_of(event, query, day)
            if query.shown not in ("", digest):  # that answer was about another event
                tools.query = query = query.model_copy(update={"is_new": False, "follows": False})
            tools.preview = preview(propose(tools.file, event, query, day, self.today), digest)
        except PossibleCorrectionError as doubt:
            tools.doubt = doubt
        except OpenMattersError as question:
            tools.ask_for_outcomes(question)
        except SeatTotalError as question:
            tools.ask_for_rest(question, event, day)
        except (FormateurError, OSError) as error:
            tools.reject_event(error)


def _first_question(situation: Situation, today: date) -> InboxItem | None:
    """Return the date that a polity has awaited longest; a called vote comes before any other."""
    dates = [item for item in inbox_items(situation.polity, today) if item.passed]
    votes = [item for item in dates if item.passed and item.passed.kind == "vote"]
    return next((item for item in (*votes, *dates) if not item.dismissed), None)


def _as_assumption(form: AnyForm, situation: Situation, tools: Tools) -> str:
    """Return a ``form`` as an address keeps it; raise `FormateurError` if it cannot be assumed."""
    text = form.event().model_dump_json(exclude_defaults=True)
    if len(text) > MAX_TYPED or len(tools.assumptions) >= MAX_ASSUMPTIONS:
        raise FormateurError("that is more than a page can assume; leave something out")
    assume(situation, *tools.assumptions, text)
    return text


def _try_assumptions(situation: Situation, assumptions: Sequence[str], tools: Tools) -> Situation:
    """Note in the tools what is assumed, and the first sentence that fails, if any does.

    Return the situation under the assumptions before that one.
    """
    tools.assumptions, assumed = assumptions, situation
    failure: FormateurError | None = None
    # The longest beginning that holds is followed by the sentence at fault.
    for length in range(len(assumptions), 0, -1):
        try:
            assumed = assume(situation, *assumptions[:length]).after
            break
        except FormateurError as error:
            failure, tools.rejected_index = error, length - 1
    tools.rulings, tools.pledges = revocable_rulings(assumed), droppable_pledges(assumed)
    for index, text in enumerate(assumptions):
        if is_typed(text) and (not failure or index < tools.rejected_index):
            tools.wordings[text] = assume(situation, *assumptions[: index + 1]).assumptions[-1]
    if failure:
        index = tools.rejected_index
        tools.rejected_assumption = Rejection.of(assumptions[index], failure)
        tools.assumptions = [*assumptions[:index], *assumptions[index + 1 :]]
    return assumed


def _load(draft: FileDraft) -> Polity:
    return load_polity(draft.name) if draft.old_text is None else draft.record


def refusal(title: str, error: Exception, page: str) -> Reply:
    """Return the notice for an error, which leads back to a page."""
    is_stale = isinstance(error, StaleEditError)
    status = HTTPStatus.CONFLICT if is_stale else HTTPStatus.UNPROCESSABLE_ENTITY
    return notice(
        status, title, describe_error(error), exits={page_address(page): "Back to the page"}
    )


def _too_early(record: Polity, place: str) -> Reply:
    name, first_day = record.name if record.is_in_library else record.id, record.begins
    exits = {
        page_address(day_page(place, first_day)): "Its first day",
        page_address(place): "Its latest day",
    }
    title = f"The record of {name} begins on {format_date(first_day)}."
    return notice(HTTPStatus.NOT_FOUND, title, "There is no page for an earlier day.", exits=exits)


def _warnings(period: Period, path: Path) -> list[str]:
    if all(document.name != str(path) for document in period.documents.values()):
        return []
    problems = record_problems(period)
    return [_describe_problem(problem) for problem in problems if problem.file == str(path)]


def describe_problems(error: Exception) -> list[str]:
    """Return each problem of a user's file with its line, or else the one ``error``."""
    if isinstance(error, RecordError):
        return [*map(_describe_problem, error.problems)]
    return [describe_error(error)]


def _describe_problem(problem: Problem) -> str:
    kind = " (a warning)" if problem.warning else ""
    return f"{Path(problem.file).name}, line {problem.line}{kind}: {for_browser(problem.message)}"

"""Attempts for those who make them: answering, handing in, and looking back. Everybody's own and
nobody else's.
"""

import re
import uuid
from collections.abc import Callable, Mapping
from datetime import timedelta
from functools import partial, wraps
from typing import Any

from django.contrib import messages
from django.db.models import QuerySet
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.template.defaultfilters import pluralize
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect

from academy.classes import matching
from academy.classes.access import is_somebody
from academy.quizzes.attempts import devices, endings, lifecycle, prerendering, refusals
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.attempts.refusals import Conflict
from academy.quizzes.marking import late_answers
from academy.quizzes.models import Attempt, AttemptItem, Outage, State
from academy.quizzes.pages import door, feedback, kept_answers, lost_session, presentation
from academy.quizzes.schedules import policy, visibility
from academy.quizzes.schedules.earliest_end import EARLIEST_END
from academy.site.refusals import Refused
from labs.queries import compile_once, take_first
from labs.users import require_user
from lessons.access.snapshots import use_snapshot
from lessons.item_bank import quiz_places

NOT_YOURS = "This attempt does not exist, or it is not yours."
SAVED = "Your answers are saved. You can continue the attempt."
OUTAGE = "The site was down during your attempt, and your instructor can give you that time back."
UNMATCHED = "If you are owed extra time, your instructor can give it by finding you on the roster."
REOPENING_AWAITED_FOR = timedelta(hours=1)
CONFIRM = "confirm"  # in the attempt's address: ask whether to submit in spite of doubts
EVENT_ID = re.compile(r"[0-9a-f]{8}(?:-?[0-9a-f]{4}){3}-?[0-9a-f]{12}", re.IGNORECASE)


def own(request: HttpRequest, pk: uuid.UUID) -> Attempt:
    """An attempt of the asker. Raises `not_yours` for any other."""
    found = find_own(pk, request.user.pk)
    if found is None:
        raise not_yours(request, pk)
    found.user = request.user  # type: ignore[assignment]
    return found


def find_own(pk: uuid.UUID, user_id: int | None) -> Attempt | None:
    return take_first(_list_own(pk, user_id))


@compile_once
def _list_own(pk: uuid.UUID, user: int | None) -> QuerySet[Attempt]:
    rows: Any = Attempt.objects.select_related("quiz__lesson", "school_class")
    return rows.filter(pk=pk, user=user).annotate(earliest_end=EARLIEST_END)


def not_yours(request: HttpRequest, pk: uuid.UUID) -> Http404:
    """The same whether the attempt exists or not, which is nobody's business."""
    return Http404(NOT_YOURS) if is_somebody(request.user) else lost_session.LoginNeeded(pk)


@require_safe
@never_cache
def attempt(request: HttpRequest, pk: uuid.UUID) -> HttpResponse:
    """The questions while it is in progress, what came of it afterwards."""
    found = own(request, pk)
    if found.page_slot:
        return redirect(quiz_places.locate_question(found.quiz, found.page_slot))
    if form := lost_session.take_form(request, pk):
        request.POST = form  # type: ignore[assignment]
        if trouble := save_all(request, found, in_form(request, items_of(found))):
            return trouble
    may_be_due = found.state == State.IN_PROGRESS and not found.surely_runs_at(policy.now())
    if may_be_due and endings.finalize(pk):
        found = own(request, pk)
    if found.state == State.IN_PROGRESS:
        rows = presentation.rows(found)
        blank = list_doubts(rows) if CONFIRM in request.GET else []
        confirms = CONFIRM in request.GET and always_confirms(found)
        return answering(request, found, rows, blank=blank, confirms=confirms)
    continued = found.continued_by
    if continued is not None and continued.state == State.IN_PROGRESS:
        return redirect("quizzes:attempt", continued.pk)
    return over(request, found)


def always_confirms(found: Attempt) -> bool:
    """In a room, a stray click must not end the exam, even if every question is answered."""
    return bool(found.device)


def list_doubts(rows: list[presentation.Row]) -> list[presentation.Doubt]:
    """About the answers as they are saved."""
    items = {row.item.slot: row.item for row in rows}
    saved = {
        slot: Sent(answer=item.draft, typed=item.typed, base_rev=item.draft_rev)
        for slot, item in items.items()
    }
    return presentation.doubts(items, saved)


def answering(
    request: HttpRequest,
    found: Attempt,
    rows: list[presentation.Row],
    status: int = 200,
    **more: Any,
) -> HttpResponse:
    if devices.is_displaced(found):
        return door.offer_move(request, found)
    if why := visibility.why_closed(found):
        return render(request, "quizzes/closed.html", {"attempt": found, "why": why})
    feedback.restore_checks(found, rows)
    if schedule := None if found.practice else policy.schedule_of(found):
        schedule.quiz = found.quiz
    page = {"attempt": found, "rows": rows, "schedule": schedule, **more}
    return render(request, "quizzes/attempt.html", page, status=status)


def asks(view: Callable[..., HttpResponse]) -> Callable[..., HttpResponse]:
    """For pages about one question of an attempt: while its student must not see it, they lead to
    the attempt, which says why. A sealed exam still takes the answers that arrive late.
    """

    @wraps(view)
    def guarded(request: HttpRequest, pk: uuid.UUID, *args: Any, **kwargs: Any) -> HttpResponse:
        if not visibility.why_closed(own(request, pk), is_saving=request.method == "POST"):
            return view(request, pk, *args, **kwargs)
        place = reverse("quizzes:attempt", args=[pk])
        return HttpResponseClientRedirect(place) if request.htmx else redirect(place)  # type: ignore[attr-defined]

    return guarded


@use_snapshot()
def over(request: HttpRequest, found: Attempt) -> HttpResponse:
    page, why = describe_ending(found), visibility.why_closed(found)
    if found.practice and why:
        return render(request, "quizzes/closed.html", {"attempt": found, "why": why})
    if why and (schedule := policy.schedule_of(found)):
        page["awaits_release"] = schedule.awaits_release
        if found.is_over and (found.kept_parts or not schedule.withholds_marks):
            page |= describe_result(found) | {"rows": []}
        return render(request, "quizzes/receipt.html", page)
    page |= {"rows": [], "waits": presentation.waits(found)}
    return render(
        request, "quizzes/over.html", page | ({} if page["waits"] else describe_result(found))
    )


def describe_ending(found: Attempt) -> dict[str, Any]:
    receipt = getattr(found, "receipt", None)
    return {
        "attempt": found,
        "receipt": receipt,
        "late": (late := find_late_slots(found) if found.has_timed_out else []),
        "is_late_declined": bool(late) and late_answers.is_declined(found),
        "kept": kept_answers.find(found),
        "why_more_time": explain_more_time(found),
        "answered": sum(line["answered"] for line in receipt.lines) if receipt else 0,
    }


def explain_more_time(found: Attempt) -> str:
    """Why an attempt whose time ran out a short while ago may still get more, if it may."""
    end = found.submitted_at
    if not found.has_timed_out or end is None or policy.now() - end > REOPENING_AWAITED_FOR:
        return ""
    since = found.made_up_until or found.started_at
    if Outage.objects.filter(start__lt=end, end__gt=since).exists():
        return OUTAGE
    if found.school_class and matching.awaits_match(found.school_class, found.user):
        return UNMATCHED
    return ""


def describe_result(found: Attempt) -> dict[str, Any]:
    shows = visibility.disclose_attempt(found)
    rows, score = presentation.looked_back(found, shows)
    credit = shows.rules.credit(found)
    return {
        "rows": rows,
        "score": score,
        "percent": presentation.percent(score, shows.rules.curve, credit),
        "shows": shows,
        "credit": None if credit == 1 else credit,
        "rules": shows.rules,
    }


def find_late_slots(found: Attempt) -> list[int]:
    late = lifecycle.select_late().filter(item__attempt=found)
    return sorted(set(late.values_list("item__slot", flat=True)))


@require_safe
@never_cache
def status(request: HttpRequest, pk: uuid.UUID) -> HttpResponse:
    """A piece of the page after handing in: asked for again until the marks are there, then the
    whole page is fetched anew.
    """
    found = own(request, pk)
    if "reopened" in request.GET:  # the page of the result waits for time that is given back
        refresh = {} if explain_more_time(found) else {"HX-Refresh": "true"}
        return HttpResponse(status=204, headers=refresh)
    waits = presentation.waits(found)
    response = render(request, "quizzes/parts/status.html", {"attempt": found, "waits": waits})
    if not waits:
        response["HX-Refresh"] = "true"
    return response


def submit(request: HttpRequest, pk: uuid.UUID) -> HttpResponse:
    """The whole form of a page without JavaScript: saved, or handed in. Nothing of what was typed
    is lost, whatever is wrong with it.
    """
    if try_to_hand_in(request, pk):
        return redirect("quizzes:attempt", pk)
    found = own(request, pk)
    items = items_of(found)
    sent = in_form(request, items)
    blank = presentation.doubts(items, sent)
    if trouble := save_all(request, found, sent):
        return trouble
    if (blank or always_confirms(found)) and request.POST.get("do") == "submit":
        return answering(request, found, presentation.rows(found), blank=blank, confirms=True)
    tell_saved(request, [slot for slot in sent if sent[slot].is_unreadable])
    return redirect("quizzes:attempt", pk)


class Undecided(Exception):
    """The student only wants to save, or has yet to see the doubts about their answers."""


def read_submission(request: HttpRequest, items: Mapping[int, AttemptItem]) -> dict[int, Sent]:
    """Raises Undecided."""
    sent, is_sure = in_form(request, items), bool(request.POST.get("sure"))
    action = request.POST.get("do", "submit" if is_sure else "save")
    confirms = any(always_confirms(item.attempt) for item in items.values())
    confirms &= not request.POST.get("confirmed")  # by the page's script
    is_wanted = action == "submit" and (
        is_sure or not (confirms or presentation.doubts(items, sent))
    )
    if not is_wanted and all(item.attempt.state == State.IN_PROGRESS for item in items.values()):
        raise Undecided
    return sent


def try_to_hand_in(request: HttpRequest, pk: uuid.UUID) -> bool:
    """False if the answers are only to be saved, or if the student must decide something first."""
    if not request.user.is_authenticated:
        raise not_yours(request, pk)
    try:
        lifecycle.submit_read(pk, request.user, key_of(request), partial(read_submission, request))
    except Attempt.DoesNotExist as error:
        raise not_yours(request, pk) from error
    except Conflict, Undecided:
        return False
    except Refused as refused:
        messages.error(request, str(refused))
    return True


def tell_saved(request: HttpRequest, unreadable: list[int]) -> None:
    if slots := [str(slot) for slot in unreadable]:
        which = f"question{pluralize(slots)} {', '.join(slots)}"
        messages.warning(request, f"Your answers are saved, but the site cannot read {which}.")
    else:
        messages.success(request, SAVED)


def items_of(found: Attempt) -> dict[int, AttemptItem]:
    return {item.slot: item for item in prerendering.list_items(found)}


def in_form(request: HttpRequest, items: Mapping[int, AttemptItem]) -> dict[int, Sent]:
    return {slot: read_sent(request, item) for slot, item in items.items()}


def read_sent(request: HttpRequest, item: AttemptItem) -> Sent:
    fields = presentation.fields_of(request.POST, item.slot)
    base_rev = whole(fields.get("rev", [""])[0])
    return presentation.read_sent(item, fields, base_rev=base_rev, **read_ids(request.POST))


def read_ids(fields: Mapping[str, Any]) -> dict[str, Any]:
    """The parts of Sent that a request has in `event` and `follows`."""
    return {
        "client_event_id": next(iter(read_event_ids(fields.get("event"))), None),
        "follows": read_event_ids(fields.get("follows")),
    }


def save_all(request: HttpRequest, found: Attempt, sent: Mapping[int, Sent]) -> HttpResponse | None:
    """Save the answers. Returns the page to show where something needs the student first."""
    conflict: list[Any] = []
    too_late = None
    outcomes = lifecycle.save_many(
        found.pk, require_user(request.user), sent, lambda item: sent[item.slot]
    )
    for outcome in outcomes.values():
        if isinstance(outcome, Conflict):
            conflict += outcome.items
        elif isinstance(outcome, refusals.AttemptOver):
            too_late = outcome
    if too_late:
        messages.error(request, str(too_late))
        return redirect("quizzes:attempt", found.pk)
    return conflicted(request, found, Conflict(conflict), sent) if conflict else None


def conflicted(
    request: HttpRequest, found: Attempt, conflict: Conflict, sent: Mapping[int, Sent]
) -> HttpResponse:
    """Both answers, side by side: the page's stands in the form, based on what is stored now; the
    stored one is shown above it.
    """
    stored = {item.slot: item for item in conflict.items}
    rows = []
    for row in presentation.rows(found):
        slot = row.item.slot
        if slot in stored:
            theirs = presentation.asked(row.item)
            row = presentation.asked(row.item, sent[slot], conflict=theirs)
            theirs.locked = True
        rows.append(row)
    return answering(request, found, rows, status=409, conflicts=sorted(stored))


def key_of(request: HttpRequest) -> uuid.UUID:
    try:
        return uuid.UUID(request.POST.get("submit_key", ""))
    except ValueError:
        return uuid.UUID(int=0)


def read_event_ids(written: object) -> list[uuid.UUID]:
    """The browser's ids for its saves, separated by spaces. Anything else is ignored."""
    return [uuid.UUID(one) for one in EVENT_ID.findall(str(written))]


def whole(written: str) -> int:
    """A revision in a form; -1, which fits nothing, for anything else."""
    return int(written) if written.isascii() and written.isdecimal() and len(written) <= 7 else -1


@require_POST
def abandon(request: HttpRequest, pk: uuid.UUID) -> HttpResponse:
    found = own(request, pk)
    try:
        lifecycle.abandon(pk, require_user(request.user))
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quizzes:attempt", pk)
    if found.is_review or visibility.why_closed(found):
        return redirect("learning:path")
    return redirect("quizzes:quiz", found.quiz.name)

"""Attempts in a class for its staff. All of them look, mark by hand and reopen; excusing a
question, ending and voiding is for instructors.
"""

import uuid
from collections.abc import Iterator
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.core.paginator import Paginator
from django.db.models import Q
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.accounts.models import User
from academy.classes.access import Access
from academy.classes.gates import require_staff, require_staff_of_open_class
from academy.classes.models import Membership, SchoolClass
from academy.gradebook import cautions, grade_changes, standings
from academy.gradebook.standings import Standing
from academy.quiz_management import overview, slow_periods
from academy.quiz_management.actions.attempts import (
    AddTime,
    AttemptAction,
    End,
    Exclude,
    GoBack,
    Include,
    Reopen,
)
from academy.quiz_management.forms import MarkForm
from academy.quiz_management.views import schedule_of
from academy.quizzes.attempts import endings
from academy.quizzes.marking import interventions, late_answers, marks, rubric_versions
from academy.quizzes.models import Attempt, AttemptItem, GradeEvent, State
from academy.site.refusals import Refused
from labs.users import LoggedInRequest
from lessons.item_bank import question_store

PER_PAGE = 50
# Each action's route, and the prefix of its fields there.
ROUTES: dict[type[AttemptAction], tuple[str, str]] = {
    AddTime: ("extend", "extra"),
    End: ("deed", ""),
    Reopen: ("reopen", "reopen"),
    GoBack: ("deed", ""),
    Exclude: ("deed", ""),
    Include: ("deed", ""),
}


def attempt_of(school_class: SchoolClass, schedule: int, pk: uuid.UUID) -> Attempt:
    held = schedule_of(school_class, schedule)
    rows = Attempt.objects.select_related("quiz__lesson", "school_class", "user")
    return get_object_or_404(rows, pk=pk, school_class=school_class, quiz=held.quiz)


@login_required
@require_safe
@never_cache
def attempts(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    """All at one quiz of the class, or those in one state, or of one student."""
    found, may = require_staff(request, pk)
    held = schedule_of(found, schedule)
    chosen = request.GET.get("show", "all")
    if chosen not in overview.FILTERS:
        raise Http404("There is no such list of attempts.")
    who = request.GET.get("who", "").strip()[:150]
    rows = overview.attempts_at(held).filter(overview.FILTERS[chosen][1])
    if who:
        enrolments = Membership.with_dropped.filter(school_class=found)
        listed = enrolments.filter(listed_as__icontains=who).values("user")
        rows = rows.filter(Q(user__username__icontains=who) | Q(user__in=listed))
    page = Paginator(rows, PER_PAGE).get_page(request.GET.get("page"))
    context = {
        "class": found,
        "may": may,
        "schedule": held,
        "counts": overview.counts(held),
        "chosen": chosen,
        "who": who,
        "page": page,
        "lines": overview.lines(held, page),
        "was_down": bool(outages := slow_periods.find_outages(held)),
        "was_partial": all(outage.is_partial for outage in outages),
        "was_slow": bool(slow_periods.find_waits(held)),
        "late": len(late_answers.find_waiting(held)),
    }
    return render(request, "quizzes/staff/attempts.html", context)


@login_required
@require_safe
@never_cache
def attempt(request: LoggedInRequest, pk: int, schedule: int, attempt: uuid.UUID) -> HttpResponse:
    """One, with everything that is known of it."""
    found, _ = require_staff(request, pk)
    held = attempt_of(found, schedule, attempt)
    if held.state == State.IN_PROGRESS and endings.finalize(held.pk):
        held = attempt_of(found, schedule, attempt)
    return attempt_page(request, schedule, held)


def attempt_page(
    request: LoggedInRequest,
    schedule: int,
    held: Attempt,
    *,
    typed: dict[int, MarkForm] | None = None,
    refused: AttemptAction | None = None,
) -> HttpResponse:
    """`typed` and `refused` have the forms that could not be taken, with what is wrong."""
    found, may = require_staff(request, held.school_class_id or 0)
    standing = standings.load_standing(schedule_of(found, schedule), held.user)
    looked, score = overview.looked_at(held)
    ending = overview.ended(held)
    curve, credit = ending["rules"].curve, ending["credit"]
    own = held.user_id == request.user.pk
    open_class = not found.archived and not own
    for one in looked:
        excused = one.grade is not None and one.grade.kind == GradeEvent.Kind.EXCUSED
        if open_class and held.is_over and (may.manage or not excused):
            one.form = (typed or {}).get(one.item.slot) or mark_form(one.item)
    page = {
        "class": found,
        "may": may,
        "schedule_pk": schedule,
        "schedule": standing.schedule,
        "attempt": held,
        "looked": looked,
        "score": score,
        "percent": overview.presentation.percent(score, curve, credit) if score.max else None,
        "receipt": getattr(held, "receipt", None),
        "own": own,
        "interventions": interventions.history(held),
        "can_mark": open_class,
        "cautions": cautions.list_cautions(standing),
        "actions": list(list_actions(request, standing, may, held, refused)),
        **ending,
    }
    status = 422 if typed or refused else 200
    return render(request, "quizzes/staff/attempt.html", page, status=status)


def list_actions(
    request: LoggedInRequest,
    standing: Standing,
    may: Access,
    target: Attempt,
    refused: AttemptAction | None,
) -> Iterator[tuple[AttemptAction, str]]:
    for kind, (route, prefix) in ROUTES.items():
        action = kind(standing, may, request.user, prefix=prefix)
        action = refused if isinstance(refused, kind) else action
        action.target = target
        if action is refused or action.is_offered:
            yield action, f"quiz_management:{route}"


def mark_form(item: AttemptItem, data: Any = None) -> MarkForm:
    return MarkForm(
        question_store.get_points(rubric_versions.of(item), item.dealt),
        data,
        prefix=f"q{item.slot}",
        auto_id="id_%s",
    )


@login_required
@require_POST
def mark(
    request: LoggedInRequest, pk: int, schedule: int, attempt: uuid.UUID, slot: int
) -> HttpResponse:
    """One question by hand: `do` is mark, excuse or clear."""
    found, may = require_staff_of_open_class(request, pk)
    held = attempt_of(found, schedule, attempt)
    item = get_object_or_404(
        AttemptItem.objects.select_related("question_version__question"), attempt=held, slot=slot
    )
    do = request.POST.get("do", "mark")
    excused = (
        getattr(marks.effective(item.grades.order_by("pk")), "kind", "") == GradeEvent.Kind.EXCUSED
    )
    if not may.manage and (do == "excuse" or excused):
        raise PermissionDenied
    form = mark_form(item, request.POST)
    if do != "mark":
        form.fields["points"].required = False
    try:
        if form.is_valid():
            with grade_changes.review(request, found, held.user):
                decide(do, item, form, request.user)
            messages.success(
                request,
                f"Your decision about question {slot} is saved. The log shows it with your "
                "name and reason.",
            )
            return redirect_to(found, schedule, held, f"#q{slot}")
    except Refused as refused:
        form.add_error(None, str(refused))
    return attempt_page(request, schedule, held, typed={slot: form})


def decide(do: str, item: AttemptItem, form: MarkForm, actor: User) -> None:
    reason = form.cleaned_data["reason"]
    if do == "excuse":
        interventions.excuse(item, actor=actor, reason=reason)
    elif do == "clear":
        interventions.take_back(item, actor=actor, reason=reason)
    elif do == "mark":
        interventions.mark(item, form.cleaned_data["points"], actor=actor, reason=reason)
    else:
        raise Http404("There is no such decision.")


@login_required
@require_POST
def act(
    request: LoggedInRequest, pk: int, schedule: int, attempt: uuid.UUID, key: str = ""
) -> HttpResponse:
    """Carries out the action that the address names, or else the field `do`."""
    kind = next((kind for kind in ROUTES if kind.key == (key or request.POST.get("do"))), None)
    found, may = require_staff_of_open_class(request, pk)
    held = attempt_of(found, schedule, attempt)
    if kind is None:
        raise Http404("This action does not exist. Load the page again.")
    standing = standings.load_standing(schedule_of(found, schedule), held.user)
    action = kind(standing, may, request.user, request.POST, ROUTES[kind][1])
    action.target = held
    if text := action.carry_out():
        messages.success(request, text)
        return redirect_to(found, schedule, action.attempt)
    return attempt_page(request, schedule, attempt_of(found, schedule, attempt), refused=action)


@login_required
@require_POST
def again(request: LoggedInRequest, pk: int, schedule: int, attempt: uuid.UUID) -> HttpResponse:
    """Let a worker try again what it could not mark."""
    found, _ = require_staff_of_open_class(request, pk)
    held = attempt_of(found, schedule, attempt)
    try:
        interventions.mark_again(held.pk, actor=request.user)
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        messages.success(
            request, "The attempt is being marked again. Load this page again in a few seconds."
        )
    return redirect_to(found, schedule, held)


def redirect_to(
    school_class: SchoolClass, schedule: int, held: Attempt, place: str = ""
) -> HttpResponse:
    response = redirect("quiz_management:attempt", school_class.pk, schedule, held.pk)
    response["Location"] += place
    return response

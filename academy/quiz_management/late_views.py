"""The page on a quiz's outages, slow periods and late answers. All staff look, and instructors
give time back and accept or decline answers.
"""

import time
from collections import defaultdict
from collections.abc import Callable, Collection, Sequence
from datetime import datetime, timedelta

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.template.defaultfilters import pluralize
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST, require_safe

from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import Membership
from academy.formats.plurals import counted
from academy.gradebook import standings
from academy.quiz_management import late_effects, lost_time, slow_periods
from academy.quiz_management.fields import ReasonField, WholeField
from academy.quiz_management.forms import ReasonForm
from academy.quiz_management.views import schedule_of
from academy.quizzes.marking import displaced_answers, late_answers
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.users import LoggedInRequest

USUAL_REASON = "Answers that arrived after the deadline were accepted."
OUTAGE_REASON = "The site was down during your attempt."
RETURN_MINUTES_MAX = 600
STEP_S = 2  # of work in one request; the page then shows the progress and goes on


class StepForm(forms.Form):
    seen_at = forms.DateTimeField()
    done = forms.IntegerField(min_value=0)


class AcceptForm(ReasonForm, StepForm):
    pass


class GiveBackForm(forms.Form):
    prefix = "outage"  # the page has two forms with a reason

    to_return = WholeField(
        0,
        RETURN_MINUTES_MAX,
        "minutes",
        label="Minutes to come back",
        initial=2,
        help_text="A reopened attempt gets these as well. Its time starts now, so tell the class.",
    )
    reason = ReasonField(initial=OUTAGE_REASON)


@login_required
@require_safe
@never_cache
def show(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    found, _ = require_staff(request, pk)
    return render_page(request, schedule_of(found, schedule), policy.now())


def render_page(
    request: HttpRequest, schedule: QuizSchedule, seen_at: datetime, **refused: forms.Form
) -> HttpResponse:
    """`refused`: the form that has errors, by its name in the template."""
    found, may = require_staff(request, schedule.school_class_id)
    late, losses = late_answers.find(schedule, seen_at), lost_time.find(schedule, seen_at)
    ticked = request.POST.getlist("accept") if "form" in refused else None
    users = {loss.attempt.user_id for loss in losses} | {one.attempt.user_id for one in late}
    page = {
        "class": found,
        "may": may,
        "schedule": schedule,
        "periods": (periods := slow_periods.find(schedule)),
        "has_partial": any(period.is_partial for period in periods),
        "losses": losses,
        "decisions": standings.load_decisions(column__schedule=schedule, user__in=users),
        "may_decide": may.manage and not found.archived,
        "effects": [
            (
                effect,
                effect.is_suggested if ticked is None else str(effect.late.attempt.pk) in ticked,
            )
            for effect in late_effects.list_effects(schedule, late)
        ],
        "displaced": list_displaced(schedule),
        "seen_at": seen_at.isoformat(),
        "form": AcceptForm(initial={"reason": USUAL_REASON}),
        "time_form": GiveBackForm(),
        "skipped": request.POST.getlist("skip"),
    }
    return render(
        request, "quizzes/staff/late.html", page | refused, status=422 if refused else 200
    )


def list_displaced(schedule: QuizSchedule) -> list[tuple[Membership, list[int]]]:
    """The students whose answers from another device wait in Live, with those questions."""
    slots = defaultdict(list)
    for answer in displaced_answers.find_waiting(schedule):
        slots[answer.event.item.attempt.user_id].append(answer.item.slot)
    students = schedule.school_class.memberships.filter(user__in=slots).select_related("user")
    return [(student, slots[student.user_id]) for student in students]


@login_required
@require_POST
@never_cache
def accept(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    """Accepts the ticked attempts, each in its own transaction, so the instructor can stop at any
    point. The last step declines the others.
    """
    held = schedule_of(require_instructor_of_open_class(request, pk), schedule)
    form = AcceptForm(request.POST)
    if set(form.errors) - {"reason"}:
        raise BadRequest
    asked, ticked = form.cleaned_data, request.POST.getlist("accept")
    seen_at = min(asked["seen_at"], policy.now())
    if form.errors:
        return render_page(request, held, seen_at, form=form)

    def accept_one(attempt: Attempt) -> Attempt | None:
        return late_answers.accept(
            held, attempt, seen_at, actor=request.user, reason=asked["reason"]
        )

    found = [late for late in late_answers.find(held, seen_at) if late.attempt.user != request.user]
    chosen = [late.attempt for late in found if str(late.attempt.pk) in ticked]
    done, left = take_step(request, chosen, accept_one, asked["done"])
    if left:
        return show_progress(request, held, "Accepting late answers", done, left)
    others = [late.attempt for late in found if not (late.is_declined or late.attempt in chosen)]
    late_answers.decline(held, others, seen_at)
    if done:
        text = f"The late answers of {counted(done, 'attempt')} count now, and are being marked."
        messages.success(request, text)
    if others:
        messages.success(
            request, f"Declined the late answers of {counted(len(others), 'attempt')}."
        )
    return redirect("quiz_management:late", pk, schedule)


@login_required
@require_POST
@never_cache
def give_back(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    """In steps, like `accept`. An attempt that cannot get its time keeps no other from it."""
    held = schedule_of(require_instructor_of_open_class(request, pk), schedule)
    form, step = GiveBackForm(request.POST), StepForm(request.POST)
    if step.errors:
        raise BadRequest
    seen_at = step.cleaned_data["seen_at"]
    if form.errors:
        return render_page(request, held, seen_at, time_form=form)
    reason, to_return = form.cleaned_data["reason"], form.cleaned_data["to_return"]
    refused: list[str] = []

    def give_one(attempt: Attempt) -> Attempt | None:
        try:
            return lost_time.give_back(
                held,
                attempt,
                seen_at=seen_at,
                to_return=timedelta(minutes=to_return),
                actor=request.user,
                reason=reason,
            )
        except Refused as error:
            refused.append(str(attempt.pk))
            name = held.school_class.name_of(attempt.user)
            messages.error(request, f"{name} got no time back. {error}")
            return None

    owed = [loss.attempt for loss in lost_time.find(held, seen_at)]
    done, left = take_step(request, owed, give_one, step.cleaned_data["done"])
    if left:
        return show_progress(request, held, "Giving the time back", done, left, refused)
    messages.success(request, f"The lost time was given back to {done} attempt{pluralize(done)}.")
    return redirect("quiz_management:late", pk, schedule)


def take_step(
    request: LoggedInRequest,
    attempts: Sequence[Attempt],
    decide: Callable[[Attempt], Attempt | None],
    done: int,
) -> tuple[int, int]:
    """Decides about the chosen attempts for about `STEP_S`. How many are done now, and how many
    are left. Nobody decides about an attempt of their own.
    """
    skipped, until = request.POST.getlist("skip"), time.monotonic() + STEP_S
    left = [one for one in attempts if str(one.pk) not in skipped and one.user != request.user]
    while left:
        done += decide(left.pop(0)) is not None
        if time.monotonic() > until:
            break
    return done, len(left)


def show_progress(
    request: HttpRequest,
    schedule: QuizSchedule,
    title: str,
    done: int,
    left: int,
    skipped: Collection[str] = (),
) -> HttpResponse:
    """A page that sends the same form again, for the next step."""
    fields = request.POST.copy()
    fields["done"] = str(done)
    fields.setlist("skip", [*fields.getlist("skip"), *skipped])
    page = {"class": schedule.school_class, "schedule": schedule, "fields": list(fields.lists())}
    page |= {"title": title, "done": done, "total": done + left}
    return render(request, "quizzes/staff/late_progress.html", page)

"""Offers to lift the marks by hand that would hide the results of a change for many students.

An action for one student has a tick in its own form instead.
"""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.html import format_html
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import bulk, cautions, cell_values, grade_changes, standings
from academy.gradebook.cell_values import State
from academy.gradebook.forms import ReasonForm
from academy.gradebook.models import GradebookEvent
from academy.gradebook.numbers import format_points
from academy.quizzes.schedules.policy import Policy
from academy.site.refusals import Refused
from academy.tables.notes import listed
from academy.web.local_addresses import keep_local
from academy.web.parameters import to_non_negative_int
from labs.users import LoggedInRequest

OFFERED_MAX = 500  # fit into an address and a form
USUAL_REASON = "Your own work counts instead."


def render_offer(school_class: SchoolClass, decisions: Sequence[GradebookEvent], back: str) -> str:
    """Names the students, and links to a form that returns to `back`."""
    names = sorted({school_class.name_of(decision.user) for decision in decisions})
    query = {"marks": " ".join(str(mark.pk) for mark in decisions[:OFFERED_MAX]), "next": back}
    is_single = len(decisions) == 1
    return format_html(
        '{} would hide a new result of {}. <a href="{}">Lift {}…</a>',
        f"The {cautions.name_decision(decisions[0])}" if is_single else "Grades set by hand",
        listed(names),
        reverse("gradebook:lift", args=[school_class.pk], query=query),
        "it" if is_single else counted(min(len(decisions), OFFERED_MAX), "grade"),
    )


@contextmanager
def offer_afterwards(
    request: HttpRequest, school_class: SchoolClass, route: str = ""
) -> Iterator[None]:
    """Wraps a change of dates or attempts. `route` names a page of the class to return to."""
    before = map_outranked_rules(school_class)
    with grade_changes.review(request, school_class):
        yield
    after = map_outranked_rules(school_class)
    if marks := [mark for mark, rules in after.items() if rules != before.get(mark)]:
        back = reverse(route, args=[school_class.pk]) if route else request.path
        messages.warning(request, render_offer(school_class, marks, back))


def map_outranked_rules(school_class: SchoolClass) -> dict[GradebookEvent, Policy]:
    """The rules of the students who can still write, by the mark that would hide their result."""
    marks = standings.load_decisions(school_class=school_class, state=State.OVERRIDE)
    schedules = school_class.quiz_schedules.filter(column__in={mark.column_id for mark in marks})
    users = {mark.user_id for mark in marks}
    students = school_class.memberships.filter(user__in=users).select_related("user")
    return {
        standing.decision: standing.rules
        for schedule in schedules
        for standing in standings.load_standings(schedule, students)
        if standing.decision and not standing.is_excused
        if standing.is_writing or standing.may_still_sit
    }


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def lift_marks(request: LoggedInRequest, pk: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    back = keep_local(request.GET.get("next", "")) or reverse("gradebook:grid", args=[pk])
    form = ReasonForm(request.POST or None, initial={"reason": USUAL_REASON})
    offered = request.GET.get("marks", "").split()
    ticked = request.POST.getlist("lift") if form.is_bound else offered
    if form.is_valid():
        try:
            with grade_changes.review(request, school_class, title="Lift the grades"):
                marks = load_marks(bulk.lock_class(pk), ticked)
                for mark in marks:
                    by = {"actor": request.user, **form.cleaned_data}
                    cell_values.record_decision(mark.column, mark.user, State.LIFTED, **by)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, f"Lifted {counted(len(marks), 'grade')} set by hand.")
            return redirect(back)
    marks = load_marks(school_class, offered)
    earned = map_earned_points(marks)
    rows = [
        (mark, earned.get((mark.user_id, mark.column_id)), str(mark.pk) in ticked) for mark in marks
    ]
    page = {"class": school_class, "form": form, "rows": rows, "back": back}
    return render(request, "gradebook/lift.html", page, status=422 if form.errors else 200)


def map_earned_points(marks: Sequence[GradebookEvent]) -> dict[tuple[int, int], str]:
    """The grades under these marks, by user and column."""
    grades = GradebookEvent.objects.filter(
        state=State.GRADED,
        user__in={mark.user_id for mark in marks},
        column__in={mark.column_id for mark in marks},
    )
    return {
        (user, column): "" if points is None else format_points(points)
        for user, column, points in grades.order_by("pk").values_list("user", "column", "points")
    }


def load_marks(school_class: SchoolClass, keys: Sequence[str]) -> list[GradebookEvent]:
    """Only those still in force, so that an old form never lifts a newer mark."""
    return standings.load_decisions(
        school_class=school_class, pk__in=list(map(to_non_negative_int, keys))
    )

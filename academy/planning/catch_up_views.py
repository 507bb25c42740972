"""The page on which an instructor decides about a late start or an absence."""

from collections.abc import Sequence
from datetime import date, datetime, timedelta
from typing import Any

from django import forms
from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods

from academy.classes.forms import YEARS_OFF_MAX, DayField, check_printable
from academy.classes.gates import require_instructor_of_open_class
from academy.classes.models import Membership, Role
from academy.classes.time_zones import format_moment
from academy.formats.plurals import counted
from academy.gradebook import grade_changes
from academy.planning import catching_up
from academy.planning.catching_up import MissedWork
from academy.planning.terms import DUE_TIME, Term, load_term
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.models import sha256_of

USUAL_ABSENCE = timedelta(weeks=2)
DECISIONS = {
    "excuse": "Excuse this work",
    "extend": "Set a date to catch up",
    "reset": "Use the class’s dates",
}


class PeriodForm(forms.Form):
    first = DayField(label="Due from")
    last = DayField(label="Due until")

    def __init__(self, data: Any) -> None:
        super().__init__(data)
        for field in self.fields.values():
            field.required = True

    def clean_last(self) -> date:
        last: date = self.cleaned_data["last"]
        if last < self.cleaned_data.get("first", last):
            raise forms.ValidationError("Choose a day that is not before the first one.")
        return last


class DecisionForm(forms.Form):
    decision = forms.ChoiceField(choices=DECISIONS, widget=forms.RadioSelect)
    day = DayField(label="Catch up by")
    reason = forms.CharField(
        label="Reason",
        max_length=300,
        validators=[check_printable],
        help_text="The student and your assistants can read it beside each grade that it changes.",
    )

    def __init__(self, today: date, data: Any, initial: dict[str, Any]) -> None:
        super().__init__(data, initial=initial)
        self.today = today

    def clean_day(self) -> date | None:
        day: date | None = self.cleaned_data["day"]
        if self.cleaned_data.get("decision") != "extend":
            return None
        if day is None or day < self.today or day.year > self.today.year + YEARS_OFF_MAX:
            raise forms.ValidationError("Choose today or a day in the coming months.")
        return day


def suggest_values(term: Term, enrolment: Membership, today: date) -> dict[str, Any]:
    """For a late start, the period ends when the student joined."""
    zone, first_due = term.school_class.zone, catching_up.find_first_due(term)
    values = {"decision": "excuse", "day": today + USUAL_ABSENCE}
    if first_due and enrolment.agreed_at and first_due < enrolment.agreed_at:
        first = min(term.plan.first_day, first_due.astimezone(zone).date())
        joined = enrolment.agreed_at.astimezone(zone).date()
        if enrolment.plan_exceptions is None or today - joined <= catching_up.NEWCOMER_FOR:
            return values | {"first": first, "last": joined, "reason": "Joined the class late"}
    return values | {"first": today - USUAL_ABSENCE, "last": today}


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def decide(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    students = school_class.memberships.agreed().filter(role=Role.STUDENT)
    student = get_object_or_404(students.select_related("user"), pk=enrolment)
    term = load_term(school_class)
    if term is None:
        return redirect("planning:plan", pk)
    today = policy.now().astimezone(school_class.zone).date()
    values = request.POST.dict() or suggest_values(term, student, today)
    period = PeriodForm(values)
    is_period = period.is_valid()
    missed = catching_up.list_missed(term, student, **period.cleaned_data) if is_period else []
    listed = sha256_of(repr([(work.entry.key, work.is_exempt) for work in missed]))
    is_seen = values.get("listed") == listed
    form = DecisionForm(today, request.POST if "save" in request.POST else None, values)
    if form.is_valid() and missed:
        try:
            if not is_seen:
                raise Refused("Nothing was saved, because the list has changed. Check it first.")
            with grade_changes.review(request, school_class, student.user):
                messages.success(request, save_decision(request, student, missed, form))
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            return redirect("classes:class", pk)
    offered = [work for work in missed if work.is_excused_by_default]
    ticked = request.POST.getlist("excused") if is_seen else [work.entry.key for work in offered]
    page = {
        "class": school_class,
        "student": student,
        "period": period,
        "form": form,
        "listed": listed,
        "graded": [work for work in missed if work.entry.schedule],
        "ungraded": [work for work in missed if not work.entry.schedule],
        "exempt": [work for work in offered if work.is_exempt],
        "proposed": [work for work in offered if not work.is_exempt],
        "ticked": ticked,
    }
    status = 422 if form.errors or period.errors else 200
    return render(request, "planning/catch_up.html", page, status=status)


def save_decision(
    request: HttpRequest, student: Membership, missed: Sequence[MissedWork], form: DecisionForm
) -> str:
    """Returns the sentence that confirms it."""
    data, zone = form.cleaned_data, student.school_class.zone
    due_at = data["day"] and datetime.combine(data["day"], DUE_TIME, zone)
    proposed = {work.entry.key for work in missed if work.is_excused_by_default}
    excused = catching_up.decide(
        student,
        missed,
        data["decision"],
        actor=request.user,
        reason=data["reason"],
        due_at=due_at,
        excused_keys=proposed.intersection(request.POST.getlist("excused")),
    )
    others = counted(sum(not work.has_mark for work in missed) - excused, "item")
    if data["decision"] == "reset":
        return f"{student.name} has the class’s dates for {others}."
    parts = [f"has until {format_moment(due_at, zone)} for {others}"] if due_at else []
    if excused or not due_at:
        parts.append(f"is excused from {counted(excused, 'item')}")
    return f"{student.name} {', and '.join(parts)}."

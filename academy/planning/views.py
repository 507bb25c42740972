"""The copy of a class and its sections' dates, for its instructors."""

from datetime import timedelta
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_GET, require_http_methods

from academy.classes import time_zones
from academy.classes.gates import require_instructor
from academy.classes.models import SchoolClass
from academy.classes.section_views import find_section_to_change
from academy.gradebook import grade_changes, lifting
from academy.planning import copies, section_dates
from academy.planning.forms import CopyForm, SectionDatesForm
from academy.planning.terms import load_term
from academy.quiz_management.views import schedule_of
from academy.quizzes.regrades import originals
from academy.quizzes.schedules import policy, released_keys
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


@login_required
@require_http_methods(["GET", "POST"])
def copy(request: LoggedInRequest, pk: int) -> HttpResponse:
    """First the preview of the dates, then the copy."""
    found = require_instructor(request, pk)
    form = CopyForm(found, request.POST or None)
    page: dict[str, Any] = {"class": found, "form": form, "zones": time_zones.names()}
    page["released"] = released = [
        (exam, len(uids), request.POST.get(f"released-{exam.pk}"))
        for exam, uids in released_keys.map_released(found).items()
        if copies.can_be_set(exam)
    ]
    is_decided = all(choice for *_, choice in released)
    if (
        form.is_valid()
        and request.POST.get("do") == "copy"
        and is_decided
        and not is_stale(request, form)
    ):
        try:
            with grade_changes.review(request, found, title="Copy the class and archive it"):
                made = copies.copy(
                    found,
                    request.user,
                    choices=read_choices(request),
                    drops_released=[exam.pk for exam, _, choice in released if choice == "drop"],
                    **form.cleaned_data,
                )
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(request, f"This is your copy of {found}. It has no students yet.")
            correct_originals(request, found)
            return redirect("classes:class", made.pk)
    elif form.is_valid():
        page |= preview(found, form.cleaned_data)
    page["is_undecided"] = request.POST.get("do") == "copy" and not is_decided
    if form.is_bound:
        page["corrections"] = describe_corrections(request, found)
    return render(request, "planning/copy.html", page, status=422 if form.errors else 200)


def read_choices(request: HttpRequest) -> dict[str, bool]:
    return {id: id in request.POST.getlist("take") for id in request.POST.getlist("listed")}


def describe_corrections(request: LoggedInRequest, source: SchoolClass) -> list[dict[str, Any]]:
    return [
        {
            "carried": carried,
            "is_taken": carried.is_taken(read_choices(request)),
            "original": carried.key and originals.locate_original(carried.key, request.user),
            "corrects_original": carried.id in request.POST.getlist("original"),
        }
        for carried in copies.list_corrections(source)
    ]


def correct_originals(request: LoggedInRequest, source: SchoolClass) -> None:
    if ids := request.POST.getlist("original"):
        keys = (carried.key for carried in copies.list_corrections(source) if carried.id in ids)
        for key in dict.fromkeys(filter(None, keys)):
            originals.correct_and_report(request, key)


def is_stale(request: HttpRequest, form: CopyForm) -> bool:
    """Whether the day or the zone has been edited since the dates were previewed."""
    return request.POST.get("previewed") not in (None, basis(form.cleaned_data))


def basis(data: dict[str, Any]) -> str:
    return f"{data['opens_on']} {data['time_zone']}"


def preview(source: SchoolClass, data: dict[str, Any]) -> dict[str, Any]:
    shift = copies.shift_to(source, data["opens_on"], data["time_zone"])
    moves = copies.moves(source, shift, sections=data.get("sections", False))
    schedules, term = copies.schedules_of(source), load_term(source)
    return {
        "basis": basis(data),
        "shift": shift,
        "term": term,
        "plan_begins": term and term.plan.first_day + timedelta(days=shift.days),
        "has_holidays": term and term.week_count < len(term.weeks),
        "days": abs(shift.days),
        "moves": moves,
        "copy": SchoolClass(time_zone=data["time_zone"]),
        "has_passed": bool(moves) and moves[0].after < policy.now(),
        "left_out": [one.quiz for one in schedules if not copies.can_be_set(one)],
    }


@login_required
@require_GET
def section_quizzes(request: HttpRequest, pk: int, section: int) -> HttpResponse:
    held = find_section_to_change(request, pk, section)
    own = {one.schedule_id: one for one in held.quiz_dates.all()}
    schedules = held.school_class.quiz_schedules.select_related("quiz")
    rows = [(one, own.get(one.pk, one), one.pk in own) for one in schedules]
    page = {"class": held.school_class, "section": held, "rows": rows}
    return render(request, "planning/section_quizzes.html", page)


@login_required
@require_http_methods(["GET", "POST"])
def section_quiz(request: HttpRequest, pk: int, section: int, schedule: int) -> HttpResponse:
    held = find_section_to_change(request, pk, section)
    quiz = schedule_of(held.school_class, schedule)
    own, is_back = held.quiz_dates.filter(schedule=quiz).first(), request.POST.get("do") == "back"
    form = SectionDatesForm(quiz, own, None if is_back else request.POST or None)
    if is_back or form.is_valid():
        try:
            with lifting.offer_afterwards(request, held.school_class):
                section_dates.change(quiz, held, None if is_back else form.cleaned_data)
        except Refused as refused:
            messages.error(request, str(refused))
            return redirect("classes:class", pk)
        whose = "the dates of the class" if is_back else "its own dates"
        messages.success(request, f"{held} has {whose} for {quiz.quiz}.")
        for note in form.notes:
            messages.warning(request, note)
        return redirect("planning:section_quizzes", pk, section)
    page = {"class": held.school_class, "section": held, "schedule": quiz, "own": own, "form": form}
    return render(request, "planning/section_quiz.html", page, status=422 if form.errors else 200)

"""The copy of a class, sections' dates and accommodations, all for its instructors."""

from collections.abc import Iterable
from datetime import timedelta
from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_http_methods

from academy.classes import matching, members, names, time_zones
from academy.classes.gates import require_instructor, require_instructor_of_open_class
from academy.classes.models import Role, RosterDetails, SchoolClass
from academy.classes.section_views import find_section_to_change
from academy.classes.staff_views import student_of
from academy.gradebook import grade_changes, lifting
from academy.planning import copies, section_dates
from academy.planning.forms import AccommodationForm, CopyForm, SectionDatesForm
from academy.planning.terms import load_term
from academy.quiz_management.views import schedule_of
from academy.quizzes.regrades import originals
from academy.quizzes.schedules import placements, policy, released_keys, rule_warnings
from academy.site.refusals import Refused
from academy.web.parameters import to_non_negative_int

INVITED = "invited-"  # before an invitation's id, in the choice of a student


@login_required
@require_http_methods(["GET", "POST"])
def copy(request: HttpRequest, pk: int) -> HttpResponse:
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


def describe_corrections(request: HttpRequest, source: SchoolClass) -> list[dict[str, Any]]:
    return [
        {
            "carried": carried,
            "is_taken": carried.is_taken(read_choices(request)),
            "original": carried.key and originals.locate_original(carried.key, request.user),
            "corrects_original": carried.id in request.POST.getlist("original"),
        }
        for carried in copies.list_corrections(source)
    ]


def correct_originals(request: HttpRequest, source: SchoolClass) -> None:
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


@login_required
@require_GET
@never_cache
def accommodations(request: HttpRequest, pk: int) -> HttpResponse:
    """Who has one, and the choice of one more student."""
    found = require_instructor_of_open_class(request, pk)
    if chosen := request.GET.get("student"):
        if chosen.startswith(INVITED):
            return redirect(
                "planning:invited", pk, to_non_negative_int(chosen.removeprefix(INVITED))
            )
        return redirect(
            "planning:accommodation", pk, student_of(found, to_non_negative_int(chosen)).pk
        )
    students = names.by_last_name(
        found.memberships.filter(role=Role.STUDENT).select_related("user")
    )
    invited = names.by_last_name(matching.waiting(found))
    page = {
        "class": found,
        "students": students,
        "invited": invited,
        "granted": with_accommodations(students),
        "promised": with_accommodations(invited),
        "unmatched": rule_warnings.accommodations_unmatched(found),
    }
    return render(request, "planning/accommodations.html", page)


def with_accommodations(people: Iterable[RosterDetails]) -> list[tuple[RosterDetails, str]]:
    return [
        (one, words)
        for one in people
        if (words := placements.accommodation(one.time_factor, one.extra_attempts))
    ]


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def accommodation(request: HttpRequest, pk: int, enrolment: int) -> HttpResponse:
    """One student's, and what it comes to in each quiz."""
    found = require_instructor_of_open_class(request, pk)
    held = student_of(found, enrolment)
    form = AccommodationForm(held, request.POST or None)
    if form.is_valid():
        try:
            with lifting.offer_afterwards(request, found):
                members.set_details(held, form.cleaned_data)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            words = placements.accommodation(**form.cleaned_data) or "no accommodation"
            messages.success(request, f"{held.name} has {words} in every quiz of this class.")
            return redirect("planning:accommodation", pk, enrolment)
    schedules = list(found.quiz_schedules.select_related("quiz"))
    rules = policy.of_quizzes(schedules, held.user_id)
    rows = [(one, rules[one.pk]) for one in schedules]
    page = {"class": found, "name": held.name, "enrolment": held, "form": form, "rows": rows}
    return render(request, "planning/accommodation.html", page, status=422 if form.errors else 200)


@login_required
@require_http_methods(["GET", "POST"])
@never_cache
def invited_accommodation(request: HttpRequest, pk: int, invitation: int) -> HttpResponse:
    """The accommodation of a student who has not joined yet."""
    found = require_instructor_of_open_class(request, pk)
    held = get_object_or_404(found.invitations, pk=invitation)
    form = AccommodationForm(held, request.POST or None)
    if form.is_valid():
        try:
            members.accommodate_invited(held, form.cleaned_data)
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            words = placements.accommodation(**form.cleaned_data) or "no accommodation"
            messages.success(request, f"{held.label} gets {words} in every quiz of this class.")
            return redirect("planning:accommodations", pk)
    elif held.used_by_id and not form.is_bound:
        return redirect("planning:accommodation", pk, held.used_by_id)
    page = {"class": found, "name": held.label, "form": form}
    return render(request, "planning/accommodation.html", page, status=422 if form.errors else 200)

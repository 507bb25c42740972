"""A class's quizzes for its staff: which are set, and by which rules."""

from typing import Any

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from academy.classes.gates import require_instructor_of_open_class, require_staff
from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.gradebook import grade_changes, lifting
from academy.quiz_management import frame, overview, scheduling
from academy.quiz_management.forms import ScheduleForm, list_lessons_with_untitled
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import policy, rule_warnings
from academy.site.refusals import Refused
from labs.users import LoggedInRequest


def schedule_of(school_class: SchoolClass, pk: int) -> QuizSchedule:
    rows = QuizSchedule.objects.select_related("quiz__lesson", "school_class", "column")
    return get_object_or_404(rows, pk=pk, school_class=school_class)


def warn(request: HttpRequest, schedule: QuizSchedule, notes: list[str]) -> None:
    at = policy.now()
    for note in (*notes, *rule_warnings.of(schedule, at)):
        messages.warning(request, note)


@login_required
@require_safe
@never_cache
def quizzes(request: HttpRequest, pk: int) -> HttpResponse:
    found, may = require_staff(request, pk)
    sets = overview.sets(found)
    drafts = found.exams.exclude(quiz__in=[one.schedule.quiz_id for one in sets])
    page = {
        "class": found,
        "may": may,
        "drafts": drafts if may.manage else (),
        "sets": sorted(sets, key=lambda one: one.schedule.is_homework),
        "students": overview.students(found).count(),
    }
    return render(request, "assessments/list.html", page)


@login_required
@require_safe
@never_cache
def open_assessment(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    assessment = schedule_of(require_staff(request, pk)[0], schedule)
    return redirect(frame.locate_part(assessment, frame.choose_part(assessment)))


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def set_quiz(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Homework, or with `?kind=exam` a lesson's quiz as an exam."""
    found = require_instructor_of_open_class(request, pk)
    is_homework, chosen = request.GET.get("kind") != "exam", request.GET.get("quiz", "")
    form = ScheduleForm(found, request.POST or None, quiz=chosen, is_homework=is_homework)
    quiz = form.quizzes.get(request.POST.get("quiz", chosen))
    if quiz and not (is_homework or quiz.is_exam):
        return redirect("exams:from_quiz", pk, quiz.name)
    if not (is_homework or quiz or form.is_bound):
        return render(request, "assessments/choose_quiz.html", {"class": found, "form": form})
    if request.method == "POST" and form.is_valid():
        data = form.cleaned_data
        try:
            with grade_changes.review(request, found, title="Set it"):
                made = scheduling.set_quiz(
                    found,
                    form.find_quiz(),
                    rules=form.rules(),
                    points=data["points"],
                    weight=data["weight"],
                )
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            category = made.column.category
            counts = f" It counts in the category {category}." if category else ""
            messages.success(
                request, f"Set {made.quiz} as {'homework' if is_homework else 'an exam'}.{counts}"
            )
            warn(request, made, form.notes)
            return redirect("quiz_management:quizzes", pk)
    return rules_page(request, found, form)


@login_required
@require_http_methods(["GET", "HEAD", "POST"])
def change(request: LoggedInRequest, pk: int, schedule: int) -> HttpResponse:
    """Its rules. They hold for attempts in progress and for those handed in as well."""
    found = require_instructor_of_open_class(request, pk)
    held = schedule_of(found, schedule)
    form = ScheduleForm(
        found, request.POST or None, schedule=held, column=getattr(held, "column", None)
    )
    if request.method == "POST" and form.is_valid():
        before = scheduling.running(held)
        try:
            with lifting.offer_afterwards(request, found):
                made = scheduling.change(
                    held,
                    rules=form.rules(),
                    points=form.cleaned_data["points"],
                    weight=form.cleaned_data["weight"],
                )
        except Refused as refused:
            form.add_error(None, str(refused))
        else:
            messages.success(
                request,
                f"Saved the settings of {held.quiz}.{reached(before, scheduling.running(made))}",
            )
            for note in form.notes:
                messages.warning(request, note)
            return redirect("quiz_management:change", pk, schedule)
    return rules_page(request, found, form, held)


def reached(before: int, after: int) -> str:
    """Whose attempts in progress new rules hold for: how many there were, and how many
    there are.
    """
    if not before:
        return ""
    ended = max(0, before - after)
    over = f" {ended} of them ended: by these rules the time was up." if ended else ""
    return f" They also apply to {counted(before, 'attempt')} in progress.{over}"


def rules_page(
    request: LoggedInRequest,
    found: SchoolClass,
    form: ScheduleForm,
    held: QuizSchedule | None = None,
) -> HttpResponse:
    page: dict[str, Any] = {
        "class": found,
        "form": form,
        "schedule": held,
        "with_untitled": [] if held else list_lessons_with_untitled(request.user),
    }
    if held is not None:
        page |= {
            "rules": policy.of_schedule(held, None),
            "made": scheduling.attempts_at(held),
            "running": scheduling.running(held),
            "cautions": rule_warnings.of(held, policy.now()),
        }
    return render(request, "assessments/settings.html", page, status=422 if form.errors else 200)


@login_required
@require_POST
def remove(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    found = require_instructor_of_open_class(request, pk)
    held = schedule_of(found, schedule)
    try:
        with grade_changes.review(request, found, title=f"Remove {held.quiz}"):
            scheduling.remove(held)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quiz_management:change", pk, schedule)
    messages.success(request, f"Removed {held.quiz} from this class.")
    if exam := found.exams.filter(quiz=held.quiz).first():
        return redirect("exams:exam", pk, exam.pk)
    return redirect("quiz_management:quizzes", pk)

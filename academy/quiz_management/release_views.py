"""The buttons that release results. They ask first if somebody has yet to sit the exam, or if late
answers wait for a decision.
"""

from collections.abc import Callable
from contextlib import nullcontext
from functools import partial
from typing import NamedTuple

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from academy.classes.gates import require_instructor_of_open_class
from academy.formats.plurals import counted
from academy.gradebook import grade_changes
from academy.quiz_management import confirmations, releases
from academy.quiz_management.views import schedule_of
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import Mode
from academy.site.refusals import Refused


class Step(NamedTuple):
    apply: Callable[[QuizSchedule], QuizSchedule]
    success: str
    label: str = ""  # only a step that reveals something has these two
    risk: str = ""


STEPS = {
    "marks": Step(
        releases.release_marks,
        "The marks of {quiz} are released.",
        "Release marks",
        "Each student will see their total, but no question. Later marks appear as they are given.",
    ),
    "release": Step(
        partial(releases.release, shown=True),
        "{quiz} is released.{exceptions}",
        "Release solutions",
        "Those who have submitted will see the questions and their answers, and can pass them on.",
    ),
    "omitted": Step(releases.release_omitted, "All solutions of {quiz} are released now."),
    "back": Step(
        partial(releases.release, shown=False),
        "The results of {quiz} are hidden again{until}. Students may have seen them already.",
    ),
}


@login_required
@require_POST
@never_cache
def release(request: HttpRequest, pk: int, schedule: int) -> HttpResponse:
    school_class = require_instructor_of_open_class(request, pk)
    held = schedule_of(school_class, schedule)
    if held.is_homework:
        raise Http404("Homework shows its results at once.")
    step = STEPS.get(request.POST.get("do", ""), STEPS["back"])
    reveals = step.risk and (
        held.withholds_marks if step is STEPS["marks"] else held.awaits_release
    )
    if step.risk and not request.POST.get("sure"):
        turnout = releases.count_turnout(held)
        has_doubts = (
            turnout.has_doubts if confirmations.can_ask(request) else not turnout.is_complete
        )
        frees_keys = step is STEPS["release"] and held.fixed_keys and not held.released_at
        is_early = frees_keys and (turnout.writing or turnout.expected)
        if turnout.has_waiting_answers or is_early or (reveals and has_doubts):
            page = {"class": school_class, "schedule": held, "turnout": turnout, "step": step}
            return render(request, "quizzes/staff/release_confirm.html", page)
    review = grade_changes.review(request, school_class, title=step.label or "Hide the results")
    try:
        # Only on paper does a release change grades, by making the unmarked ones missing.
        with review if held.mode == Mode.PAPER else nullcontext():
            held = step.apply(held)
    except Refused as refused:
        messages.error(request, str(refused))
    else:
        messages.success(request, describe_success(step, held))
    return redirect("quiz_management:results", pk, schedule)


def describe_success(step: Step, schedule: QuizSchedule) -> str:
    omitted = (
        f" Another class is still to be asked {counted(len(schedule.omitted), 'private question')} "
        "of it, so whatever would tell their keys is left out. Needs you offers them afterwards."
    )
    return step.success.format(
        quiz=schedule.quiz,
        exceptions=omitted if schedule.omitted else "",
        until="" if schedule.awaits_release else " until their date",
    )

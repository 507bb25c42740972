"""The student's way into an exam in a room."""

from django.contrib import messages
from django.contrib.auth.decorators import login_required
from django.db.models import QuerySet
from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST

from academy.classes import join_requests
from academy.classes.models import SchoolClass
from academy.quizzes.models import Attempt, Mode, QuizSchedule
from academy.quizzes.rooms import entry, newcomers
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.queries import compile_once, take_first
from labs.users import LoggedInRequest
from lessons.models import Quiz


@compile_once
def _list_rooms(quiz: Quiz, school_class: SchoolClass | None) -> QuerySet[QuizSchedule]:
    return QuizSchedule.objects.filter(quiz=quiz, school_class=school_class, mode=Mode.ROOM)


def take_code(
    request: LoggedInRequest, quiz: Quiz, school_class: SchoolClass | None
) -> HttpResponse | None:
    """None without a code or a room. Beginning in the ordinary way never opens a room."""
    schedule = take_first(_list_rooms(quiz, school_class)) if "code" in request.POST else None
    if schedule is None or school_class is None:
        return None
    schedule.quiz, schedule.school_class = quiz, school_class
    try:
        return redirect("quizzes:attempt", entry.enter(request, schedule).pk)
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quizzes:quiz", quiz.name)


@login_required
@require_POST
def enter_class(request: LoggedInRequest, pk: int) -> HttpResponse:
    """Somebody who waits for a place types a room's code, which also begins the exam."""
    waiting = join_requests.select_own(request.user).filter(school_class=pk).first()
    if waiting is None:  # perhaps they were let in while they typed
        return redirect("quizzes:mine")
    try:
        quiz = newcomers.let_in(request, waiting.school_class).quiz
    except Refused as refused:
        messages.error(request, str(refused))
        return redirect("quizzes:mine")
    return take_code(request, quiz, waiting.school_class) or redirect("quizzes:quiz", quiz.name)


def offer_move(request: HttpRequest, attempt: Attempt) -> HttpResponse:
    page = {"attempt": attempt, "schedule": policy.schedule_of(attempt)}
    return render(request, "quizzes/other_device.html", page)

"""Finds a student's homework and exams on a quiz or task, for the page on which they work."""

from typing import Any

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.urls import reverse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_safe
from django_htmx.http import trigger_client_event

from academy.quizzes.homework import jobs
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.pages import available_quizzes
from academy.quizzes.pages.available_quizzes import Offer
from labs.users import require_user
from lessons.content.route_lines import Line
from lessons.item_bank.task_quizzes import name_quiz
from lessons.models import Quiz
from lessons.routes.steps import Step, find_step

PRACTICE = "practice"  # in the query of the dealt briefs' page: show it although it is an exam


def list_schedules(request: HttpRequest, quiz_name: str) -> list[QuizSchedule]:
    """All that is not set costs one query in a request."""
    if "own_schedules" not in request.__dict__:
        request.__dict__["own_schedules"] = available_quizzes.schedules_of(request.user)
    return [one for one in request.__dict__["own_schedules"] if one.quiz.name == quiz_name]


def list_offers(request: HttpRequest, quiz_name: str) -> list[Offer]:
    """One for each class of the asker that has set it, the open ones first."""
    schedules = list_schedules(request, quiz_name)
    if not schedules:
        return []
    user = require_user(request.user)
    own = available_quizzes.attempts_of(user, quiz__name=quiz_name, is_review=False)
    offers = available_quizzes.list_offers(user, schedules, own)
    return sorted(offers, key=lambda one: bool(one.refused))


def describe_note(request: HttpRequest, quiz_name: str) -> dict[str, Any]:
    """The job is looked for first, or a result could slip through between the two."""
    is_set = any(one.is_homework for one in list_schedules(request, quiz_name))
    is_coming = is_set and jobs.is_collecting(request.user.pk or 0, quiz_name)
    return {"is_coming": is_coming, "offers": list_offers(request, quiz_name)}


def divert(request: HttpRequest, line: Line) -> HttpResponse | None:
    """The redirect from a task's public page to its exam, while that takes work."""
    offers = [] if PRACTICE in request.GET else list_offers(request, name_quiz(line))
    offers = [one for one in offers if not (one.refused or one.schedule.is_homework)]
    if len(offers) == 1 and offers[0].running:
        return redirect(locate_work(offers[0].running))
    return redirect("quizzes:quiz", offers[0].schedule.quiz.name) if offers else None


def locate_work(attempt: Attempt) -> str:
    """The page of the task if the attempt needs nothing else, and otherwise its own page."""
    item = attempt.items.first() if attempt.quiz.task else None
    if item is None or "challenge" in item.dealt:
        return reverse("quizzes:attempt", args=[attempt.pk])
    views = {"exercise": "exercises:editor", "brief": "studio:answer", "incident": "oncall:answer"}
    return reverse(views[attempt.quiz.line.kind], args=[attempt.pk, item.slot])


def find_task(quiz: Quiz) -> Step | None:
    """None if the site no longer has it."""
    return find_step(quiz.line, ())


def announce_result(response: HttpResponse) -> HttpResponse:
    """Makes the page's notes on homework fetch the new mark."""
    return trigger_client_event(response, "result")


@require_safe
@never_cache
def show_note(request: HttpRequest, name: str) -> HttpResponse:
    """The note of a page on which the asker works. It is empty for anybody outside the class."""
    return render(request, "quizzes/parts/assignment_note.html", describe_note(request, name))

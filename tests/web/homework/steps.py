"""Setting homework, and reading the mark that the workers have given it."""

from datetime import timedelta

from django.utils import timezone

from academy.quiz_management import graded_items
from academy.quizzes.models import QuizSchedule
from tests.clock import travel
from tests.job_cases import skip_pauses, work_off
from tests.rule_cases import read_grades


def assign(school, line, **rules):
    schedule = graded_items.grade(school, line, due_at=timezone.now() + timedelta(days=7))
    QuizSchedule.objects.filter(pk=schedule.pk).update(**rules)
    return QuizSchedule.objects.get(pk=schedule.pk)


def close(schedule):
    at = timezone.now()
    QuizSchedule.objects.filter(pk=schedule.pk).update(due_at=at, closes_at=at)
    travel(timedelta(seconds=61))


def read_mark(schedule, student):
    for queue in ("live", "default", "sandbox", "grading"):
        work_off(queue)
    skip_pauses()
    work_off("grading")
    return read_grades(schedule, student)[0]


def list_copies(schedule, student):
    return list(schedule.school_class.attempts.filter(user=student).order_by("number"))

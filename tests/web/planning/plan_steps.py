"""Gives a class a plan for the small course, and sets its quiz."""

from datetime import timedelta

from django.utils import timezone

from academy.planning.models import Item, Plan, Week
from academy.quizzes.models import QuizSchedule
from lessons.models import Quiz

HOLIDAY = None
WEEKS = (
    ["page 9.2/a", "page 9.2/b", "exercise echo"],
    ["page 9.1/a", "page 9.1/b optional", "page 9.1/c"],
    HOLIDAY,
    ["page 9.3/a", "date Report"],
)


def days(count):
    return timezone.now() + timedelta(days=count)


def make_plan(school, weeks=WEEKS, began_days_ago=10, route="essentials"):
    """By default, the class is in the middle of its second week."""
    first_day = days(-began_days_ago).date()
    plan = Plan.objects.create(school_class=school, first_day=first_day, route=route)
    for n, lines in enumerate(weeks):
        week = Week.objects.create(plan=plan, position=n, is_holiday=lines is HOLIDAY)
        for position, (kind, name, *optional) in enumerate(map(str.split, lines or ())):
            fields = {"kind": kind, "name": name, "is_optional": bool(optional)}
            Item.objects.create(plan=plan, week=week, position=position, **fields)
    return school


def set_quiz(school, **dates):
    quiz = Quiz.objects.get(name="check-9-1")
    return QuizSchedule.objects.create(quiz=quiz, school_class=school, **dates)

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


def write_lesson(number, pages, matter=""):
    """In `pages`, "b=pq" is the page b with the paragraphs p and q, and "a" is short for "a=a"."""
    topics = {page.partition("=")[0]: page.rpartition("=")[2] for page in pages.split()}
    marks = ", ".join(f"{id}: Page {id}" for id in topics)
    body = "".join(
        f"## {id}\n\n" + "".join(" ".join(f"{t}{n}" for n in range(20)) + "\n\n" for t in letters)
        for id, letters in topics.items()
    )
    return f'---\nid: "{number}"\ntitle: Title\npages: {{{marks}}}\n{matter}---\n# Title\n\n{body}'

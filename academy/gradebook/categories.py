"""A gradebook's categories: add, change and delete, under the class's row lock, and choose one for
a new column. No cell changes, because totals are calculated whenever they are shown.
"""

import re
from collections.abc import Collection, Iterable
from decimal import Decimal
from statistics import mean
from typing import Any, NamedTuple

from django.db import transaction

from academy.classes import members
from academy.classes.models import SchoolClass
from academy.gradebook.models import WEIGHT_MAX, Category, Column
from academy.quizzes.models import QuizSchedule
from academy.site.refusals import Refused

CATEGORIES_MAX = 20  # of a class
UNTIMED_MINUTES = 45  # the weight of an exam without a time limit


class Kind(NamedTuple):
    """A kind of work, with the names that instructors give to its category."""

    names: str  # a regular expression


QUIZ = Kind(r"\b(quiz|check)")
ASSIGNMENT = Kind(r"\b(assignment|homework|coursework|exercise|lab|project)")
EXAM = Kind(r"\b(exam(ination)?|midterm|test)s?\b|^finals?$")


@transaction.atomic
def save_category(
    category: Category, *, name: str, weight: Decimal, drop_lowest: int, columns: Collection[int]
) -> Category:
    """Saves a new or changed category, which has exactly these columns afterwards. Raises
    Refused.
    """
    school_class = members.lock_open(category.school_class_id)
    if category.pk and not school_class.categories.filter(pk=category.pk).exists():
        raise Refused("Somebody deleted this category in the meantime.")
    others = [other.name.casefold() for other in school_class.categories.exclude(pk=category.pk)]
    if name.casefold() in others:
        raise Refused(f"There is already a category called “{name}”. Choose another name.")
    if len(others) >= CATEGORIES_MAX:
        raise Refused(f"A gradebook can have at most {CATEGORIES_MAX} categories.")
    category.name, category.weight, category.drop_lowest = name, weight, drop_lowest
    category.save()
    for column in school_class.columns.filter(removed_at=None):
        if (column.pk in columns) != (column.category_id == category.pk):
            column.category = category if column.pk in columns else None
            column.save(update_fields=["category"])
    return category


@transaction.atomic
def delete_category(category: Category) -> None:
    """Deletes a category, so that its columns count with their own weights again. Raises
    Refused.
    """
    school_class = members.lock_open(category.school_class_id)
    for column in school_class.columns.filter(category=category):
        column.category = None
        column.save(update_fields=["category"])
    school_class.categories.filter(pk=category.pk).delete()


@transaction.atomic
def adopt_best_drops(school_class: SchoolClass) -> None:
    """Makes every category drop the scores that give the highest total. Raises Refused."""
    for category in members.lock_open(school_class.pk).categories.filter(drops_by_percentage=True):
        category.drops_by_percentage = False
        category.save(update_fields=["drops_by_percentage"])


@transaction.atomic
def add_defaults(school_class: SchoolClass, **signal: Any) -> None:
    """Gives a class the categories Homework and Exams, unless it has categories, weights or grades
    of its own. Raises Refused.
    """
    school_class = members.lock_open(school_class.pk)
    own = (school_class.categories, school_class.gradebook_events)
    if any(rows.exists() for rows in own) or school_class.columns.exclude(weight=1).exists():
        return
    homework = school_class.categories.create(name="Homework", weight=30, drop_lowest=1)
    exams = school_class.categories.create(name="Exams", weight=70)
    for column in school_class.columns.select_related("schedule__quiz"):
        column.category = exams if classify_column(column) == EXAM else homework
        column.weight = choose_weight(column)
        column.save(update_fields=["category", "weight"])


def count_minutes(schedule: QuizSchedule) -> Decimal:
    return min(Decimal((schedule.time_limit_s or 0) // 60 or UNTIMED_MINUTES), WEIGHT_MAX)


def is_weighed_by_minutes(column: Column) -> bool:
    schedule = column.schedule
    return bool(schedule and not schedule.is_homework and column.weight == count_minutes(schedule))


def choose_weight(column: Column) -> Decimal:
    """An exam weighs its minutes, unless its category weighs the others in another way. Then, like
    any other column of a category, it gets their mean.
    """
    if column.category is None:
        return Decimal(1)
    alike = column.category.columns.filter(removed_at=None, weight__gt=0).exclude(pk=column.pk)
    others = list(alike.select_related("schedule"))
    is_by_minutes = not others or any(map(is_weighed_by_minutes, others))
    if column.schedule and not column.schedule.is_homework and is_by_minutes:
        return count_minutes(column.schedule)
    return round(mean(other.weight for other in others), 2) if others else Decimal(1)


def classify_schedule(schedule: QuizSchedule) -> Kind:
    return EXAM if not schedule.is_homework else ASSIGNMENT if schedule.quiz.task else QUIZ


def classify_column(column: Column) -> Kind:
    return classify_schedule(column.schedule) if column.schedule else classify_title(column.title)


def classify_title(title: str) -> Kind:
    """Guesses a column's kind from its title: "Lab test" is an exam, and "Lab quiz" a quiz."""
    kinds = (kind for kind in (EXAM, QUIZ) if re.search(kind.names, title, re.IGNORECASE))
    return next(kinds, ASSIGNMENT)


def choose_category(school_class: SchoolClass, kind: Kind, title: str = "") -> Category | None:
    """Chooses a new column's category: the one with its title, one that is named for its kind of
    work, or that of the latest such column. Quizzes and assignments can stand in for each other.
    A column that is marked by hand could be anything, so it is no precedent.
    """
    categories = list(school_class.categories.all())
    if not categories:
        return None
    columns = school_class.columns.filter(removed_at=None).exclude(category=None).order_by("-pk")
    latest_first = list(columns.select_related("category", "schedule__quiz"))
    candidates = [category for category in categories if category.name.lower() == title.lower()]
    for similar in (EXAM,) if kind == EXAM else (kind, QUIZ, ASSIGNMENT):
        named = [category for category in categories if is_named_for(category, similar)]
        used = [
            column.category
            for column in latest_first
            if column.category and column.schedule and classify_column(column) == similar
        ]
        candidates += [category for category in used if category in named] + named
        candidates += [category for category in used if not is_named_for(category, EXAM)]
    return next(iter(candidates), None)


def is_named_for(category: Category, kind: Kind) -> bool:
    return re.search(kind.names, category.name, re.IGNORECASE) is not None


def find_uncategorised(school_class: SchoolClass, columns: Iterable[Column]) -> list[Column]:
    """Finds the columns that count outside every category, in a class that uses categories."""
    alone = [column for column in columns if column.weight and column.category_id is None]
    return alone if alone and school_class.categories.exists() else []

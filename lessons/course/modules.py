"""Modules, and the order of the lessons in them.

A lesson belongs to the module whose number stands before its point, and modules follow each other
by number. Moving a lesson changes its `order` alone: links, marks and progress use its number.
"""

from collections.abc import Iterable, Iterator
from itertools import groupby

from django.db import transaction
from django.db.models import Max, QuerySet

from labs.queries import compile_once
from lessons.content import concepts
from lessons.content.front_matter import order_of
from lessons.models import Lesson, Module

PLACES = 1000  # of each module in `Lesson.order`
SPARE = range(99, 49, -1)  # for either part of a number
ASIDE = 2**31 - 1  # where a lesson waits during a swap, because the order is unique


def make_built_in_module() -> Module:
    return Module(number=8, title="Distributed systems")


@compile_once
def _list_modules() -> QuerySet[Module]:
    return Module.objects.all()


def load_modules() -> dict[int, Module]:
    """Returns the modules that have a title, by number."""
    return {module.number: module for module in (make_built_in_module(), *_list_modules())}


def find_module(lesson: Lesson) -> Module:
    return load_modules().get(lesson.module) or Module(number=lesson.module)


def group_lessons(lessons: Iterable[Lesson]) -> list[tuple[Module, list[Lesson]]]:
    """Groups lessons by module. They must be in the order of the course."""
    titled = load_modules()
    return [
        (titled.get(number) or Module(number=number), list(group))
        for number, group in groupby(lessons, key=lambda lesson: lesson.module)
    ]


def find_lesson(number: str) -> Lesson | None:
    """Finds a lesson by its number, where 9.01 is the same as 9.1."""
    wanted = order_of(number)
    ids = [
        pk for pk, other in Lesson.objects.values_list("pk", "number") if order_of(other) == wanted
    ]
    return Lesson.objects.select_related("published", "withdrawn").filter(pk__in=ids).first()


def choose_order(number: str) -> int:
    """Places a new lesson where its number suggests, or else at the end of its module."""
    order = order_of(number)
    if not Lesson.objects.filter(order=order).exists():
        return order
    first = order - order % PLACES
    last: int = Lesson.objects.filter(order__range=(first, first + PLACES - 1)).aggregate(
        last=Max("order")
    )["last"]
    return last + 1


def find_free_number(module: int | None = None) -> str:
    """Returns the number after the highest in this module, or in the whole course."""
    ordinary = Lesson.objects.filter(added_after__isnull=True)
    taken = [order_of(number) for number in ordinary.values_list("number", flat=True)]
    if module is not None:
        taken = [module * PLACES, *(order for order in taken if order // PLACES == module)]
    major, minor = divmod(max(taken, default=PLACES), PLACES)
    return f"{major}.{minor + 1}"


def find_spare_number(module: int) -> str | None:
    """Counts down from the end of this module and then of the others, which keeps a lesson that the
    site creates away from the numbers that authors choose.
    """
    taken = set(Lesson.objects.values_list("number", flat=True))
    numbers = (f"{major}.{minor}" for major in (module, *SPARE) for minor in SPARE)
    return next((number for number in numbers if number not in taken), None)


@transaction.atomic
def move_lesson(pk: int, by: int) -> Lesson | None:
    """Swaps a lesson with the one before it (-1) or after it (1) in its module. None if there is no
    such neighbour.
    """
    lessons = list(Lesson.objects.select_for_update())
    at = next((at for at, lesson in enumerate(lessons) if lesson.pk == pk), None)
    if at is None or not 0 <= at + by < len(lessons):
        return None
    lesson, other = lessons[at], lessons[at + by]
    if lesson.module != other.module:
        return None
    lesson.order, other.order = other.order, lesson.order
    Lesson.objects.filter(pk=other.pk).update(order=ASIDE)
    lesson.save(update_fields=["order"])
    Lesson.objects.filter(pk=other.pk).update(order=other.order)
    return lesson


def find_misordered_lessons(lessons: Iterable[Lesson]) -> Iterator[tuple[str, str]]:
    """Yields the number of each lesson that needs the concepts of a later one, with that one's
    number.
    """
    order = {lesson.number: lesson.order for lesson in lessons}
    known = concepts.by_slug()
    pairs = {
        (concept.lesson, known[need].lesson)
        for concept in known.values()
        for need in concept.needs
        if need in known
    }
    for lesson, needed in sorted(pairs):
        if lesson in order and order.get(needed, 0) > order[lesson]:
            yield lesson, needed

"""The programs and designs of `bench room`. They all differ, so no verdict is reused."""

from collections.abc import Iterator
from itertools import count
from random import Random
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio.design import plain
from labs.exercises import registry
from labs.studio import library, shop
from labs.studio.savings import list_savings

PASSING_EVERY = 3


def list_default_tasks() -> list[str]:
    """Every exercise and every chapter of the shop in turn, so that half of a room programs."""
    exercises, chapters = [*registry.exercises()], [one.slug for one in shop.list_chapters()]
    turns = range(max(len(exercises), len(chapters)))
    return [slugs[turn % len(slugs)] for turn in turns for slugs in (exercises, chapters)]


def draw_tries[T](student: int, right: list[T], wrong: list[T]) -> Iterator[tuple[str, T]]:
    """Each with a label of its own. The students pass at different times."""
    rng = Random(student)  # noqa: S311 - which mistake is made
    for number in count(rng.randrange(PASSING_EVERY)):
        is_right = number % PASSING_EVERY == 0 or not wrong
        yield f"{student}-{number}", rng.choice(right if is_right else wrong)


def write_programs(slug: str, student: int) -> Iterator[str]:
    """Our solution, or one of the mistakes that the exercise's tests must find."""
    exercise = registry.find(slug)
    wrong = [exercise.reference.replaced(one.replacements) for one in exercise.wrong]
    tries = draw_tries(student, [exercise.reference], wrong)
    return (f"{source.text}\n# try {label}\n" for label, source in tries)


def draw_designs(slug: str, student: int) -> Iterator[dict[str, Any]]:
    """One of our two solutions, or the chapter's start, or a solution with too little of a part."""
    brief, solution = library.briefs()[slug], shop.read_solution(slug)
    ours = solution.design
    cheaper = [saving.design for box in ours.boxes for saving in list_savings(ours, brief, box)]
    tries = draw_tries(student, [ours, solution.alternative], [shop.make_start(brief), *cheaper])
    return (
        plain(replace(one, boxes=(replace(one.boxes[0], name=f"Users {label}"), *one.boxes[1:])))
        for label, one in tries
    )

"""The pages off the route that a student is ready for at the end of a lesson's part of it.

A page builds on the pages of its lesson that teach what its concepts need, or else on the page
before it. The student is ready for it if those are on the route, or have been read.
"""

from collections import defaultdict
from dataclasses import dataclass

from academy.learning.paths import Path
from lessons.content.route_lines import Line
from lessons.course.addresses import resolve_page
from lessons.routes.steps import Step, make_page_step

OFFERED_MAX = 4  # the lesson's list of pages has the rest


@dataclass(frozen=True, slots=True, kw_only=True)
class Deeper:
    step: Step
    builds_on: Step  # a page of the same lesson


def list_deeper_pages(path: Path, number: str, current: Line) -> list[Deeper] | None:
    """None unless `current` is the route's last page in lesson `number`. Pages that build on the
    latest reading come first.
    """
    taken = path.list_pages(number)
    lesson = next((lesson for lesson in path.course if lesson.number == number), None)
    if lesson is None or not taken or taken[-1].line != current:
        return None
    pages = [make_page_step(lesson, page) for page in lesson.shape.pages]
    needed_by = map_needed_pages(path, number)
    known = {step.name for step in pages if step in taken or path.is_done(step)}
    left_out = known | path.skipped
    offered = []
    for position, step in enumerate(pages):
        needs = [other for other in pages if other.name in needed_by[step.name] - {step.name}]
        needs = needs or pages[:position][-1:]
        if needs and step.name not in left_out and known.issuperset(need.name for need in needs):
            offered.append(Deeper(step=step, builds_on=needs[-1]))
    offered.sort(key=lambda deeper: -pages.index(deeper.builds_on))
    return offered[:OFFERED_MAX]


def map_needed_pages(path: Path, number: str) -> dict[str | None, set[str | None]]:
    """By a page's name, the pages of the same lesson that teach what its concepts need."""
    concepts = [concept for concept in path.concepts if concept.lesson == number]
    page_of = {one.slug: resolve_page(path.shapes, f"{number}/{one.section}") for one in concepts}
    needed_by: dict[str | None, set[str | None]] = defaultdict(set)
    for concept in concepts:
        needed_by[page_of[concept.slug]].update(map(page_of.get, concept.needs))
    return needed_by

"""Checks that no route relies on a page that it skipped. `manage.py concepts --check` runs this."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from lessons.content.concepts import Concept
from lessons.content.route_lines import Line
from lessons.content.text import Text
from lessons.course import outlines
from lessons.routes import files
from lessons.routes.files import Route
from lessons.routes.steps import Outline, Step, find_step, list_cards, list_steps

# By the name of a quiz or a page, or the line of a task: a question that it asks, and a concept
# which that is about.
type Topics = Mapping[str, Sequence[tuple[str, str]]]


class Gap(NamedTuple):
    """A step relies on a concept whose page does not come before it."""

    step: Step
    why: str
    concept: str
    page: str


def check_routes(concepts: Sequence[Concept], texts: Mapping[str, Text]) -> list[str]:
    """One sentence for each problem. `texts` are by lesson number, in the order of the course."""
    problems = list(files.list_faults())
    for route in files.list_routes().values():
        problems += (f"Route {route.slug}: {what}." for what in check_route(route, concepts, texts))
    return problems


def check_route(
    route: Route, concepts: Sequence[Concept], texts: Mapping[str, Text]
) -> Iterator[str]:
    course = outline_texts(texts)
    for line in route.lines:
        step = find_step(line, course)
        if step is None:
            yield f"there is no {line}"
        elif step.line != line:
            yield f"{line.name} does not begin a page, but is part of {step.name}"
    known = {concept.slug for concept in concepts}
    named = {line.name.partition("/")[0] for line in route.lines if line.kind == "page"}
    steps = list_steps(route, course)
    for step in steps:
        for slug in step.chapter.concepts if step.chapter else ():
            if slug not in known:
                yield f"{step.line} needs {slug}, which is not a concept"
    for gap in find_gaps(steps, concepts, course, map_topics(texts, course)):
        # A site's own lesson may build on any page.
        if route.other_lessons != "main" or gap.step.lesson in named:
            yield f"{gap.why} {gap.concept}, but its page {gap.page} does not come before"
    if route.other_lessons == "all":
        page_of = locate_concepts(concepts, course)
        pages = {step.name for step in steps if step.kind == "page"}
        yield from (
            f"no page teaches {one.slug}" for one in concepts if page_of.get(one.slug) not in pages
        )


def map_topics(texts: Mapping[str, Text], course: Sequence[Outline]) -> Topics:
    about = {one.uid: one.concepts for text in texts.values() for one in text.questions}
    topics: dict[str, list[tuple[str, str]]] = defaultdict(list)
    for lesson in course:
        for quiz in texts[lesson.number].quizzes:
            uids = [*(own.uid for own in quiz.questions), *(ask.text for ask in quiz.references)]
            topics[quiz.name] = [(uid, slug) for uid in uids for slug in about.get(uid, ())]
            if quiz.is_inline:
                page = lesson.shape.find_quiz_page(quiz.name)
                topics[f"{lesson.number}/{page.id}"] += topics[quiz.name]
    return topics


def find_gaps(
    steps: Sequence[Step], concepts: Sequence[Concept], course: Sequence[Outline], topics: Topics
) -> Iterator[Gap]:
    page_of = locate_concepts(concepts, course)
    taught: dict[Line, list[Concept]] = defaultdict(list)
    for one in concepts:
        taught[Line("page", page_of.get(one.slug, ""))].append(one)
    seen: set[str] = set()
    for step in steps:
        if step.kind == "page":
            seen.add(step.name)
        for why, slug in list_needs(step, taught[step.line], topics):
            if slug in page_of and page_of[slug] not in seen:
                yield Gap(step, why, slug, page_of[slug])


def list_needs(step: Step, taught: Sequence[Concept], topics: Topics) -> Iterator[tuple[str, str]]:
    """The concepts that a step relies on, each after the words that say why."""
    for concept in taught:
        yield from ((f"{concept.slug} on {step.line} needs", slug) for slug in concept.needs)
    for uid, slug in topics.get(step.name if step.kind in ("quiz", "page") else str(step.line), ()):
        yield f"{uid} in {step.line} asks about", slug
    if step.kind == "exercise":
        practised = list_cards("exercise")[step.name].listing.concepts
        yield from ((f"{step.line} needs", slug) for slug in practised)
    if step.chapter:
        yield from ((f"{step.line} needs", slug) for slug in step.chapter.concepts)


def outline_texts(texts: Mapping[str, Text]) -> tuple[Outline, ...]:
    shapes = {number: outlines.build_shape(text) for number, text in texts.items()}
    return tuple(
        Outline(number=number, version=repr(one), shape=one) for number, one in shapes.items()
    )


def locate_concepts(concepts: Sequence[Concept], course: Sequence[Outline]) -> dict[str, str]:
    """The name of each concept's page, by slug. A concept whose section is missing has none."""
    shapes = {lesson.number: lesson.shape for lesson in course}
    return {
        one.slug: f"{one.lesson}/{page.id}"
        for one in concepts
        if one.lesson in shapes and (page := shapes[one.lesson].page_of(one.section))
    }

"""Sums up a student's progress on a route, for Your progress, the choice of routes and the end."""

from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import cached_property

from academy.learning.paths import Path
from academy.quizzes.marking.mastery import LEVELS, MASTERED, Level
from lessons.content.concepts import Concept
from lessons.content.route_lines import Kind, Line
from lessons.models import Lesson
from lessons.routes.files import Route, list_routes
from lessons.routes.steps import Step, count_minutes, name_page

# The name of one and of several, and what it means that one is done.
KINDS: dict[Kind, tuple[str, str, str]] = {
    "page": ("page", "pages", "read"),
    "quiz": ("quiz", "quizzes", "submitted"),
    "lab": ("lab", "labs", "completed"),
    "exercise": ("exercise", "exercises", "passed"),
    "brief": ("design", "designs", "accepted"),
    "incident": ("incident", "incidents", "solved"),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Count:
    noun: str
    verb: str
    done: int
    total: int

    def __str__(self) -> str:
        return f"{self.done} of {self.total} {self.noun} {self.verb}"

    @property
    def left(self) -> int:
        return self.total - self.done


def make_count(states: Sequence[bool], singular: str, plural: str, verb: str) -> Count:
    noun = singular if len(states) == 1 else plural
    return Count(noun=noun, verb=verb, done=sum(states), total=len(states))


@dataclass(frozen=True, kw_only=True)
class Summary:
    """Of a whole route, or of its steps in one `lesson`."""

    path: Path
    route: Route
    steps: Sequence[Step]
    lesson: Lesson | None = None

    @cached_property
    def rows_new(self) -> list[tuple[Step, bool]]:
        return [(step, False) for step in self.path.list_new_steps(self.route)]

    @cached_property
    def rows(self) -> list[tuple[Step, bool]]:
        """Each step, and whether it is done."""
        return [(step, self.path.is_done(step)) for step in self.steps]

    @cached_property
    def left(self) -> list[Step]:
        return [step for step, done in self.rows if not done]

    @cached_property
    def rest(self) -> Summary:
        return replace(self, steps=self.left)

    @property
    def has_next(self) -> bool:
        upcoming = self.path.next
        return upcoming is not None and any(step.line == upcoming.line for step in self.steps)

    @property
    def done(self) -> int:
        return len(self.steps) - len(self.left)

    @property
    def minutes(self) -> int:
        return count_minutes(self.steps)

    @property
    def minutes_done(self) -> int:
        return self.minutes - self.minutes_left

    @property
    def minutes_left(self) -> int:
        return count_minutes(self.left)

    @cached_property
    def questions(self) -> dict[Line, dict[str, bool]]:
        return {step.line: self.path.map_questions(step) for step in self.steps}

    @cached_property
    def unanswered(self) -> dict[Line, list[str]]:
        """By page that has been read, the anchors of the questions that were skipped in it."""
        return {
            step.line: [anchor for anchor, done in self.questions[step.line].items() if not done]
            for step, is_read in self.rows
            if is_read and not all(self.questions[step.line].values())
        }

    @property
    def rows_unanswered(self) -> list[tuple[Step, bool]]:
        return [row for row in self.rows if row[0].line in self.unanswered]

    @cached_property
    def reading(self) -> Count:
        return self.count_steps("page")

    @cached_property
    def tasks(self) -> Count:
        """Every step that is not a page."""
        states = [done for step, done in self.rows if step.kind != "page"]
        return make_count(states, "task", "tasks", "done")

    @property
    def totals(self) -> list[Count]:
        return [count for count in (self.reading, self.tasks) if count.total]

    @cached_property
    def answering(self) -> Count:
        states = [done for page in self.questions.values() for done in page.values()]
        return make_count(states, "practice question", "practice questions", "answered")

    def count_steps(self, kind: Kind) -> Count:
        return make_count([done for step, done in self.rows if step.kind == kind], *KINDS[kind])

    @property
    def counts(self) -> list[Count]:
        tasks = (self.count_steps(kind) for kind in KINDS if kind != "page")
        return [count for count in (self.reading, self.answering, *tasks) if count.total]

    @cached_property
    def concepts(self) -> list[Concept]:
        """Those that its pages teach."""
        anchors: dict[str, set[str]] = {}
        for step in self.steps:
            if step.kind == "page" and step.page:
                anchors.setdefault(step.lesson, {""}).update(step.page.anchors)
        return [one for one in self.path.concepts if one.section in anchors.get(one.lesson, ())]

    @cached_property
    def levels(self) -> dict[Level | None, list[Concept]]:
        """Its concepts by the student's mastery. Those without any result are under None."""
        known = self.path.results.mastery
        found: dict[Level | None, list[Concept]] = {level: [] for level in (*LEVELS, None)}
        for concept in self.concepts:
            found[known[concept.slug].level if concept.slug in known else None].append(concept)
        return found

    @property
    def mastered(self) -> int:
        return len(self.levels[MASTERED])

    @cached_property
    def by_lesson(self) -> list[Summary]:
        """Each lesson once, although a plan may return to it. A step that has no readable lesson
        goes with the step before it, or else with the first lesson. If it is graded, as an exam
        is, it is listed only with its class's work.
        """
        lessons = {lesson.number: lesson for lesson in self.path.lessons}
        numbers = [
            next((number for number in (step.host, step.lesson) if number in lessons), "")
            for step in self.steps
        ]
        current = next(filter(None, [*numbers, *lessons]), "")
        groups: dict[str, list[Step]] = {}
        for step, number in zip(self.steps, numbers, strict=True):
            current = number or current
            if number or not self.path.list_graded(step):
                groups.setdefault(current, []).append(step)
        return [
            Summary(path=self.path, route=self.route, steps=steps, lesson=lessons[number])
            for number, steps in groups.items()
            if number
        ]

    @cached_property
    def other_lessons(self) -> list[Lesson]:
        """The published lessons that have no step here."""
        numbers = {one.lesson.number for one in self.by_lesson if one.lesson}
        others = (lesson for lesson in self.path.lessons if lesson.number not in numbers)
        return [lesson for lesson in others if not lesson.stores_added_pages]

    @cached_property
    def deeper(self) -> int:
        """How many pages of its lesson the route leaves out, apart from the skipped ones."""
        assert self.lesson is not None
        number = self.lesson.number
        names = {name_page(number, page).name for page in self.path.shapes[number].pages}
        taken = {step.name for step in self.path.list_pages(number)}
        return len(names - taken - self.path.skipped)


def sum_up_route(path: Path, route: Route) -> Summary:
    return Summary(path=path, route=route, steps=path.list_steps_of(route))


def sum_up_routes(path: Path) -> list[Summary]:
    """Those that have a step on this site: the class's plan, the default, and then the others from
    the shortest to the longest.
    """
    plan = [sum_up_route(path, path.offered_plan.route)] if path.offered_plan else []
    default, *others = (sum_up_route(path, route) for route in list_routes().values())
    others.sort(key=lambda one: one.minutes)
    return [*plan, *(one for one in (default, *others) if one.steps)]

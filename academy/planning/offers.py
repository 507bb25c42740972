"""What an instructor can add to a plan, grouped by lesson."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from academy.planning.catalogue import TASKS, Course, index_course
from academy.planning.terms import Term, TermWeek, label_material
from lessons.content.course_files import is_built_in
from lessons.models import Lesson
from lessons.routes.steps import Outline, list_cards, list_whole_lesson


@dataclass(frozen=True, slots=True, kw_only=True)
class Offer:
    key: str
    label: str
    minutes: int
    week: TermWeek | None  # where the plan has it already
    page_group: str = ""  # the heading of a page within its lesson


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    title: str
    offers: list[Offer]
    is_own: bool = False  # a lesson that was written on this site

    @property
    def free_count(self) -> int:
        return sum(offer.week is None for offer in self.offers)


def list_offers(term: Term, course: Course, lessons: Iterable[Lesson]) -> list[Group]:
    """The site's own lessons come first, and tasks that belong to no lesson last."""
    weeks = {entry.key: week for week in term.weeks for entry in week.entries}
    weeks |= {
        ":".join(step.line): week
        for week in term.weeks
        for entry in week.entries
        for step in entry.steps
    }

    page_groups = {
        f"page:{lesson.number}/{page.id}": page.group
        for lesson in course
        for page in lesson.shape.pages
    }

    def make_offer(kind: str, name: str, title: str, minutes: int) -> Offer:
        key = f"{kind}:{name}"
        label = label_material(kind, name, title)
        return Offer(
            key=key,
            label=label,
            minutes=minutes,
            week=weeks.get(key),
            page_group=page_groups.get(key, ""),
        )

    outlines = {one.number: one for one in course}
    groups = [
        Group(
            title=str(lesson),
            offers=[make_offer(*row) for row in list_contents(outlines[lesson.number], course)],
            is_own=not is_built_in(lesson.number),
        )
        for lesson in lessons
        if lesson.number in outlines
    ]
    others = [
        make_offer(kind, card.slug, card.title, card.listing.minutes)
        for kind in TASKS
        for card in list_cards(kind).values()
        if card.listing.lesson not in outlines
    ]
    groups.sort(key=lambda group: not group.is_own)
    return groups + [
        Group(title="Other labs, exercises, briefs and incidents", offers=others)
    ] * bool(others)


def list_contents(lesson: Outline, course: Course) -> Iterator[tuple[str, str, str, int]]:
    """The kind, name, title and minutes of everything in a lesson."""
    index = index_course(course)
    minutes = sum(step.minutes for step in index["lesson", lesson.number].steps)
    yield "lesson", lesson.number, "The whole lesson, as one item", minutes
    for step in list_whole_lesson(lesson, optional=True):
        yield step.kind, step.name, step.title, step.minutes
    for name, quiz in lesson.shape.quizzes.items():
        if quiz.is_listed and (exam := index["quiz", name].steps[0]).page is None:
            yield "quiz", name, f"{exam.title} (exam)", exam.minutes

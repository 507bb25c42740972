"""Turns the plans of a student's classes into the route that Next follows."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, time, timedelta
from functools import cached_property

from academy.classes.models import SchoolClass
from academy.planning.terms import Entry, Term, TermWeek, find_deadline, has_weekly_work
from lessons.content.route_lines import Line
from lessons.course.outlines import Shape
from lessons.routes.files import Route
from lessons.routes.steps import Step

SLUG = "class/plan"  # no file can have this name
CATCH_UP = timedelta(weeks=2)  # for which a plan still guides its students after the term


@dataclass(frozen=True, kw_only=True)
class PlanRoute:
    """Several plans are merged week by week, and a step that they share keeps its first place."""

    terms: Sequence[Term]

    @property
    def classes(self) -> list[int]:
        return [term.school_class.pk for term in self.terms]

    @cached_property
    def route(self) -> Route:
        whose = "plan of your class" if len(self.terms) == 1 else "plans of your classes"
        title = " and ".join(term.school_class.name for term in self.terms)
        return Route(slug=SLUG, title=title, summary=f"The {whose}, week by week.")

    @cached_property
    def places(self) -> list[tuple[TermWeek, Entry, Step]]:
        weeks = [week for term in self.terms for week in term.weeks]
        weeks.sort(key=lambda week: week.ends_at)
        return [(week, one, step) for week in weeks for one in week.entries for step in one.steps]

    @cached_property
    def required(self) -> dict[Line, tuple[TermWeek, Step]]:
        """In order, without the optional steps."""
        found: dict[Line, tuple[TermWeek, Step]] = {}
        for week, entry, step in self.places:
            if entry.status != "optional":
                found.setdefault(step.line, (week, step))
        return found

    @cached_property
    def graded(self) -> dict[Line, list[Entry]]:
        found: dict[Line, list[Entry]] = {}
        for _, entry, step in self.places:
            if entry.schedule:
                found.setdefault(step.line, []).append(entry)
        return found

    def has_begun(self, step: Step, at: datetime) -> bool:
        """Whether the week of a required step has."""
        return self.required[step.line][0].starts_at <= at

    def list_before(self, line: Line) -> set[Line] | None:
        """The lines before an optional step. None if the plans do not have it."""
        lines = [step.line for _, _, step in self.places]
        return set(lines[: lines.index(line)]) if line in lines else None


def mask_held_back(term: Term, shapes: Mapping[str, Shape]) -> Term:
    """Students see when a lesson or a page that is held back opens and is due, but nothing that it
    says. Its entries of one date become one, which has only the lesson's number and no steps.
    `shapes` are those of what the student may read.
    """

    def is_open(step: Step) -> bool:
        return not (step.page and step.page.id in shapes[step.lesson].hidden)

    def list_entries(week: TermWeek) -> Iterator[Entry]:
        masked = set()
        for entry in week.entries:
            shape, number = shapes.get(entry.lesson), entry.listed_in
            if number != entry.lesson and number not in shapes:  # its host is held back
                entry = replace(entry, lesson_title="")
            if entry.schedule or not entry.lesson or (shape and not shape.hidden):
                yield entry
            elif shape and (steps := tuple(filter(is_open, entry.steps))):
                yield replace(entry, steps=steps)
            elif (number, entry.due_at) not in masked:
                masked.add((number, entry.due_at))
                title = f"{'More of lesson' if number in shapes else 'Lesson'} {number}"
                yield replace(entry, title=title, lesson_title="", url="", steps=(), minutes=0)

    weeks = (replace(week, entries=tuple(list_entries(week))) for week in term.weeks)
    return replace(term, weeks=tuple(weeks))


def is_finished(school_class: SchoolClass, term: Term | None, at: datetime) -> bool:
    """Whether the class's last day, its last week of work and its last date are well past. Dates
    alone do not end a class, because its instructor may set them one at a time.
    """
    ends = [term.weeks[-1].ends_at] if term and has_weekly_work(term) else []
    if school_class.closes_on:
        ends.append(datetime.combine(school_class.closes_on, time.max, school_class.zone))
    if term and ends:
        ends += filter(None, map(find_deadline, term.entries))
    return bool(ends) and max(ends) + CATCH_UP < at


def takes_attempts(entry: Entry, at: datetime) -> bool:
    """Of a graded entry, by the student's own dates."""
    return (entry.opens_at or at) <= at and (entry.closes_at is None or at < entry.closes_at)

"""A student's deadlines and the sittings of their exams, as a calendar shows them."""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from django.urls import reverse

from academy.classes.models import SchoolClass
from academy.formats.plurals import counted
from academy.learning.agendas import Agenda, Assignment

SITTING_MAX = timedelta(days=1)  # a longer exam would lie across the calendar like a holiday


@dataclass(frozen=True, slots=True, kw_only=True)
class Event:
    key: str  # stays the same when the date moves, so that a calendar moves its entry
    at: datetime
    ends_at: datetime | None = None  # only of a sitting
    title: str
    school_class: SchoolClass
    path: str
    parts: Sequence[Assignment] = ()  # if it stands for several

    def list_parts(self) -> list[str]:
        entries = (part.entry for part in self.parts)
        return [one.label + " (optional)" * (one.status == "optional") for one in entries]


def list_events(agendas: Sequence[Agenda]) -> list[Event]:
    events = [event for agenda in agendas for event in make_events(agenda)]
    return sorted(events, key=lambda event: event.at)


def make_events(agenda: Agenda) -> Iterator[Event]:
    """A week's work is one event, and so are pages that share a date of their own."""
    school_class = agenda.school_class
    home = reverse("classes:class", args=[school_class.pk])
    for one in agenda.weeks:
        parts = [part for part in one.assignments if part.is_due_with_week]
        if any(part.entry.status != "optional" for part in parts):
            yield Event(
                key=f"week-{one.week.pk}-due",
                at=one.week.due_at,
                title=f"Due: {one.week.title}",
                school_class=school_class,
                path=f"{home}#{one.week.anchor}",
                parts=parts,
            )
    pages: dict[datetime, list[Assignment]] = defaultdict(list)
    for own in agenda.assignments:
        if own.is_due_with_week:
            continue
        if own.entry.kind == "page" and own.deadline:
            pages[own.deadline].append(own)
        else:
            yield from make_own_events(own, home)
    for at, (first, *others) in pages.items():
        more = f" and {counted(len(others), 'more page')}" if others else ""
        yield Event(
            key=f"{first.entry.uid}-due",
            at=at,
            title=f"Due: {first.entry.title}{more}",
            school_class=school_class,
            path=home,
            parts=[first, *others],
        )


def make_own_events(own: Assignment, home: str) -> Iterable[Event]:
    """When the work is due, when it closes if that is later, and when an exam opens.

    A sitting is one event from the opening to the deadline. It has the deadline's key, so that a
    calendar changes its entry when an exam becomes a sitting or stops being one.
    """
    entry = own.entry
    name = entry.title if entry.kind == "quiz" else entry.label
    opens_at = entry.opens_at if entry.is_exam else None
    moments = {opens_at: "Opens", entry.closes_at: "Closes", entry.due_at: "Due"}
    events = {
        at: Event(
            key=f"{entry.uid}-{what.lower()}",
            at=at,
            title=f"{what}: {name}",
            school_class=own.agenda.school_class,
            path=entry.url or home,
        )
        for at, what in moments.items()
        if at is not None
    }
    if opens_at and (end := own.deadline) and opens_at < end <= opens_at + SITTING_MAX:
        events[opens_at] = replace(events.pop(end), at=opens_at, ends_at=end, title=f"Exam: {name}")
    return events.values()

"""Moving the stored dates of a plan's entries by whole days, keeping their times on the clock.

The past never moves: a deadline that has passed stays, and so does an opening that has. A student's
extension is not moved. It holds for as long as it is more generous than the class's dates.
"""

from collections.abc import Container, Iterator
from dataclasses import dataclass, field
from datetime import date, datetime
from typing import Any

from academy.gradebook import cell_values
from academy.planning.openings import choose_opening
from academy.planning.shifts import Shift
from academy.planning.terms import Entry, Term, find_deadline, load_term
from academy.quiz_management import scheduling
from academy.quizzes.attempts import deadlines
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from lessons.models import Audience, Lesson


@dataclass(kw_only=True)
class Postponement:
    """One change to a term, and what came of it. The caller holds the class's row."""

    term: Term
    now: datetime = field(default_factory=lambda: policy.now())
    moved: set[str] = field(default_factory=set)  # the keys of graded entries
    stayed: list[str] = field(default_factory=list)  # the names of deadlines that had passed
    kept_open: list[str] = field(default_factory=list)

    def move_term(self, first_day: date) -> None:
        """Moves all deadlines to a plan that begins on another day."""
        self.shift_term((first_day - self.term.weeks[0].first_day).days)

    def shift_term(self, days: int, since: datetime | None = None) -> None:
        """Moves the deadlines from `since` on."""
        for entry in self.term.entries:
            self.shift_entry(entry, days, since)

    def shift_entry(
        self, entry: Entry, days: int, since: datetime | None = None, *, is_chosen: bool = False
    ) -> None:
        """Work that is not graded never closes, so all its dates move if the instructor has chosen
        it. Raises Refused.
        """
        if not (days and (entry.schedule or entry.has_own_dates or entry.sections)):
            return
        zone, now = self.term.school_class.zone, self.now
        shift = Shift(days=days, source=zone, target=zone)
        schedule = scheduling.lock(entry.schedule) if entry.schedule else None
        owner = schedule or entry.item
        rows: list[Any] = [owner, *owner.section_dates.select_related("section")]
        is_changed = False
        for row in rows:
            before = find_deadline(row)
            if before is None or (since and before < since):
                continue
            if before <= now and (schedule or not is_chosen):
                section = "" if row is owner else f" for {row.section}"
                self.stayed.append(f"“{entry.label}”{section}")
                continue
            shift_row(row, shift, max(now, since or now))
            is_changed = True
            if schedule and (after := find_deadline(row)) and after <= now:
                raise Refused(
                    f"“{entry.label}” is graded and would be due in the past, so nothing was "
                    "changed. Move it to a later week first."
                )
        if schedule and is_changed:
            self.moved.add(entry.key)
            deadlines.redate(schedule)
            cell_values.repost_quiz(schedule)

    def keep_lessons_open(self) -> None:
        """Once the weeks have moved, gives its old opening to each part of a held-back lesson that
        had opened and would be hidden again.
        """
        dated = set(Lesson.objects.filter(audience=Audience.DATED).values_list("number", flat=True))
        opened = {one.key: at for one, at in list_openings(self.term, dated) if at <= self.now}
        term = load_term(self.term.school_class) if opened else None
        for entry, at in list_openings(term, dated) if term else ():
            if entry.key in opened and at > self.now:
                item = entry.item
                item.has_own_dates, item.opens_at = True, opened[entry.key]
                item.due_at = entry.due_at
                item.save()
                self.kept_open.append(f"“{entry.label}”")


def list_openings(term: Term, numbers: Container[str]) -> Iterator[tuple[Entry, datetime]]:
    """The items of these lessons, each with the moment at which it opens for the class."""
    for week in term.weeks:
        for entry in week.entries:
            is_part = entry.kind in ("page", "lesson") and entry.lesson in numbers
            if is_part and (entry.opens_at or entry.due_at):
                yield entry, choose_opening(week.starts_at, entry.opens_at, entry.due_at)


def shift_row(row: Any, shift: Shift, open_until: datetime) -> None:
    """What opened before `open_until` stays open, because students may be working on it."""
    dates = shift.dates(row)
    ends_at = dates.get("due_at") or dates.get("closes_at")
    if ends_at and row.opens_at and row.opens_at < min(open_until, ends_at):
        del dates["opens_at"]
    for name, at in dates.items():
        setattr(row, name, at)
    row.save(update_fields=dates)

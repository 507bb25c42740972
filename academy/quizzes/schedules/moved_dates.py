"""Moves dates on the class's clock, and the dates of sections along with those of their class."""

from collections.abc import Mapping
from datetime import UTC, datetime, timedelta
from itertools import combinations
from typing import Any
from zoneinfo import ZoneInfo

from academy.quizzes.models import QuizSchedule, SectionDates
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.placements import DATES

type Dates = Mapping[str, datetime | None]  # by the names in `DATES`, in that order


def read_dates(row: QuizSchedule | SectionDates) -> dict[str, Any]:
    return {name: getattr(row, name) for name in DATES}


def write_dates(row: QuizSchedule | SectionDates, dates: Dates) -> None:
    for name, at in dates.items():
        setattr(row, name, at)


def measure_distance(before: datetime | None, after: datetime | None, zone: ZoneInfo) -> timedelta:
    """On the wall clock, so a week is seven days although the clocks change in it."""
    return after.astimezone(zone) - before.astimezone(zone) if before and after else timedelta(0)


def shift_dates(dates: Dates, distance: timedelta, zone: ZoneInfo) -> Dates:
    return {name: shift(at, distance, zone) for name, at in dates.items()}


def shift(at: datetime | None, distance: timedelta, zone: ZoneInfo) -> datetime | None:
    return (at.astimezone(zone) + distance).astimezone(UTC) if at and distance else at


def move_sections(held: QuizSchedule, before: Dates) -> bool:
    """Call it after the class's dates have changed. Returns whether those of a section did too.

    A section that has finished before the class is not reopened, and a change that ends the class's
    time, or would end the section's, takes none from the section.
    """
    after, now = read_dates(held), policy.now()
    if after == before or is_over(after, now):
        return False
    has_moved = False
    for section in held.section_dates.all():
        own = read_dates(section)
        moved = follow_class(own, before, after, held.school_class.zone)
        has_finished = is_over(own, now) and not is_over(before, now)
        if moved != own and not has_finished and (is_over(own, now) or not is_over(moved, now)):
            write_dates(section, moved)
            section.save(update_fields=DATES)
            has_moved = True
    return has_moved


def follow_class(own: Dates, before: Dates, after: Dates, zone: ZoneInfo) -> Dates:
    """Each date moves as far as the class's did. If that would put them out of order, all move as
    far as the deadline did.
    """
    distance = measure_distance(get_deadline(before), get_deadline(after), zone)
    whole = shift_dates(own, distance, zone)
    each = dict(whole)
    for name in DATES:
        if before[name] and after[name]:
            each[name] = shift(own[name], measure_distance(before[name], after[name], zone), zone)
        elif name != "opens_at" and before[name] != after[name]:  # it was added or removed
            offset = measure_distance(get_deadline(before), get_deadline(own), zone)
            each[name] = after[name] and (whole[name] or shift(after[name], offset, zone))
    return each if are_in_order(each) else whole


def get_deadline(dates: Dates) -> datetime | None:
    return dates["due_at"] or dates["closes_at"]


def is_over(dates: Dates, now: datetime) -> bool:
    ends_at = dates["closes_at"] or dates["due_at"]
    return ends_at is not None and ends_at <= now


def are_in_order(dates: Dates) -> bool:
    given = [(name, at) for name, at in dates.items() if at]
    return all(
        first < second or (name == "due_at" and first == second)
        for (name, first), (_, second) in combinations(given, 2)
    )

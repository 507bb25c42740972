"""What a student's enrolment changes in a quiz's rules: the dates of their section, and their
accommodation. `policy` lays a student's override for the one quiz over the result.
"""

import copy
from collections.abc import Collection
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from zoneinfo import ZoneInfo

from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import TIME_LIMIT_S_MAX
from academy.quizzes.schedules.closing import ENDS_AT
from labs.queries import fetch_rows
from lessons.access.snapshots import read_once

DATES = ("opens_at", "due_at", "closes_at")
# What all students share is materialised, or PostgreSQL would compute it again for each of them.
PLACEMENTS = f"""
WITH shared AS MATERIALIZED (
SELECT s.id, s.quiz_id, s.school_class_id,
       (SELECT time_zone FROM classes_schoolclass WHERE id = s.school_class_id),
       CASE WHEN s.results <> 'release' AND NOT s.is_homework
            THEN nullif({ENDS_AT}, 'infinity') - s.closes_at - s.grace_s * interval '1 second'
       END AS end_delay
FROM quizzes_quizschedule s
WHERE s.id = {{schedules}}
)
SELECT s.id, {{users}}, m.time_factor, m.extra_attempts, m.extra_days, s.time_zone,
       own.id IS NOT NULL, own.opens_at, own.due_at, own.closes_at, s.end_delay,
       (SELECT kept_parts FROM quizzes_attempt
        WHERE user_id = m.user_id AND quiz_id = s.quiz_id AND school_class_id = s.school_class_id
          AND kept_parts IS NOT NULL LIMIT 1)
FROM shared s
JOIN classes_membership m ON m.school_class_id = s.school_class_id
LEFT JOIN quizzes_sectiondates own ON own.schedule_id = s.id AND own.section_id = m.section_id
"""  # noqa: S608 - built of constants
HAS_OVERRIDE = (
    "EXISTS (SELECT FROM quizzes_policyoverride WHERE schedule_id = s.id AND user_id = m.user_id)"
)
OF_CLASS = "ANY(SELECT id FROM quizzes_quizschedule WHERE school_class_id = %s)"


@dataclass(frozen=True, slots=True)
class Placement:
    """The fields are the columns of `PLACEMENTS`, after its first two."""

    time_factor: Decimal | None = None
    extra_attempts: int = 0
    extra_days: int = 0
    time_zone: str = "UTC"  # of the class, whose calendar counts those days
    has_dates: bool = False  # the student's section has these three
    opens_at: datetime | None = None
    due_at: datetime | None = None
    closes_at: datetime | None = None
    # How much later than the class the last student finishes, if the results wait for that.
    end_delay: timedelta | None = timedelta(0)
    kept_parts: str | None = None  # as JSON; see `Attempt`

    def applied(self, schedule: QuizSchedule) -> QuizSchedule:
        """The schedule as it is for this student. It must not be saved."""
        if not (self.has_dates or self.time_factor or self.extra_attempts or self.extra_days):
            return schedule
        own = copy.copy(schedule)
        for name in DATES if self.has_dates else ():
            setattr(own, name, getattr(self, name))
        if own.time_limit_s and self.time_factor:
            own.time_limit_s = int(own.time_limit_s * self.time_factor)
        if own.attempts_max:
            own.attempts_max += self.extra_attempts
        for name in ("due_at", "closes_at") if own.is_homework and self.extra_days else ():
            if at := getattr(own, name):
                local = at.astimezone(ZoneInfo(self.time_zone)) + timedelta(days=self.extra_days)
                setattr(own, name, local.astimezone(UTC))
        return own

    def explain(self, placed: QuizSchedule) -> str:
        """Why the student's rules differ from the class's; "" if they do not. The accommodation is
        not spelt out, because a guessed member may not read it.
        """
        is_accommodated = (
            self.extra_days
            if placed.is_homework
            else (self.time_factor and (placed.time_limit_s or measure_window_s(placed)))
            or (self.extra_attempts and placed.attempts_max)
        )
        said = ["The section has its own dates."] if self.has_dates else []
        return " ".join(said + (["An accommodation applies."] if is_accommodated else []))


USUAL = Placement()


def measure_window_s(placed: QuizSchedule) -> int:
    """How long an exam without a time limit is open, if that is short enough to act as one."""
    ends_at = placed.due_at or placed.closes_at
    if placed.is_homework or placed.time_limit_s or not (placed.opens_at and ends_at):
        return 0
    window_s = int(ends_at.timestamp() - placed.opens_at.timestamp())
    return window_s if window_s <= TIME_LIMIT_S_MAX else 0


def of(
    schedules: Collection[QuizSchedule], users: Collection[int] | None = None
) -> dict[tuple[int, int], Placement]:
    """By schedule and user, from one query. Without `users`, of all members."""
    return fetch_placements("ANY(%s)", [one.pk for one in schedules], users)


def of_class(school_class_id: int, users: Collection[int]) -> dict[tuple[int, int], Placement]:
    """Like `of`, for all the schedules of a class."""
    return _fetch_for_class(school_class_id, tuple(users))


@read_once
def _fetch_for_class(school_class: int, users: tuple[int, ...]) -> dict[tuple[int, int], Placement]:
    return fetch_placements(OF_CLASS, school_class, users)


def fetch_placements(
    schedules_sql: str, parameter: int | list[int], users: Collection[int] | None
) -> dict[tuple[int, int], Placement]:
    """Students who are placed alike share one row, and one `Placement`."""
    sql = PLACEMENTS.format(schedules=schedules_sql, users="array_agg(m.user_id)")
    values = [parameter]
    if users is not None:
        sql, values = f"{sql} WHERE m.user_id = ANY(%s)", [*values, list(users)]
    rows = fetch_rows(f"{sql} GROUP BY 1, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12", given=values)
    groups = ((schedule, alike, Placement(*rest)) for schedule, alike, *rest in rows)
    return {(schedule, user): shared for schedule, alike, shared in groups for user in alike}


def of_user(schedule: QuizSchedule, user_id: int) -> tuple[Placement, bool]:
    """With whether the user may have an override, which few do. Every autosave asks this, and
    PostgreSQL would plan a statement with lists each time.
    """
    sql = PLACEMENTS.format(schedules="%s", users=HAS_OVERRIDE) + "WHERE m.user_id = %s"
    rows = fetch_rows(sql, given=[schedule.pk, user_id])
    return (Placement(*rows[0][2:]), rows[0][1]) if rows else (USUAL, True)

"""When the site was down during a quiz, and when its answers had to wait to be stored."""

import uuid
from dataclasses import dataclass, field
from datetime import datetime, timedelta

from academy.quiz_management import lost_time
from academy.quizzes.marking import late_answers
from academy.quizzes.models import QuizSchedule, ResponseEvent

SLOW = timedelta(seconds=3)
GAP = timedelta(minutes=1)  # a shorter pause between slow answers does not end a period


@dataclass(slots=True, kw_only=True)
class SlowPeriod:
    start: datetime
    end: datetime
    is_outage: bool = False
    is_partial: bool = False
    longest_s: int = 0
    attempts: set[uuid.UUID] = field(default_factory=set)

    @property
    def length_s(self) -> int:
        return round((self.end - self.start).total_seconds())


def find(schedule: QuizSchedule) -> list[SlowPeriod]:
    return sorted([*find_outages(schedule), *find_waits(schedule)], key=lambda one: one.start)


def find_outages(schedule: QuizSchedule) -> list[SlowPeriod]:
    periods: dict[int, SlowPeriod] = {}
    for outage, attempt, _ in lost_time.measure_overlaps(late_answers.select_attempts(schedule)):
        period = SlowPeriod(
            start=outage.start, end=outage.end, is_outage=True, is_partial=outage.is_partial
        )
        periods.setdefault(outage.pk, period).attempts.add(attempt.pk)
    return list(periods.values())


def find_waits(schedule: QuizSchedule) -> list[SlowPeriod]:
    slow = ResponseEvent.objects.filter(
        item__attempt__quiz=schedule.quiz_id,
        item__attempt__school_class=schedule.school_class_id,
        waited__gte=SLOW,
    ).values_list("kind", "received_at", "waited", "item__attempt")
    # A final answer is dated when it is written, and the others when they arrive.
    waits = sorted(
        (at - waited if kind == ResponseEvent.Kind.FINAL else at, waited, attempt)
        for kind, at, waited, attempt in slow
    )
    periods: list[SlowPeriod] = []
    for start, waited, attempt in waits:
        if not periods or start > periods[-1].end + GAP:
            periods.append(SlowPeriod(start=start, end=start))
        period = periods[-1]
        period.end = max(period.end, start + waited)
        period.longest_s = max(period.longest_s, round(waited.total_seconds()))
        period.attempts.add(attempt)
    return periods

"""Moving a class's dates to another term. A date keeps its time on the wall clock, so a quiz that
was due at 18:00 is due at 18:00 again, whether or not the clocks have changed in between.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta
from itertools import pairwise
from typing import Any
from zoneinfo import ZoneInfo

from academy.quizzes.schedules.placements import DATES


@dataclass(frozen=True, slots=True, kw_only=True)
class Shift:
    days: int
    source: ZoneInfo
    target: ZoneInfo

    def wall(self, at: datetime) -> datetime:
        """What the clock should show in the new term."""
        return at.astimezone(self.source).replace(tzinfo=None, fold=0) + timedelta(days=self.days)

    def moment(self, at: datetime) -> datetime:
        """A time that the clocks skip becomes as much later as they jump. A time that they show
        twice means the first.
        """
        return self.wall(at).replace(tzinfo=self.target).astimezone(UTC)

    def is_exact(self, before: datetime, after: datetime) -> bool:
        return after.astimezone(self.target).replace(tzinfo=None) == self.wall(before)

    def dates(self, row: Any) -> dict[str, datetime]:
        """The opening, due date and closing that a row has, moved. If a clock change would put them
        out of order, they keep their distances from the first instead.
        """
        before = {name: at for name in DATES if (at := getattr(row, name, None))}
        after = {name: self.moment(at) for name, at in before.items()}
        if keeps_order(before, after):
            return after
        first = min(before.values())
        return {name: self.moment(first) + (at - first) for name, at in before.items()}


def keeps_order(before: Mapping[str, datetime], after: Mapping[str, datetime]) -> bool:
    return all(after[a] < after[b] for a, b in pairwise(before) if before[a] < before[b])

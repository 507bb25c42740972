"""The curve of an assessment. It lifts each attempt's percentage, before any late penalty."""

from dataclasses import dataclass
from decimal import Decimal

from academy.quizzes.models import QuizSchedule


@dataclass(frozen=True, slots=True, kw_only=True)
class Curve:
    """It is false if it changes nothing."""

    added: Decimal = Decimal(0)  # percentage points
    full: Decimal = Decimal(100)  # the percentage that counts as full marks

    def __bool__(self) -> bool:
        return self != Curve()

    def __str__(self) -> str:
        if self.added:
            return f"adds {self.added.normalize():f} percentage point{'s' * (self.added != 1)}"
        return f"counts {self.full.normalize():f} % as full marks"

    def lift(self, fraction: Decimal) -> Decimal:
        return min(Decimal(1), fraction * 100 / self.full + self.added / 100) if self else fraction


NO_CURVE = Curve()


def read_curve(schedule: QuizSchedule) -> Curve:
    return Curve(added=schedule.curve_added, full=schedule.curve_full)

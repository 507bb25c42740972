"""The late penalty: which share of its marks an attempt keeps if it is handed in after it is due.

A schedule has steps such as "up to 1 day late: 90 %, up to 3 days late: 50 %". Work that comes
after the last step keeps nothing. A schedule without steps has no penalty.
"""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from zoneinfo import ZoneInfo

MINUTE = timedelta(minutes=1)
type Step = tuple[Decimal, Decimal]  # how late, and the share that is kept
type CutOff = tuple[datetime, Decimal]  # until when, and the share that is kept


def cut_offs(due_at: datetime, steps: Iterable[Step], zone: str) -> list[CutOff]:
    """Steps count calendar days in `zone`, or hours if there is none. A calendar day ends at the
    time of day at which the quiz was due, so it has 23 or 25 hours when the clocks change.
    """
    due = due_at.astimezone(ZoneInfo(zone) if zone else UTC)
    unit = timedelta(days=1) if zone else timedelta(hours=1)
    return [((due + unit * float(late)).astimezone(UTC), share) for late, share in steps]


def end_at_closing(limits: Sequence[CutOff], closes_at: datetime | None) -> list[CutOff]:
    for place, (until, share) in enumerate(limits):
        if closes_at and closes_at <= until:
            return [*limits[:place], (closes_at, share)]
    return list(limits)


def is_late(at: datetime, until: datetime) -> bool:
    """Dates are shown to the minute, so all of the minute that is shown is in time."""
    return at >= until.replace(second=0, microsecond=0) + MINUTE


def credit(submitted_at: datetime, due_at: datetime, limits: Sequence[CutOff]) -> Decimal:
    if not (limits and is_late(submitted_at, due_at)):
        return Decimal(1)
    return next((share for until, share in limits if not is_late(submitted_at, until)), Decimal(0))

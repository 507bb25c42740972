"""A class's progress as a table to download."""

from decimal import Decimal

from academy.class_progress.standings import ClassProgress, Standing
from academy.classes import member_details
from academy.tables.downloads import Cell, Share

NOT_SHARED = "has not seen the notice"
TITLES_MAX = 10  # in one cell


def list_heads(progress: ClassProgress) -> list[str]:
    weeks = [f"{week.title} (% done)" for week in progress.weeks]
    who = ["username", "name", *member_details.EXPORTED]
    return [*who, *weeks, "last_active", "missed", "overdue", "overdue_items"]


def list_cells(progress: ClassProgress, standing: Standing) -> list[Cell]:
    student = standing.enrolment
    who = [student.user.username, student.name, *member_details.exported(student)]
    if not standing.is_shared:
        return [*who, *[""] * len(progress.weeks), "", "", "", NOT_SHARED]
    weeks: list[Cell] = [
        Share(f"{one.done / one.total:.2f}") if one.total else "" for one in standing.tallies
    ]
    titles = [entry.label for entry in standing.list_late()[:TITLES_MAX]]
    more = standing.missed + standing.overdue - TITLES_MAX
    return [
        *who,
        *weeks,
        standing.last_active.isoformat() if standing.last_active else "",
        Decimal(standing.missed),
        Decimal(standing.overdue),
        "; ".join(titles) + (f"; and {more} more" if more > 0 else ""),
    ]

"""Previews, sets and removes the curve of an assessment."""

import copy
from collections import Counter, defaultdict
from dataclasses import dataclass
from decimal import Decimal
from statistics import mean, median
from typing import Any, NamedTuple

from django.contrib.contenttypes.models import ContentType
from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse

from academy.accounts.models import User
from academy.audit.models import Entry, record
from academy.classes import names
from academy.classes.models import Membership, Role
from academy.gradebook import cell_values
from academy.gradebook.numbers import round_points
from academy.quiz_management import scheduling
from academy.quizzes.models import OVER, QuizSchedule
from academy.quizzes.regrades.reach import Unreached
from academy.quizzes.schedules.curves import NO_CURVE, Curve, read_curve
from academy.site.refusals import Refused

CHANGED = "changed the curve"
BINS = 10


class Change(NamedTuple):
    """Percentages without any curve, and with the one that is previewed."""

    name: str
    before: Decimal
    after: Decimal


class StudentRow(NamedTuple):
    enrolment: Membership
    change: Change | None  # None without a marked attempt, or if the grade was set by hand
    override: str
    url: str


class Bin(NamedTuple):
    low: int
    high: int
    before: int
    after: int


@dataclass(frozen=True, slots=True, kw_only=True)
class Preview:
    students: list[StudentRow]

    @property
    def changes(self) -> list[Change]:
        return [row.change for row in self.students if row.change]

    @property
    def unreached(self) -> list[Unreached]:
        return [
            Unreached(row.enrolment.name, row.override) for row in self.students if row.override
        ]

    @property
    def bins(self) -> list[Bin]:
        width = 100 // BINS
        before, after = (
            Counter(min(int(round_points(percent) // width), BINS - 1) for percent in side)
            for side in self.sides
        )
        return [Bin(n * width, (n + 1) * width, before[n], after[n]) for n in range(BINS)]

    @property
    def sides(self) -> tuple[list[Decimal], list[Decimal]]:
        return [one.before for one in self.changes], [one.after for one in self.changes]

    @property
    def tallest(self) -> int:
        return max(max(one.before, one.after) for one in self.bins)

    @property
    def summary(self) -> list[Change]:
        before, after = self.sides
        measures: dict[str, Any] = {"Mean": mean, "Median": median, "Lowest": min, "Highest": max}
        return [Change(name, of(before), of(after)) for name, of in measures.items()]


def preview_curve(schedule: QuizSchedule, curve: Curve) -> Preview:
    members = schedule.school_class.memberships.agreed().filter(role=Role.STUDENT)
    students = {one.user_id: one for one in names.by_last_name(members.select_related("user"))}
    overrides = cell_values.find_overrides(schedule)
    reached = [user for user in students if user not in overrides]
    before = compute_percentages(schedule, NO_CURVE, reached)
    after = compute_percentages(schedule, curve, reached) if curve else before
    changes = {user: Change(students[user].name, before[user], after[user]) for user in before}
    urls = locate_work(schedule, students)
    return Preview(
        students=[
            StudentRow(enrolment, changes.get(user), overrides.get(user, ""), urls[user])
            for user, enrolment in students.items()
        ]
    )


def locate_work(schedule: QuizSchedule, students: dict[int, Membership]) -> dict[int, str]:
    """By user, the address of their only attempt, or else of their page in the gradebook."""
    pk = schedule.school_class_id
    over = schedule.school_class.attempts.filter(quiz=schedule.quiz_id, state__in=OVER)
    attempts = defaultdict(list)
    for user, attempt in over.values_list("user", "pk"):
        attempts[user].append(attempt)
    return {
        user: reverse("quiz_management:attempt", args=[pk, schedule.pk, *attempts[user]])
        if len(attempts[user]) == 1
        else reverse("gradebook:student", args=[pk, enrolment.pk])
        for user, enrolment in students.items()
    }


def compute_percentages(
    schedule: QuizSchedule, curve: Curve, users: list[int]
) -> dict[int, Decimal]:
    """The grades that the gradebook would calculate with this curve."""
    column, curved = cell_values.add_schedule(schedule), copy.copy(schedule)
    curved.curve_added, curved.curve_full = curve.added, curve.full
    grades = cell_values.compute_grades(column, curved, users).items()
    return {
        user: points * 100 / column.points for user, (points, _) in grades if points is not None
    }


@transaction.atomic
def set_curve(schedule: QuizSchedule, curve: Curve, *, actor: User, reason: str) -> None:
    """Replaces any earlier curve, so a form that is sent twice counts once. Raises Refused."""
    if not (reason := reason.strip()):
        raise Refused("Give a reason. It is kept with the grades, and students can read it.")
    locked = scheduling.lock(schedule)
    if (before := read_curve(locked)) == curve:
        return
    QuizSchedule.objects.filter(pk=locked.pk).update(curve_added=curve.added, curve_full=curve.full)
    record(
        locked, CHANGED, {"curve": [str(before or ""), str(curve or "")], "reason": ["", reason]}
    )
    what = f"The curve {curve}" if curve else "The curve was removed"
    cell_values.repost_quiz(locked, actor=actor, reason=f"{what}: {reason}"[:300])


def list_history(schedule: QuizSchedule) -> QuerySet[Entry]:
    kind = ContentType.objects.get_for_model(QuizSchedule)
    entries = Entry.objects.filter(content_type=kind, object_pk=str(schedule.pk), did=CHANGED)
    return entries.order_by("-pk")

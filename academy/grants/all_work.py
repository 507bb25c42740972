"""Grants for all of a class's work: an accommodation, which also covers what is set later, and a
date or an excuse for the work of a period.
"""

from datetime import date, timedelta
from typing import Any

from django.http import QueryDict

from academy.classes import member_details, members
from academy.classes.models import Invitation, Membership
from academy.formats.plurals import counted
from academy.grants import missed_work
from academy.grants.forms import NOTHING, GrantForm
from academy.grants.missed_work import MissedWork
from academy.quizzes.schedules import policy
from academy.site.refusals import Refused
from labs.users import User

USUAL_ABSENCE = timedelta(weeks=2)
MOVED_DATES_MAX = 3  # that are spelt out
OF_PERIOD = ("first", "last", "until", "excuse", "reason")


class AllWorkForm(GrantForm):
    """Somebody who has not joined yet can only get an accommodation."""

    def __init__(self, student: Membership | Invitation, data: QueryDict | None) -> None:
        self.student = student
        self.member = student if isinstance(student, Membership) and student.agreed_at else None
        initial = {name: getattr(student, name) or None for name in member_details.ACCOMMODATION}
        if self.member:
            initial |= dict(zip(("first", "last"), suggest_period(self.member), strict=True))
        offered = (*member_details.ACCOMMODATION, *(OF_PERIOD if self.member else ()))
        super().__init__(student.school_class, offered, data, initial)

    def clean_last(self) -> date | None:
        first, last = self.cleaned_data.get("first"), self.cleaned_data["last"]
        if first and last and last < first:
            self.add_error("last", "Choose a day that is not before the first one.")
        return last

    @property
    def name(self) -> str:
        return self.student.name if isinstance(self.student, Membership) else self.student.label

    def list_missed(self) -> list[MissedWork]:
        """The work of the period that is in the form."""
        values = self.cleaned_data if self.is_bound else self.initial
        first, last = values.get("first"), values.get("last")
        is_period = self.member and first and last and first <= last
        return missed_work.list_missed(self.member, first, last) if is_period else []  # type: ignore[arg-type]

    def grant(self, actor: User) -> list[str]:
        data, sentences = self.cleaned_data, []
        if not set(member_details.ACCOMMODATION).isdisjoint(self.changed_data):
            before = self.load_due_dates()
            sentences += [self.accommodate(), *self.describe_moved_dates(before)]
        if data.get("excuse"):
            sentences.append(f"{self.name} is excused from {self.decide(actor, 'excuse')}.")
        elif until := data.get("until"):
            items = self.decide(actor, "extend")
            sentences.append(
                f"{self.name} can earn full marks until {self.format(until)} for {items}."
            )
        if not sentences:
            raise Refused(NOTHING)
        return sentences

    def take_back(self, actor: User) -> list[str]:
        return [f"{self.name} has the dates of the class for {self.decide(actor, 'reset')}."]

    def accommodate(self) -> str:
        data = self.cleaned_data
        fields: dict[str, Any] = {
            name: data[name] or 0 for name in ("extra_attempts", "extra_days")
        }
        fields["time_factor"] = data["time_factor"]
        if isinstance(self.student, Membership):
            members.set_details(self.student, fields)
        else:
            members.accommodate_invited(self.student, fields)
        words = Invitation(**fields).accommodation
        return (
            f"{self.name} gets {words} in this class."
            if words
            else f"{self.name} has no accommodation."
        )

    def load_due_dates(self) -> dict[str, MissedWork]:
        graded = missed_work.list_graded(self.member) if self.member else ()
        return {work.key: work for work in graded if not work.is_excused}

    def describe_moved_dates(self, before: dict[str, MissedWork]) -> list[str]:
        """Names the graded work whose due date has changed, beginning with upcoming work."""
        now = policy.now()
        moved = sorted(
            (new < now, new, old, work.label)
            for key, work in self.load_due_dates().items()
            if key in before and (new := work.own_due_at) and (old := before[key].own_due_at)
            if new != old
        )
        sentences = [
            f"{label} is due on {self.format(new)} instead of {self.format(old)}."
            for _, new, old, label in moved[:MOVED_DATES_MAX]
        ]
        if others := len(moved) - len(sentences):
            sentences.append(f"{counted(others, 'other date moves', 'other dates move')} too.")
        return sentences

    def decide(self, actor: User, decision: missed_work.Decision) -> str:
        data = self.cleaned_data
        if not (self.member and data["first"] and data["last"]):
            raise Refused("Enter the first and the last day of the period.")
        if decision == "extend" and data["until"] <= policy.now():
            raise Refused("Choose a new date in the future.")
        count = missed_work.decide(
            self.member,
            (data["first"], data["last"]),
            decision,
            actor=actor,
            reason=self.require_reason(),
            until=data["until"],
        )
        if not count and decision != "reset":
            raise Refused("No work of this period can take that. The list says why.")
        return counted(count, "item")


def suggest_period(student: Membership) -> tuple[date, date]:
    """The time before a recent arrival, or else the last two weeks."""
    zone, now = student.school_class.zone, policy.now()
    start, end = now - USUAL_ABSENCE, now
    if student.agreed_at and student.agreed_at > start:
        first_due = missed_work.find_first_due(student.school_class)
        away_since = student.stays[-1][1] if student.stays else first_due
        if away_since and away_since < student.agreed_at:
            start, end = away_since, student.agreed_at
    return start.astimezone(zone).date(), end.astimezone(zone).date()

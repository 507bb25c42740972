"""One decision about all the work that a student missed through a late start or an absence.

Graded work gets ordinary exemptions and extensions, and other items an entry in the enrolment's
`plan_exceptions`. Nothing here reads the student's progress, which may be private.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass, replace
from datetime import date, datetime, timedelta
from typing import Any, Literal

from django.db import transaction

from academy.audit.models import record
from academy.classes import members
from academy.classes.models import Membership, Role
from academy.gradebook import bulk, cell_values
from academy.gradebook.standings import ClassStandings, Status, Summary
from academy.planning import terms
from academy.planning.terms import Entry, Term, TermWeek
from academy.quiz_management import scheduling
from academy.quizzes.models.schedules import QuizSchedule
from academy.quizzes.schedules import policy

Decision = Literal["excuse", "extend", "reset"]
NEWCOMER_FOR = timedelta(weeks=2)  # for which the overview points out a late start


@dataclass(frozen=True, slots=True, kw_only=True)
class MissedWork:
    entry: Entry  # with the dates of the student's section
    week: TermWeek
    is_excused: bool
    extended_to: datetime | None
    standing: Summary | None = None  # of graded work
    # Whether the class sees answers that are the same for everybody: "shown", "coming" or "".
    fixed_keys: str = ""

    @property
    def has_mark(self) -> bool:
        """Whether it was submitted, or marked on paper or by hand, so no decision changes it."""
        standing = self.standing
        return standing is not None and (standing.has_own_result or bool(standing.mark_by_hand))

    @property
    def is_exempt(self) -> bool:
        return self.is_excused and self.standing is not None

    @property
    def is_excused_by_default(self) -> bool:
        """Whether it is left out of the grade when the other work gets a date to catch up."""
        return (self.is_exempt or bool(self.fixed_keys)) and not self.has_mark

    @property
    def is_unmarked(self) -> bool:
        return self.standing is not None and self.standing.status is Status.UNMARKED


def find_due(entry: Entry) -> datetime | None:
    """None if the entry can never be overdue."""
    is_expected = entry.status != "optional" and (entry.steps or entry.schedule)
    return (entry.due_at or entry.closes_at) if is_expected else None


def find_first_due(term: Term) -> datetime | None:
    return min(filter(None, map(find_due, term.entries)), default=None)


def list_late_joiners(term: Term) -> list[Membership]:
    """The recent ones about whom nobody has decided yet."""
    if (first := find_first_due(term)) is None:
        return []
    students = term.school_class.memberships.filter(role=Role.STUDENT, plan_exceptions__isnull=True)
    late = students.filter(agreed_at__gt=max(first, policy.now() - NEWCOMER_FOR))
    return list(late.select_related("user"))


def list_missed(term: Term, enrolment: Membership, first: date, last: date) -> list[MissedWork]:
    """The required and graded work that the student's classmates have to finish on these days."""
    usual = terms.select_section(term, enrolment.section_id)
    own = {e.key: e for e in terms.personalise(term, [enrolment])[enrolment.user_id].entries}
    schedules = [entry.schedule for entry in usual.entries if entry.schedule]
    graded = load_standings(enrolment)
    keys = find_fixed_keys(schedules)
    missed = []
    for week in usual.weeks:
        for entry in week.entries:
            due_at, own_due_at = find_due(entry), find_due(own[entry.key])
            if due_at and first <= due_at.astimezone(term.school_class.zone).date() <= last:
                standing = find_standing(graded, entry, enrolment)
                work = MissedWork(
                    entry=entry,
                    week=week,
                    is_excused=standing.is_excused if standing else own[entry.key].is_excused,
                    extended_to=own_due_at if own_due_at and own_due_at > due_at else None,
                    standing=standing,
                    fixed_keys=keys.get(entry.schedule.pk, "") if entry.schedule else "",
                )
                missed.append(work)
    return missed


def load_standings(enrolment: Membership) -> ClassStandings:
    return ClassStandings(enrolment.school_class_id, [enrolment.user_id], policy.now())


def find_standing(graded: ClassStandings, entry: Entry, enrolment: Membership) -> Summary | None:
    return graded.summarise(entry.schedule, enrolment.user_id) if entry.schedule else None


def find_fixed_keys(schedules: Sequence[QuizSchedule]) -> dict[int, str]:
    """`MissedWork.fixed_keys` by schedule."""
    exams, at = [schedule for schedule in schedules if schedule.fixed_keys], policy.now()
    rules = policy.of_whole_class(exams)
    return {
        exam.pk: "shown" if rules[exam.pk].shows("key", at) else "coming"
        for exam in exams
        if rules[exam.pk].solutions_at
    }


@transaction.atomic
def decide(
    enrolment: Membership,
    missed: Sequence[MissedWork],
    decision: Decision,
    *,
    actor: Any,
    reason: str,
    due_at: datetime | None = None,
    excused_keys: Collection[str] = (),
) -> int:
    """To "extend" takes a `due_at`, and the keys of entries that are excused instead. Returns how
    many were excused. Raises Refused.
    """
    school_class = members.lock_open(enrolment.school_class_id)
    # Schedules are locked before enrolments, as in `scheduling`.
    list(school_class.quiz_schedules.select_for_update(no_key=True).order_by("pk"))
    enrolment.refresh_from_db(fields=["plan_exceptions"])
    exceptions = dict(enrolment.plan_exceptions or {})
    graded = load_standings(enrolment)  # a mark may have come before the locks were taken
    missed = [replace(one, standing=find_standing(graded, one.entry, enrolment)) for one in missed]
    missed = [work for work in missed if not work.has_mark]
    if decision != "extend":
        due_at = None
        excused_keys = {work.entry.key for work in missed if decision == "excuse"}
    exempt, lifted = [], []
    for work in missed:
        key, schedule = work.entry.key, work.entry.schedule
        exceptions.pop(key, None)
        if schedule and key in excused_keys:
            exempt.append(schedule)
        elif schedule:
            extend_quiz(work, schedule, enrolment.user, due_at, actor=actor, reason=reason)
            lifted += [schedule] if work.is_excused else []
        elif decision != "reset":
            exceptions[key] = due_at and due_at.isoformat()
    columns = school_class.columns.filter(removed_at=None)
    by = {"actor": actor, "reason": reason}
    bulk.exempt_student(enrolment, list(columns.filter(schedule__in=exempt)), **by)
    for column in columns.filter(schedule__in=lifted):
        cell_values.record_decision(column, enrolment.user, cell_values.State.LIFTED, **by)
    enrolment.plan_exceptions = exceptions
    enrolment.save(update_fields=["plan_exceptions"])
    record(school_class, "decided about missed work", {decision: ["", str(len(missed))]})
    return sum(work.entry.key in excused_keys for work in missed)


def extend_quiz(
    work: MissedWork, schedule: QuizSchedule, user: Any, due_at: datetime | None, **by: Any
) -> None:
    """Without a date, it takes the extension back. Extra time and attempts stay as they are."""
    before, rules = policy.override_of(schedule, user), policy.for_user(schedule, user)
    dates = {"due_at": rules.due_at, "closes_at": rules.closes_at}
    changes: dict[str, Any] = {}
    if due_at:
        changes = {name: due_at for name, at in dates.items() if at and at < due_at}
    elif work.extended_to:
        changes = dict.fromkeys(["opens_at", *dates])
    if changes:
        scheduling.override(schedule, user, **by, **scheduling.copy_rules(before) | changes)

"""One decision about all the work that a student missed through a late start or an absence.

Graded work gets ordinary exemptions and extensions, and other items an entry in the enrolment's
`plan_exceptions`. Nothing here reads the student's progress, which may be private.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import date, datetime, timedelta
from typing import Literal

from django.db import transaction

from academy.audit.models import record
from academy.classes import members
from academy.classes.models import Membership, Role, SchoolClass
from academy.gradebook import bulk, cell_values
from academy.gradebook.standings import ClassStandings, Status, Summary
from academy.grants.one_assessment import postpone_dates
from academy.planning import terms
from academy.planning.terms import Entry, Term
from academy.quiz_management import scheduling
from academy.quizzes.models.schedules import Mode, QuizSchedule
from academy.quizzes.schedules import placements, policy
from labs.users import User

type Decision = Literal["excuse", "extend", "reset"]
NEWCOMER_FOR = timedelta(weeks=2)  # for which the overview points out a late start


@dataclass(frozen=True, slots=True, kw_only=True)
class MissedWork:
    key: str  # of the plan's item
    label: str
    due_at: datetime  # for the student's classmates
    own_due_at: datetime | None
    is_excused: bool
    standing: Summary | None = None  # of graded work

    @property
    def extended_to(self) -> datetime | None:
        return self.own_due_at if self.own_due_at and self.own_due_at > self.due_at else None

    @property
    def has_mark(self) -> bool:
        """Whether it was submitted, or marked on paper or by hand."""
        standing = self.standing
        return standing is not None and (standing.has_own_result or bool(standing.mark_by_hand))

    @property
    def is_unmarked(self) -> bool:
        return self.standing is not None and self.standing.status is Status.UNMARKED

    @property
    def needs_own_decision(self) -> bool:
        """Whether it is an exam with an invigilator, or one whose answers can be passed on."""
        exam = self.standing.schedule if self.standing else None
        return bool(
            exam and not exam.is_homework and (exam.mode != Mode.TAKE_HOME or exam.fixed_keys)
        )

    def takes(self, decision: Decision) -> bool:
        """Homework with a result takes a date too, because a better result may come. An excuse
        stays, since it may have other grounds.
        """
        if decision != "extend":
            return not self.has_mark
        if self.is_excused or self.standing is None:
            return not self.is_excused
        if self.standing.schedule.is_homework:
            return not self.standing.mark_by_hand
        return not (self.has_mark or self.needs_own_decision)


def find_due(entry: Entry) -> datetime | None:
    """None if the entry can never be overdue."""
    is_expected = entry.status != "optional" and (entry.steps or entry.schedule)
    return (entry.due_at or entry.closes_at) if is_expected else None


def find_first_due(school_class: SchoolClass, term: Term | None = None) -> datetime | None:
    if term := term or terms.load_term(school_class):
        dates = list(map(find_due, term.entries))
    else:
        dates = [one.due_at or one.closes_at for one in school_class.quiz_schedules.all()]
    return min(filter(None, dates), default=None)


def list_late_joiners(term: Term) -> list[Membership]:
    """The recent ones about whom nobody has decided yet."""
    if (first := find_first_due(term.school_class, term)) is None:
        return []
    students = term.school_class.memberships.filter(role=Role.STUDENT, plan_exceptions__isnull=True)
    late = students.filter(agreed_at__gt=max(first, policy.now() - NEWCOMER_FOR), earlier_stays=[])
    return list(late.select_related("user"))


def list_missed(student: Membership, first: date, last: date) -> list[MissedWork]:
    """The graded and required work that the student's classmates have to finish on these days."""
    zone, every = student.school_class.zone, (*list_graded(student), *list_ungraded(student))
    return [work for work in every if first <= work.due_at.astimezone(zone).date() <= last]


def list_graded(student: Membership) -> Iterator[MissedWork]:
    source = ClassStandings(student.school_class_id, [student.user_id], policy.now())
    schedules = student.school_class.quiz_schedules.filter(ungraded_at=None)
    for schedule in schedules.select_related("quiz"):
        placement = source.placed.get((schedule.pk, student.user_id), placements.USUAL)
        usual = policy.of_schedule(schedule, None, placement)
        standing = source.summarise(schedule, student.user_id)
        if due_at := usual.due_at or usual.closes_at:
            yield MissedWork(
                key=terms.make_key(schedule),
                label=str(schedule.quiz),
                due_at=due_at,
                own_due_at=standing.rules.due_at or standing.rules.closes_at,
                is_excused=standing.is_excused,
                standing=standing,
            )


def list_ungraded(student: Membership) -> Iterator[MissedWork]:
    if (term := terms.load_term(student.school_class)) is None:
        return
    own = {
        entry.key: entry for entry in terms.personalise(term, [student])[student.user_id].entries
    }
    for entry in terms.select_section(term, student.section_id).entries:
        if not entry.schedule and (due_at := find_due(entry)):
            yield MissedWork(
                key=entry.key,
                label=entry.label,
                due_at=due_at,
                own_due_at=find_due(own[entry.key]),
                is_excused=own[entry.key].is_excused,
            )


@transaction.atomic
def decide(
    student: Membership,
    period: tuple[date, date],
    decision: Decision,
    *,
    actor: User,
    reason: str,
    until: datetime | None = None,
) -> int:
    """To "extend" takes a date. Returns how many items the decision
    covers. Raises Refused.
    """
    school_class = members.lock_open(student.school_class_id)
    # Schedules are locked before enrolments, as in `scheduling`.
    list(school_class.quiz_schedules.select_for_update(no_key=True).order_by("pk"))
    student.refresh_from_db(fields=["plan_exceptions"])
    exceptions = dict(student.plan_exceptions or {})
    covered = [work for work in list_missed(student, *period) if work.takes(decision)]
    exempt, lifted = [], []
    for work in covered:
        exceptions.pop(work.key, None)
        if work.standing is None:
            if decision != "reset":
                later = until and max(until, work.own_due_at or until).isoformat()
                exceptions[work.key] = later if decision == "extend" else None
        elif decision == "excuse":
            exempt.append(work.standing.schedule)
        else:
            date_to = until if decision == "extend" else None
            redate(work, work.standing.schedule, student.user, date_to, actor=actor, reason=reason)
            lifted += [work.standing.schedule] if work.is_excused else []
    columns = school_class.columns.filter(removed_at=None)
    bulk.exempt_student(student, columns.filter(schedule__in=exempt), actor=actor, reason=reason)
    for column in columns.filter(schedule__in=lifted):
        state = cell_values.State.LIFTED
        cell_values.record_decision(column, student.user, state, actor=actor, reason=reason)
    student.plan_exceptions = exceptions
    student.save(update_fields=["plan_exceptions"])
    record(school_class, "decided about missed work", {decision: ["", str(len(covered))]})
    return len(covered)


def redate(
    work: MissedWork,
    schedule: QuizSchedule,
    user: User,
    until: datetime | None,
    *,
    actor: User,
    reason: str,
) -> None:
    """Without a date, it takes the extension back. Extra time and attempts stay as they are."""
    taken_back = dict.fromkeys(placements.DATES if work.extended_to else ())
    changes = postpone_dates(policy.for_user(schedule, user), until) if until else taken_back
    if changes:
        rules = scheduling.copy_rules(policy.override_of(schedule, user)) | changes
        scheduling.override(schedule, user, actor=actor, reason=reason, **rules)

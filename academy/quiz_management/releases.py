"""Releases the results of an exam, and finds out who has yet to sit it.

`quizzes.schedules.visibility` decides what each step shows. The functions that change a schedule
raise Refused if its class is archived.
"""

from dataclasses import dataclass, field
from datetime import datetime, timedelta

from django.db import transaction
from django.db.models import Exists, OuterRef, Q, QuerySet

from academy.classes.models import SchoolClass
from academy.gradebook import standings
from academy.gradebook.standings import Status
from academy.quiz_management import scheduling
from academy.quizzes.marking import waiting_answers
from academy.quizzes.models import OVER, Attempt, Mode, QuizSchedule
from academy.quizzes.models.schedules import Results
from academy.quizzes.schedules import policy, rule_warnings
from academy.quizzes.schedules.running_classes import select_running
from labs import clock

DELAY_MAX = timedelta(days=7)  # after the closing, before instructors are offered a release


@transaction.atomic
def release(schedule: QuizSchedule, shown: bool) -> QuizSchedule:
    """Shows everything or hides it all again. It leaves out the solutions of the private questions
    that another class is still to be asked, unless the students can see them already.
    """
    held = scheduling.lock(schedule)
    if not shown:
        held.released_at = held.marks_released_at = None
    elif held.released_at is None:
        if not policy.of_whole_class([held])[held.pk].shows("key", policy.now()):
            held.omitted = rule_warnings.list_asked_elsewhere(held, policy.now())
        held.released_at = policy.now()
    elif held.mode == Mode.PAPER:  # the solutions keep their first time, for `exposures`
        held.marks_released_at = policy.now()
    held.save(update_fields=["released_at", "marks_released_at", "omitted"])
    return held


@transaction.atomic
def release_omitted(schedule: QuizSchedule) -> QuizSchedule:
    held = scheduling.lock(schedule)
    held.omitted = []
    held.save(update_fields=["omitted"])
    return held


def list_completable(school_class: SchoolClass) -> list[QuizSchedule]:
    """The exams whose omitted solutions no other class is still to be asked."""
    exams = school_class.quiz_schedules.exclude(omitted=[]).select_related("quiz")
    return [
        exam
        for exam in exams
        if not exam.awaits_release
        and {*exam.omitted}.isdisjoint(rule_warnings.list_asked_elsewhere(exam, policy.now()))
    ]


@transaction.atomic
def release_marks(schedule: QuizSchedule) -> QuizSchedule:
    """Shows each student their total, and nothing about single questions.

    A paper without a mark was missed only if its sitting ended before the release, so a paper's
    marks can be released again after a make-up.
    """
    held = scheduling.lock(schedule)
    is_paper = held.mode == Mode.PAPER
    if is_paper or held.marks_released_at is None:
        held.marks_released_at = policy.now()
    held.save(update_fields=["marks_released_at"])
    return held


def shows_totals(schedule: QuizSchedule) -> bool:
    return policy.of_schedule(schedule, None).shows("total", policy.now())


def list_unmarked_papers(schedule: QuizSchedule) -> list[str]:
    """The students who still read "not marked yet", although others can see their marks."""
    if schedule.mode != Mode.PAPER or not shows_totals(schedule):
        return []
    students = standings.list_students(schedule.school_class_id)
    users = [student.user_id for student in students]
    papers = standings.find_unmarked_papers(schedule.school_class, [schedule], users)
    names = [student.name for student in students if (schedule.pk, student.user_id) in papers]
    return names if len(names) < len(students) else []


@dataclass(slots=True, kw_only=True)
class Turnout:
    """The students of an exam, by name. Nobody waits for those who are excused."""

    schedule: QuizSchedule
    writing: list[str] = field(default_factory=list)
    expected: list[str] = field(default_factory=list)  # they can still begin an attempt
    absent: list[str] = field(default_factory=list)  # it closed for them without one
    unmarked: list[str] = field(default_factory=list)
    hidden: list[str] = field(default_factory=list)  # a decision outranks their later work
    by_hand: list[str] = field(default_factory=list)  # they have a mark, but no attempt
    late: list[str] = field(default_factory=list)  # their late answers wait for a decision
    displaced: list[str] = field(default_factory=list)  # so do those from another device
    finished: int = 0

    @property
    def is_over(self) -> bool:
        """Whether the last sitting has ended."""
        return bool(self.finished) and not (self.writing or self.expected)

    @property
    def has_doubts(self) -> bool:
        return bool(self.hidden or self.by_hand) or not self.is_complete

    @property
    def is_complete(self) -> bool:
        is_open = self.writing or self.expected or self.absent or self.unmarked
        return not (is_open or self.has_waiting_answers)

    @property
    def has_waiting_answers(self) -> bool:
        return bool(self.late or self.displaced)


def count_turnout(schedule: QuizSchedule) -> Turnout:
    turnout, waiting = Turnout(schedule=schedule), waiting_answers.find(schedule)
    late, displaced = waiting.late_user_ids, waiting.displaced_user_ids
    for standing in standings.load_standings(schedule):
        name, status = standing.enrolment.name, standing.status
        if status is Status.WRITING:
            turnout.writing.append(name)
        elif standing.may_still_sit:
            turnout.expected.append(name)
        elif status is Status.MISSED:
            turnout.absent.append(name)
        elif status is Status.DONE:
            turnout.finished += 1
            if standing.is_unmarked:
                turnout.unmarked.append(name)
            if standing.attempt is None and schedule.mode != Mode.PAPER:
                turnout.by_hand.append(name)
        if standing.has_hidden_work:
            turnout.hidden.append(name)
        if standing.enrolment.user_id in late:
            turnout.late.append(name)
        if standing.enrolment.user_id in displaced:
            turnout.displaced.append(name)
    return turnout


def select_unreleased() -> QuerySet[QuizSchedule]:
    """The exams of open classes whose students do not have their marks yet."""
    return QuizSchedule.objects.filter(
        results=Results.RELEASE,
        is_homework=False,
        released_at=None,
        marks_released_at=None,
        ungraded_at=None,
        school_class__archived_at=None,
    ).select_related("quiz", "school_class")


def list_stalled(school_class: SchoolClass) -> list[tuple[QuizSchedule, datetime | None]]:
    """The exams whose solutions wait for a closing that is not set, or have waited for a week
    since the class's, each with the moment at which they would come out.
    """
    now = policy.now()
    submitted = Attempt.objects.filter(
        quiz=OuterRef("quiz"), school_class=school_class, state__in=OVER
    )
    schedules = school_class.quiz_schedules.filter(
        Exists(submitted),
        Q(closes_at=None) | Q(closes_at__lte=now - DELAY_MAX),
        Q(due_at=None) | Q(due_at__lte=now),
        ~Q(results=Results.RELEASE),
        is_homework=False,
        released_at=None,
        ungraded_at=None,
        school_class__archived_at=None,
    ).select_related("quiz")
    rules = policy.of_whole_class(schedules)
    return [
        (one, rules[one.pk].ends_at) for one in schedules if not rules[one.pk].shows("key", now)
    ]


def select_unreminded() -> QuerySet[QuizSchedule]:
    """The unreleased exams without a reminder, or that somebody has sat since the last one."""
    later = Attempt.objects.filter(
        quiz=OuterRef("quiz"),
        school_class=OuterRef("school_class"),
        submitted_at__gt=OuterRef("reminded_at"),
    )
    running = select_unreleased().filter(school_class__in=select_running())
    return running.filter(Q(reminded_at=None) | Exists(later))


def list_ready(schedules: QuerySet[QuizSchedule]) -> list[Turnout]:
    """Those whose last sitting has ended."""
    opened = schedules.exclude(opens_at__gt=clock.now())
    return [turnout for turnout in map(count_turnout, opened) if turnout.is_over]


def claim_reminder(schedule: QuizSchedule) -> bool:
    """False if another worker has sent the reminder since this schedule was read."""
    unchanged = QuizSchedule.objects.filter(pk=schedule.pk, reminded_at=schedule.reminded_at)
    return bool(unchanged.update(reminded_at=policy.now()))

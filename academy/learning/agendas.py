"""A student's work in one class: what is overdue, what is due this week and what is coming.

The home page, the class page, a lesson's heading and the calendar all show an `Agenda`. It holds
the entries of the class's plan, or the quizzes of a class that has none. What has become of
graded work is read from the student's standing.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import datetime
from functools import cached_property
from typing import Any

from django.db.models import QuerySet
from django.urls import reverse

from academy.classes.access import is_somebody
from academy.classes.models import Membership, Role, SchoolClass
from academy.gradebook.standings import Status, Summary
from academy.learning import plan_route
from academy.learning.paths import Path
from academy.planning import terms
from academy.planning.models import Item
from academy.planning.terms import WEEK, Entry, Term, TermWeek, has_weekly_work
from academy.quizzes.models.schedules import QuizSchedule
from academy.quizzes.schedules import policy
from labs.queries import compile_once
from labs.users import require_user

GRADED_NEXT_MAX = 2
UNFOLDED_MAX = 8  # in a longer list, lessons start folded


@dataclass(frozen=True, kw_only=True)
class Assignment:
    """An entry, and where the student stands with it."""

    agenda: Agenda
    entry: Entry
    week: TermWeek | None  # None in a class without weekly work

    @property
    def deadline(self) -> datetime | None:
        return self.entry.due_at or self.entry.closes_at

    @property
    def is_due_with_week(self) -> bool:
        return self.week is not None and not (self.entry.has_own_dates or self.entry.schedule)

    @property
    def is_held_back(self) -> bool:
        entry = self.entry
        return bool(entry.lesson) and not (entry.schedule or entry.url)

    @property
    def opens_later(self) -> bool:
        opens_at = self.entry.opens_at
        return opens_at is not None and self.agenda.path.now < opens_at

    @cached_property
    def standing(self) -> Summary | None:
        """Only graded work has one."""
        schedule = self.entry.schedule
        return self.agenda.path.find_standing(schedule) if schedule else None

    @cached_property
    def status(self) -> Status | None:
        return self.standing.status if self.standing else None

    @cached_property
    def is_done(self) -> bool:
        if self.standing:
            return self.standing.is_done
        return bool(self.entry.steps) and all(map(self.agenda.path.is_done, self.entry.steps))

    @property
    def is_running(self) -> bool:
        return self.standing is not None and self.standing.is_writing

    @property
    def is_missed(self) -> bool:
        return self.status is Status.MISSED

    @property
    def closed_before_joining(self) -> bool:
        return self.status is Status.JOINED_LATE

    @property
    def closed_while_away(self) -> bool:
        return self.status is Status.AWAY

    @property
    def is_unmarked(self) -> bool:
        return self.status is Status.UNMARKED

    @property
    def is_excused(self) -> bool:
        return self.standing.is_excused if self.standing else self.entry.is_excused

    @property
    def is_expected(self) -> bool:
        """The site cannot tell whether a named date was met."""
        entry = self.entry
        is_required = entry.status != "optional" and not self.is_excused
        return is_required and bool(entry.steps or entry.schedule)

    @cached_property
    def is_overdue(self) -> bool:
        if self.agenda.is_over:
            return False
        if self.standing:
            return self.status in (Status.OVERDUE, Status.MISSED)
        is_late = self.deadline is not None and self.deadline < self.agenda.path.now
        return is_late and self.is_expected and not self.is_done

    @property
    def is_next(self) -> bool:
        upcoming = self.agenda.path.next
        return upcoming is not None and any(one.line == upcoming.line for one in self.entry.steps)


@dataclass(frozen=True, slots=True, kw_only=True)
class Group:
    assignments: Sequence[Assignment]
    title: str = ""  # of their lesson, if they are listed under it
    is_open: bool = True

    @property
    def expected(self) -> int:
        return sum(one.is_expected for one in self.assignments)

    @property
    def done(self) -> int:
        return sum(one.is_expected and one.is_done for one in self.assignments)

    @property
    def overdue(self) -> int:
        return sum(one.is_overdue for one in self.assignments)


@dataclass(frozen=True, slots=True, kw_only=True)
class WeekOfWork(Group):
    week: TermWeek
    begun: Sequence[Assignment]  # long tasks that are due in a later week

    @property
    def has_work(self) -> bool:
        return bool(self.assignments or self.begun)


def group_work(assignments: Sequence[Assignment]) -> list[Group]:
    """Graded work comes first. A lesson's pages and quizzes stand where its first one does."""
    graded = [work for work in assignments if work.entry.schedule]
    lessons: dict[str, list[Assignment]] = {}
    groups: list[tuple[str, list[Assignment]]] = [("", graded)]
    for work in (work for work in assignments if not work.entry.schedule):
        entry = work.entry
        if entry.lesson_title and entry.kind != "lesson":
            if entry.listed_in not in lessons:
                lessons[entry.listed_in] = []
                groups.append((f"{entry.listed_in} {entry.lesson_title}", lessons[entry.listed_in]))
                groups.append(("", []))
            lessons[entry.listed_in].append(work)
        else:
            groups[-1][1].append(work)
    is_short = len(assignments) <= UNFOLDED_MAX
    return [Group(assignments=own, title=title, is_open=is_short) for title, own in groups if own]


def list_graded_next(agendas: Iterable[Agenda]) -> list[Assignment]:
    """The nearest graded deadlines that the student can still meet, and always the next exam."""
    waiting = [
        work
        for agenda in agendas
        for work in agenda.assignments
        if work.entry.schedule and work.deadline and not agenda.school_class.archived
        if work.is_running or work.status in (Status.OPEN, Status.OVERDUE)
    ]
    waiting.sort(key=lambda work: (not work.is_running, work.is_overdue, work.deadline))
    exams = (work for work in waiting if work.entry.schedule and work.entry.schedule.quiz.is_exam)
    exam = next(exams, None)
    return [work for n, work in enumerate(waiting) if n < GRADED_NEXT_MAX or work is exam]


@compile_once
def _list_schedules(school_class: SchoolClass) -> QuerySet[QuizSchedule]:
    graded = QuizSchedule.objects.filter(school_class=school_class, ungraded_at=None)
    return graded.select_related("quiz")


@dataclass(frozen=True, kw_only=True, eq=False)
class Agenda:
    path: Path
    school_class: SchoolClass
    term: Term | None

    @cached_property
    def has_weeks(self) -> bool:
        return self.term is not None and has_weekly_work(self.term)

    @property
    def is_followed(self) -> bool:
        return self.path.plan is not None and self.school_class.pk in self.path.plan.classes

    @cached_property
    def is_over(self) -> bool:
        """Nothing is overdue in a class that is archived or has finished."""
        school_class, now = self.school_class, self.path.now
        return school_class.archived or plan_route.is_finished(school_class, self.term, now)

    @cached_property
    def entries(self) -> list[Entry]:
        """A class without a plan has only its quizzes."""
        if self.term:
            return list(self.term.entries)
        schedules = _list_schedules(self.school_class)
        for schedule in schedules:
            schedule.school_class = self.school_class
        rules = policy.of_quizzes(schedules, require_user(self.path.user).pk) if schedules else {}
        return [
            Entry(
                item=Item(kind=one.quiz.line.kind, name=one.quiz.line.name),
                title=str(one.quiz),
                url=reverse("quizzes:quiz", args=[one.quiz.name]),
                lesson="",
                steps=(),
                minutes=0,
                is_missing=False,
                schedule=one,
                has_own_dates=True,
                sections={},
                **terms.read_dates(rules[one.pk]),
            )
            for one in schedules
        ]

    @cached_property
    def assignments(self) -> list[Assignment]:
        """In the order of the plan, or else by deadline."""
        weeks = self.term.weeks if self.term and self.has_weeks else ()
        week_of = {entry.key: week for week in weeks for entry in week.entries}
        found = [Assignment(agenda=self, entry=e, week=week_of.get(e.key)) for e in self.entries]
        return found if weeks else self.sort(found)

    def sort(self, assignments: Iterable[Assignment]) -> list[Assignment]:
        def order(one: Assignment) -> tuple[bool, datetime]:
            at = one.deadline or one.entry.opens_at
            return at is None, at or self.path.now

        return sorted(assignments, key=order)

    @cached_property
    def weeks(self) -> list[WeekOfWork]:
        long = {
            a.entry.key: a for a in self.assignments if a.entry.week_count > 1 and a.is_expected
        }
        return [
            WeekOfWork(
                week=week,
                assignments=[a for a in self.assignments if a.week is week],
                begun=[long[entry.key] for entry in week.begun if entry.key in long],
            )
            for week in (self.term.weeks if self.term and self.has_weeks else ())
        ]

    @cached_property
    def week(self) -> TermWeek | None:
        """The present one."""
        return self.term.find_week(self.path.now) if self.term and self.has_weeks else None

    @property
    def begun(self) -> Sequence[Assignment]:
        """The long tasks to work on this week, which are due later."""
        return next((work.begun for work in self.weeks if work.week is self.week), ())

    @cached_property
    def overdue(self) -> list[Assignment]:
        """A missed quiz is listed for a week, because the student can do nothing about it."""
        since = self.path.now - WEEK
        late = (one for one in self.assignments if one.is_overdue)
        return self.sort(a for a in late if a.is_running or (a.entry.closes_at or since) >= since)

    @cached_property
    def this_week(self) -> list[Assignment]:
        """The present week's work, whatever else is due in it, and open quizzes without a date.
        Outside the weeks of a plan, it means the next seven days.
        """
        now, week = self.path.now, self.week
        until = week.ends_at if week else now + WEEK

        def belongs(one: Assignment) -> bool:
            if one.is_running or (week and one.week is week):
                return True
            if one.deadline is None:
                return bool(one.entry.schedule) and not (one.opens_later or one.is_done)
            return now <= one.deadline < until

        return [one for one in self.assignments if belongs(one) and not one.is_overdue]

    @cached_property
    def coming_weeks(self) -> list[WeekOfWork]:
        """The next week with work in it, after any holidays or empty weeks."""
        later = [one for one in self.weeks if one.week.starts_at > self.path.now]
        count = next((n for n, one in enumerate(later, 1) if one.has_work), 0)
        return later[:count]

    @cached_property
    def coming_dates(self) -> list[Assignment]:
        """Graded work and other dates of their own that the lists before do not have."""
        listed = [*self.this_week, *(a for one in self.coming_weeks for a in one.assignments)]
        keys, now = {one.entry.key for one in listed}, self.path.now
        return self.sort(
            one
            for one in self.assignments
            if not (one.entry.key in keys or one.is_due_with_week)
            and (one.deadline or one.entry.opens_at or now) > now
            and not one.is_done
        )

    @property
    def is_current(self) -> bool:
        """Whether the home page has anything to say about the class."""
        if self.is_over:  # a quiz may still be open
            return any(not one.is_done for one in self.this_week)
        coming = self.coming_weeks or self.coming_dates
        return bool(self.week or self.overdue or self.this_week or coming)


def list_agendas(path: Path) -> list[Agenda]:
    """Of the classes that are not archived and in which the user is a student."""
    if not is_somebody(path.user):
        return []
    by_class = {term.school_class.pk: term for term in path.terms}
    return [
        Agenda(path=path, school_class=one.school_class, term=by_class.get(one.school_class_id))
        for one in _list_enrolments(path.user.pk)
    ]


@compile_once
def _list_enrolments(user: int) -> QuerySet[Any]:
    own = Membership.objects.agreed().filter(user=user, role=Role.STUDENT)
    own = own.filter(school_class__archived_at=None).select_related("school_class")
    return own.order_by("school_class")


def find_agenda(path: Path, school_class: SchoolClass) -> Agenda | None:
    """Also of an archived class. None unless the user is one of its students."""
    enrolments = school_class.memberships.agreed().filter(user=path.user.pk, role=Role.STUDENT)
    own = enrolments.first()
    if own is None:
        return None
    term = next((one for one in path.terms if one.school_class == school_class), None)
    if school_class.archived and (whole := terms.load_term(school_class)):
        term = plan_route.mask_held_back(terms.personalise(whole, [own])[own.user_id], path.shapes)
    return Agenda(path=path, school_class=school_class, term=term)

"""Each student against the weeks of the plan, in a fixed number of queries.

A `Standing` is all that the staff learn: which items are done, and the day on which the latest of
them was finished. Part of a page, a failed try and work outside the plan change nothing in it.
"""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from typing import Literal

from academy.class_progress import sharing
from academy.classes import names
from academy.classes.models import Membership, SchoolClass
from academy.gradebook.section_filter import SectionFilter
from academy.gradebook.standings import ClassStandings, Outcome
from academy.learning.completion import ALWAYS, Completion, Goal
from academy.planning import terms
from academy.planning.catalogue import Course, load_course
from academy.planning.terms import Entry, Term, TermWeek
from academy.quizzes.schedules import policy
from lessons.course.outlines import Shape

State = Literal["done", "overdue", "open", "optional", "excused", "unmarked"]
STATES: dict[Outcome, State] = {
    Outcome.OPEN: "open",
    Outcome.OVERDUE: "overdue",
    Outcome.MISSED: "overdue",
    Outcome.UNMARKED: "unmarked",
    Outcome.DONE: "done",
    Outcome.EXCUSED: "excused",
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Tally:
    """A student's week. The counts leave out what is optional or excused."""

    week: TermWeek
    entries: Sequence[Entry]
    states: Sequence[State]  # of `entries`
    done: int
    overdue: int
    total: int

    @property
    def rows(self) -> Iterator[tuple[Entry, State]]:
        return zip(self.entries, self.states, strict=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Standing:
    enrolment: Membership
    is_shared: bool = False  # if not, the other fields are empty
    tallies: Sequence[Tally] = ()  # one for each of `ClassProgress.weeks`
    overdue: int = 0
    last_active: date | None = None  # in the class's time zone

    def list_overdue(self) -> list[Entry]:
        return [entry for one in self.tallies for entry, state in one.rows if state == "overdue"]


@dataclass(frozen=True, slots=True, kw_only=True)
class ClassProgress:
    term: Term
    at: datetime
    weeks: Sequence[TermWeek]  # without empty holidays
    standings: Sequence[Standing]  # by last name

    @property
    def today(self) -> date:
        return self.at.astimezone(self.term.school_class.zone).date()

    @property
    def this_week(self) -> TermWeek | None:
        return self.term.find_week(self.at)

    @property
    def behind(self) -> list[Standing]:
        return [one for one in self.standings if one.overdue]

    @property
    def uninformed(self) -> list[Standing]:
        return [one for one in self.standings if not one.is_shared]

    def sort(self, order: str) -> list[Standing]:
        """By `name`, by who was `active` least recently, or else by who is furthest behind."""
        if order == "name":
            return list(self.standings)
        return sorted(
            self.standings,
            key=lambda one: (
                not one.is_shared,
                0 if order == "active" else -one.overdue,
                one.last_active or date.min,
            ),
        )


def load_section(school_class: SchoolClass, section: SectionFilter) -> ClassProgress | None:
    students = sharing.list_students(school_class).select_related("user", "section")
    ids = section.ids
    return load(school_class, [one for one in students if ids is None or one.section_id in ids])


def load(school_class: SchoolClass, students: Collection[Membership]) -> ClassProgress | None:
    """None if the class has no plan or does not show progress."""
    if not sharing.is_shown(school_class):
        return None
    course = load_course()
    term = terms.load_term(school_class, course)
    if term is None:
        return None
    shared = [one for one in students if sharing.is_shared(school_class, one)]
    own_terms = terms.personalise(term, shared)
    weeks = [week for week in term.weeks if week.entries or not week.is_holiday]
    assessor = Assessor(school_class, course, weeks, own_terms.keys())
    standings = [
        assessor.assess(one, own_terms[one.user_id])
        if one.user_id in own_terms
        else Standing(enrolment=one)
        for one in names.by_last_name(students)
    ]
    return ClassProgress(term=term, at=assessor.at, weeks=weeks, standings=standings)


@dataclass(frozen=True, slots=True, kw_only=True)
class Demand:
    """A week's goals for all students who have the same dates. The lists follow `entries`."""

    week: TermWeek
    entries: list[Entry]
    goals: list[Goal | None]  # None for graded work, which the gradebook's standings decide
    undone: list[State]  # the state of an ungraded entry that is not done


class Assessor:
    """Holds what all the students of one page have done."""

    def __init__(
        self,
        school_class: SchoolClass,
        course: Course,
        weeks: Sequence[TermWeek],
        users: Collection[int],
    ) -> None:
        self.zone = school_class.zone
        self.shapes: Mapping[str, Shape] = {lesson.number: lesson.shape for lesson in course}
        self.week_ids = {week.pk for week in weeks}
        self.completion = Completion(list(users))
        self.demands: dict[int, list[Demand]] = {}  # by the identity of a term, which many share
        self.at = policy.now()
        self.graded = ClassStandings(school_class.pk, users, self.at)

    def assess(self, enrolment: Membership, term: Term) -> Standing:
        """`term` has the student's own dates."""
        if id(term) not in self.demands:
            weeks = [week for week in term.weeks if week.pk in self.week_ids]
            self.demands[id(term)] = [self.read_week(week) for week in weeks]
        user, tallies, last = enrolment.user_id, [], ALWAYS
        for demand in self.demands[id(term)]:
            tally, finished_at = self.count_week(user, demand)
            tallies.append(tally)
            last = max(last, finished_at)
        return Standing(
            enrolment=enrolment,
            is_shared=True,
            tallies=tallies,
            overdue=sum(one.overdue for one in tallies),
            last_active=None if last == ALWAYS else last.astimezone(self.zone).date(),
        )

    def read_week(self, week: TermWeek) -> Demand:
        entries = [entry for entry in week.entries if entry.steps or entry.schedule]
        return Demand(
            week=week,
            entries=entries,
            goals=[self.find_goal(entry) for entry in entries],
            undone=[self.describe_undone(entry) for entry in entries],
        )

    def find_goal(self, entry: Entry) -> Goal | None:
        """Only a whole lesson has several steps, and they are all pages."""
        if entry.schedule:
            return None
        goals = [self.completion.find_goal(step, self.shapes) for step in entry.steps]
        return Goal(goals[0].times, [part for goal in goals for part in goal.parts])

    def describe_undone(self, entry: Entry) -> State:
        if entry.is_excused:
            return "excused"
        if entry.status == "optional":
            return "optional"
        deadline = entry.due_at or entry.closes_at
        return "overdue" if deadline and deadline < self.at else "open"

    def count_week(self, user: int, demand: Demand) -> tuple[Tally, datetime]:
        """Also returns when the student last finished one of its entries."""
        states: list[State] = []
        counted, last = [], ALWAYS
        for entry, goal, undone in zip(demand.entries, demand.goals, demand.undone, strict=True):
            if entry.schedule:
                standing = self.graded.summarise(entry.schedule, user)
                state, at = STATES[standing.outcome], standing.worked_at
            else:
                at = goal.reached_at(user) if goal else None
                state = "done" if at else undone
            states.append(state)
            if state != "excused" and undone not in ("optional", "excused"):
                counted.append(state)
            if at and at > last:
                last = at
        tally = Tally(
            week=demand.week,
            entries=demand.entries,
            states=states,
            done=counted.count("done"),
            overdue=counted.count("overdue"),
            total=len(counted),
        )
        return tally, last

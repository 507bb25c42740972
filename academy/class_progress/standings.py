"""Each student against the weeks of the plan, in a fixed number of queries.

A `Standing` is all that the staff learn: which items are done, and the day on which the latest of
them was finished. Part of a page, a failed try and work outside the plan change nothing in it.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import date, datetime
from functools import cached_property
from math import inf

from academy.class_progress import sharing
from academy.classes import names
from academy.classes.models import Membership, SchoolClass
from academy.gradebook.section_filter import SectionFilter
from academy.gradebook.standings import ClassStandings, Status
from academy.learning.completion import ALWAYS, NOBODY, Completion, Goal, Seconds, to_datetime
from academy.planning import terms
from academy.planning.catalogue import Course, load_course
from academy.planning.terms import Entry, Term, TermWeek
from academy.quizzes.models.schedules import QuizSchedule
from academy.quizzes.schedules import policy
from lessons.course.outlines import Shape

LATE = (Status.OVERDUE, Status.MISSED)


@dataclass(frozen=True, slots=True, kw_only=True)
class Tally:
    """A student's week. The counts leave out optional and excused work, and late starts."""

    week: TermWeek
    entries: Sequence[Entry]
    states: Sequence[Status]  # of `entries`
    done: int
    overdue: int
    total: int

    @property
    def rows(self) -> Iterator[tuple[Entry, Status]]:
        return zip(self.entries, self.states, strict=True)


@dataclass(frozen=True, slots=True, kw_only=True)
class Demand:
    """The plan of all students who have the same dates. The lists follow its weeks' entries."""

    weeks: list[tuple[TermWeek, list[Entry]]]
    reached: list[Seconds]  # by nobody for graded work, which the gradebook's standings decide
    undone: list[Status]  # the state of an ungraded entry that is not done
    graded: list[tuple[int, QuizSchedule]]  # with their positions

    def count_weeks(self, states: Sequence[Status]) -> Iterator[Tally]:
        end = 0
        for week, entries in self.weeks:
            start, end = end, end + len(entries)
            counted = [
                state
                for state, undone in zip(states[start:end], self.undone[start:end], strict=True)
                if state not in ("excused", "joined-late", "away")
                and undone not in ("optional", "excused")
            ]
            yield Tally(
                week=week,
                entries=entries,
                states=states[start:end],
                done=counted.count(Status.DONE),
                overdue=sum(state in LATE for state in counted),
                total=len(counted),
            )


@dataclass(frozen=True, kw_only=True)
class Standing:
    enrolment: Membership
    demand: Demand | None = None  # None unless it is shared, and then the other fields are empty
    states: Sequence[Status] = ()
    missed: int = 0  # homework and exams that are past due without a result
    overdue: int = 0  # pages and other work without a grade
    last_active: date | None = None  # in the class's time zone

    @property
    def is_shared(self) -> bool:
        return self.demand is not None

    @cached_property
    def tallies(self) -> list[Tally]:
        """One for each of `ClassProgress.weeks`. Only the students on a page need them."""
        return list(self.demand.count_weeks(self.states)) if self.demand else []

    def list_late(self) -> list[Entry]:
        """Homework and exams first."""
        late = [entry for one in self.tallies for entry, state in one.rows if state in LATE]
        return sorted(late, key=lambda entry: entry.schedule is None)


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
        return [one for one in self.standings if one.missed or one.overdue]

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
                (0, 0) if order == "active" else (-one.missed, -one.overdue),
                one.last_active or date.min,
            ),
        )


def load_section(school_class: SchoolClass, section: SectionFilter) -> ClassProgress | None:
    students = sharing.list_students(school_class).select_related("user", "section")
    ids = section.ids
    return load(school_class, [one for one in students if ids is None or one.section_id in ids])


def load(school_class: SchoolClass, students: Collection[Membership]) -> ClassProgress | None:
    """None if the class has no plan or does not show progress."""
    if not (sharing.is_shown(school_class) and hasattr(school_class, "plan")):
        return None
    course = load_course()
    term = terms.load_shared_term(school_class.plan, course)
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
        self.reached: dict[str, Seconds] = {}  # by the key of an entry
        self.demands: dict[int, Demand] = {}  # by the identity of a term, which many share
        self.at = policy.now()
        self.graded = ClassStandings(school_class.pk, users, self.at)

    def assess(self, enrolment: Membership, term: Term) -> Standing:
        """`term` has the student's own dates."""
        if id(term) not in self.demands:
            self.demands[id(term)] = self.read_demand(term)
        user, demand = enrolment.user_id, self.demands[id(term)]
        times = [reached.get(user) for reached in demand.reached]
        states: list[Status] = [
            undone if at is None else Status.DONE
            for at, undone in zip(times, demand.undone, strict=True)
        ]
        last = to_datetime(max(filter(None, times), default=-inf))
        for position, schedule in demand.graded:
            summary = self.graded.summarise(schedule, user)
            states[position] = summary.status
            last = max(last, summary.worked_at or last)
        missed = sum(states[position] in LATE for position, _ in demand.graded)
        return Standing(
            enrolment=enrolment,
            demand=demand,
            states=states,
            missed=missed,
            overdue=sum(state in LATE for state in states) - missed,
            last_active=None if last == ALWAYS else last.astimezone(self.zone).date(),
        )

    def read_demand(self, term: Term) -> Demand:
        weeks = [
            (week, [entry for entry in week.entries if entry.steps or entry.schedule])
            for week in term.weeks
            if week.pk in self.week_ids
        ]
        entries = [entry for _, listed in weeks for entry in listed]
        return Demand(
            weeks=weeks,
            reached=[NOBODY if entry.schedule else self.map_reached(entry) for entry in entries],
            undone=[self.describe_undone(entry) for entry in entries],
            graded=[(at, entry.schedule) for at, entry in enumerate(entries) if entry.schedule],
        )

    def map_reached(self, entry: Entry) -> Seconds:
        """Only a whole lesson has several steps, and they are all pages."""
        if entry.key not in self.reached:
            goals = [self.completion.find_goal(step, self.shapes) for step in entry.steps]
            goal = Goal(goals[0].times, [part for goal in goals for part in goal.parts])
            self.reached[entry.key] = goal.map_reached(self.completion.users)
        return self.reached[entry.key]

    def describe_undone(self, entry: Entry) -> Status:
        if entry.is_excused:
            return Status.EXCUSED
        if entry.status == "optional":
            return Status.OPTIONAL
        deadline = entry.due_at or entry.closes_at
        return Status.OVERDUE if deadline and deadline < self.at else Status.OPEN

"""The state of every cell: marked, missing, exempt or undecided, or still empty.

The log says what is marked or exempt. The other two states follow from the dates and the attempts,
and are never stored. An undecided cell waits for a person. It has no number, so it reaches no
total, student, file or LMS, and it makes the final grade an Incomplete.

A number from before these states existed stays (`KeptGrades`). Its cell gets only the cause, so
that the instructor is asked about it. So does a grade that was earned while a further attempt waits
for its mark, except in the final grade.
"""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from enum import StrEnum, auto

from django.db.models import Exists, Max, OuterRef
from django.utils.functional import cached_property

from academy.classes.models import SchoolClass
from academy.gradebook import cell_values, missing_work, paper_marks, standings
from academy.gradebook.cell_values import BY_HAND, EMPTY, MISSING, UNDECIDED, Cell
from academy.gradebook.models import Column, KeptGrades
from academy.gradebook.standings import ClassStandings, Status
from academy.quizzes.models import Mode, QuizSchedule, State
from academy.quizzes.schedules import policy

type Place = tuple[int, int]  # user, column


class Cause(StrEnum):
    """Why a cell is undecided. Where several apply, the first one is asked about."""

    EXEMPTION_ASKED = auto()  # by an assistant
    HIDDEN_WORK = auto()  # a mark by hand or an exemption is older than the work
    UNMARKED = auto()
    UNMARKED_RETRY = auto()  # beside the mark of an earlier attempt
    OUTDATED_PAPER = auto()  # its total is from before a correction
    JOINED_LATE = auto()
    AWAY = auto()  # between leaving and returning
    UNMARKED_PAPER = auto()
    NO_MARK = auto()  # in a column by hand
    IN_PROGRESS = auto()  # at finalising
    NOT_CLOSED = auto()  # at finalising
    RETRY_IN_PROGRESS = auto()  # at finalising, in a cell that has a grade or an exemption


RETRIES = (Cause.UNMARKED_RETRY, Cause.RETRY_IN_PROGRESS)
type Finding = tuple[Place, Cause, datetime | None]  # with the time since which it has been so


class CellStates:
    """Derives the states of some logged cells, in a number of queries that does not depend on the
    number of students. `user_id` and `column_id` are those to which `logged` is limited.
    """

    def __init__(
        self,
        school_class: SchoolClass,
        logged: Mapping[Place, Cell],
        *,
        user_id: int | None = None,
        column_id: int | None = None,
        is_finalising: bool = False,
    ) -> None:
        self.school_class, self.logged, self.user_id = school_class, logged, user_id
        rows = Column.with_final.filter(school_class=school_class, removed_at=None)
        columns = list(rows.select_related("schedule", "category", "school_class__kept_grades"))
        is_final = any(column.is_final and not column.hidden_from_students for column in columns)
        self.is_finalising, self.keeps_earned = is_finalising or is_final, not is_finalising
        self.columns = [
            column for column in columns if not column.is_final and column_id in (None, column.pk)
        ]
        self.kept: KeptGrades | None = (
            getattr(columns[0].school_class, "kept_grades", None) if columns else None
        )
        self.is_settled = bool(
            self.kept and self.kept.is_settled and (is_final or school_class.archived)
        )
        self.stays = missing_work.load_stays(school_class, user_id)
        self.present = [user for user, stay in self.stays.items() if not stay.left_at]
        self.closings = {
            place: closed_at
            for place, closed_at in missing_work.find_closings(
                school_class, self.stays, column_id
            ).items()
            if logged.get(place, EMPTY).is_empty
        }
        self.counts_missing = bool(self.closings) and missing_work.is_counted(school_class)

    def derive_cells(self) -> dict[Place, Cell]:
        cells = {**self.logged, **(self.zeros if self.counts_missing else {})}
        for place, cause, since in self.find_causes():
            cell = cells.get(place, EMPTY)
            if cell.cause:
                continue
            is_earned = self.keeps_earned and cause in RETRIES
            if self.is_settled or is_earned or (not cell.is_empty and self.is_kept(since)):
                cells[place] = replace(cell, cause=cause)
            elif self.stays[place[0]].left_at:  # nobody is asked about them
                cells[place] = EMPTY
            else:
                cells[place] = replace(cell, points=None, state=UNDECIDED, cause=cause)
        return cells

    def is_kept(self, since: datetime | None) -> bool:
        return bool(self.kept and since and self.kept.covers(since))

    @cached_property
    def zeros(self) -> dict[Place, Cell]:
        """The zeros for work that closed without an attempt, even if the class leaves it out."""
        by_column = {
            column.pk: Cell(points=cell_values.ZERO, max=column.points, state=MISSING)
            for column in self.columns
        }
        return {place: by_column[place[1]] for place in self.closings if place[1] in by_column}

    @cached_property
    def open_attempts(self) -> list[tuple[Place, str, datetime]]:
        """The states of the attempts without a mark, each with its last submission."""
        columns = {schedule.quiz_id: column.pk for column, schedule in self.list_assessments()}
        attempts = self.school_class.attempts.filter(
            state__in=(State.IN_PROGRESS, State.SUBMITTED, State.NEEDS_REVIEW), quiz__in=columns
        )
        if self.user_id is not None:
            attempts = attempts.filter(user=self.user_id)
        rows = attempts.values_list("user", "quiz", "state").annotate(Max("submitted_at"))
        return [
            ((user, columns[quiz]), state, at)
            for user, quiz, state, at in rows.order_by("-state")  # a review follows a submission
        ]

    @cached_property
    def unmarked(self) -> dict[Place, tuple[datetime, bool]]:
        """When an attempt without a mark was last submitted, and whether it waits for a person."""
        return {
            place: (at, state == State.NEEDS_REVIEW)
            for place, state, at in self.open_attempts
            if state != State.IN_PROGRESS
        }

    @cached_property
    def standings(self) -> ClassStandings:
        return ClassStandings(self.school_class.pk, self.present, policy.now())

    def list_assessments(self, mode: str = "") -> list[tuple[Column, QuizSchedule]]:
        return [
            (column, schedule)
            for column in self.columns
            if (schedule := column.schedule) and not schedule.ungraded_at
            if mode in ("", schedule.mode)
        ]

    def list_empty(self, column: Column) -> list[int]:
        return [user for user in self.present if self.logged.get((user, column.pk), EMPTY).is_empty]

    def find_causes(self) -> Iterator[Finding]:
        """Yields the causes in the order of `Cause`."""
        yield from self.find_asked_exemptions()
        yield from self.find_hidden_work()
        yield from self.find_unmarked_attempts()
        yield from self.find_outdated_papers()
        papers = set(self.find_unmarked_papers())
        for place, cause, arrival in self.find_absences():
            if not (place in papers and self.is_kept(arrival)):  # that zero was never shown
                yield place, cause, arrival
        yield from ((place, Cause.UNMARKED_PAPER, None) for place in papers)
        yield from self.find_empty_cells([column for column in self.columns if column.counts])
        if self.is_finalising:
            yield from self.find_running_retries()

    def find_asked_exemptions(self) -> Iterator[Finding]:
        papers = {column.pk: schedule for column, schedule in self.list_assessments(Mode.PAPER)}
        for place, at in standings.find_asked_exemptions(papers, self.standings).items():
            yield place, Cause.EXEMPTION_ASKED, at

    def find_hidden_work(self) -> Iterator[Finding]:
        schedules = {column.pk: schedule for column, schedule in self.list_assessments()}
        for (user, column), cell in self.logged.items():
            if cell.state in BY_HAND and column in schedules and self.is_present(user):
                summary = self.standings.summarise(schedules[column], user)
                if summary.hides_finished_work:
                    yield (user, column), Cause.HIDDEN_WORK, summary.finished_at

    def find_unmarked_attempts(self) -> Iterator[Finding]:
        """An attempt that a grader is about to mark matters only for the final grade."""
        for place, (at, needs_review) in self.unmarked.items():
            cell = self.logged.get(place, EMPTY)
            is_zero = cell.points is not None and cell.is_logged_zero
            is_decided = cell.state in BY_HAND or (is_zero and cell.logged_at >= at)
            if (
                (needs_review or self.is_finalising)
                and self.is_present(place[0])
                and not is_decided
            ):
                is_first = is_zero or cell.points is None
                yield place, Cause.UNMARKED if is_first else Cause.UNMARKED_RETRY, at

    def find_outdated_papers(self) -> Iterator[Finding]:
        for column, schedule in self.list_assessments(Mode.PAPER):
            for user in paper_marks.list_outdated(schedule, self.present):
                cell = self.logged.get((user, column.pk), EMPTY)
                if cell.points is not None and cell.state not in BY_HAND:
                    yield (user, column.pk), Cause.OUTDATED_PAPER, cell.logged_at

    def find_absences(self) -> Iterator[Finding]:
        for place, closed_at in self.closings.items() if self.counts_missing else ():
            stay = self.stays[place[0]]
            if arrival := stay.find_arrival(closed_at):
                yield place, Cause.JOINED_LATE if arrival == stay.joined_at else Cause.AWAY, arrival

    def find_unmarked_papers(self) -> Iterator[Place]:
        """Nobody marks the papers of an archived class, so those are missing."""
        if self.school_class.archived:
            return
        for column, schedule in self.list_assessments(Mode.PAPER):
            for user in self.list_empty(column):
                if self.standings.summarise(schedule, user).status is Status.UNMARKED:
                    yield user, column.pk

    def find_empty_cells(self, columns: Sequence[Column]) -> Iterator[Finding]:
        by_hand = [column for column in columns if not column.schedule and self.list_empty(column)]
        if by_hand and not self.is_finalising:
            by_hand = cell_values.select_mostly_marked(self.school_class, by_hand)
        for column in by_hand:
            for user in self.list_empty(column):
                yield (user, column.pk), Cause.NO_MARK, None
        running = {place for place, state, _ in self.open_attempts if state == State.IN_PROGRESS}
        for column, _ in self.list_assessments() if self.is_finalising else ():
            for user in self.list_empty(column) if column.counts else ():
                if (place := (user, column.pk)) not in self.closings:
                    yield place, Cause.IN_PROGRESS if place in running else Cause.NOT_CLOSED, None

    def find_running_retries(self) -> Iterator[Finding]:
        """A decision made during the attempt settles the cell. An attempt that began after the
        final grade was released takes no grade away, and is noticed when it changes the total.
        """
        assessments = self.list_assessments()
        columns = {schedule.quiz_id: column.pk for column, schedule in assessments if column.counts}
        finals = self.school_class.gradebook_events.filter(
            column__is_final=True,
            column__hidden_from_students=False,
            user=OuterRef("user"),
            created_at__lt=OuterRef("started_at"),
        )
        running = self.school_class.attempts.filter(
            ~Exists(finals), state=State.IN_PROGRESS, quiz__in=columns
        )
        for user, quiz, started_at in running.values_list("user", "quiz", "started_at"):
            cell = self.logged.get((user, columns[quiz]), EMPTY)
            is_by_staff = cell.state in BY_HAND or cell.is_logged_zero
            is_decided = is_by_staff and cell.logged_at >= started_at
            if self.is_present(user) and not (cell.is_empty or is_decided):
                yield (user, columns[quiz]), Cause.RETRY_IN_PROGRESS, None

    def is_present(self, user: int) -> bool:
        return user in self.stays and not self.stays[user].left_at

"""Computes the value of a gradebook cell, and writes every change of it to the log.

A cell is a student and a column. Its log is written under the student's enrolment, so whoever comes
second sees what the first has written; what attempts are worth is computed anew each time, so the
same marks post the same number once, in whatever order they came. A decision by hand (set, exempt)
stands until it is lifted; grades that come meanwhile are logged under it and count from then on.
"""

import uuid
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from decimal import ROUND_HALF_EVEN, Decimal
from typing import Any

from django.db import transaction
from django.db.models import Count, Q, QuerySet

from academy.accounts.models import User
from academy.classes import members
from academy.classes.models import Membership, Role, SchoolClass
from academy.gradebook import categories, paper_marks, results, signals
from academy.gradebook.models import COLUMNS_MAX, Column, GradebookEvent
from academy.gradebook.numbers import EXTRA_CREDIT_FACTOR
from academy.quizzes.attempts import deadlines
from academy.quizzes.marking import marks
from academy.quizzes.models import Attempt, Mode, QuizSchedule
from academy.quizzes.models import State as AttemptState
from academy.quizzes.models.schedules import Aggregate
from academy.quizzes.schedules import policy
from academy.quizzes.schedules.curves import Curve
from academy.quizzes.schedules.policy import Policy
from academy.site.refusals import Refused
from labs.ids import ClassId

State = GradebookEvent.State
BY_HAND = results.BY_HAND
MISSING, UNDECIDED = results.MISSING, "undecided"  # the states that `cell_states` derives
ZERO = Decimal(0)
STORED_PRECISION = Decimal("0.00000001")
POSTED_AT_ONCE = 500  # students, whose marks are in memory together


@dataclass(frozen=True, slots=True, kw_only=True)
class Cell:
    """The current value of a cell. `points` is None if it is empty, exempt or undecided."""

    points: Decimal | None = None
    max: Decimal = Decimal(0)
    state: str = ""
    event: Any = None  # a GradebookEvent, or the `grid.FIELDS` of one
    cause: str = ""  # the `cell_states.Cause` for which an instructor is asked about it

    @property
    def is_undecided(self) -> bool:
        return self.state == UNDECIDED

    @property
    def is_logged_zero(self) -> bool:
        """Whether an instructor has counted it as missing. Needs an event of `grid.FIELDS`."""
        return bool(self.event and self.event.is_missing)

    @property
    def logged_at(self) -> datetime:
        at: datetime = self.event.created_at
        return at

    @property
    def exempt(self) -> bool:
        return self.state == State.EXEMPT

    @property
    def is_empty(self) -> bool:
        return self.points is None and not self.exempt

    @property
    def fraction(self) -> Decimal | None:
        return None if self.points is None or not self.max else self.points / self.max


EMPTY = Cell()


def add_schedule(schedule: QuizSchedule, title: str = "") -> Column:
    """Returns the column of a scheduled quiz, and creates it if there is none."""
    existing = Column.objects.filter(schedule=schedule).first()
    if existing is not None:
        return existing
    with transaction.atomic():
        school_class = members.lock(schedule.school_class_id)
        check_room(school_class)
        order = school_class.columns.count()
        kind = categories.classify_schedule(schedule)
        return Column.objects.create(
            school_class=school_class,
            schedule=schedule,
            title=(title or schedule.quiz.label)[:120],
            category=categories.choose_category(school_class, kind, schedule.quiz.title),
            order=order,
        )


def check_room(school_class: SchoolClass) -> None:
    if school_class.columns.filter(removed_at=None).count() >= COLUMNS_MAX:
        raise Refused(
            f"A gradebook has at most {COLUMNS_MAX} columns. Remove one that is not needed."
        )


def lock_enrolment(school_class_id: ClassId, user_id: int) -> Membership | None:
    """Locks the student's enrolment, which guards all their cells in the class."""
    return (
        Membership.with_dropped.graded()
        .select_for_update()
        .filter(school_class=school_class_id, user=user_id)
        .first()
    )


def handle_marked(
    sender: Any,
    attempts: Iterable[Attempt],
    actor: User | None = None,
    reason: str = "",
    **kwargs: Any,
) -> None:
    """Receives `academy.quizzes.signals.marked`."""
    post_grades(attempts, actor=actor, reason=reason)


def handle_enrolled(sender: Any, membership: Membership, **kwargs: Any) -> None:
    """Receives `academy.classes.signals.enrolled`."""
    repost_student(membership)


def handle_rules_changed(
    sender: Any,
    school_class: SchoolClass,
    user_ids: Collection[int],
    section_ids: Collection[int] | None,
    **kwargs: Any,
) -> None:
    """Receives `academy.classes.signals.rules_changed`. The students' attempts in progress get
    their new deadlines, and their late penalties are calculated again. A section matters only for
    the quizzes in which it has its own dates.
    """
    schedules = school_class.quiz_schedules.order_by("quiz_id")
    if section_ids is not None:
        schedules = schedules.filter(section_dates__section__in=section_ids).distinct()
    attempts = Attempt.objects.filter(school_class=school_class, user__in=user_ids).order_by()
    states = attempts.filter(quiz__in=schedules.values("quiz")).values_list("quiz", "user", "state")
    takers: dict[int, set[int]] = {}
    by_quiz = {schedule.quiz_id: schedule for schedule in schedules}
    for quiz, user, state in states.distinct():
        takers.setdefault(quiz, set()).add(user)
        if state == AttemptState.IN_PROGRESS:
            deadlines.redate(by_quiz[quiz], user)
    for quiz, users in sorted(takers.items()):
        if column := Column.objects.filter(schedule=by_quiz[quiz]).first():
            post_cells(column, users)


def append_events(events: Sequence[GradebookEvent]) -> int:
    """Append events to the log, and return how many. The caller holds their enrolments."""
    GradebookEvent.objects.bulk_create(events, batch_size=POSTED_AT_ONCE)
    signals.announce_events(events)
    return len(events)


def post_grades(attempts: Iterable[Attempt], **by: Any) -> None:
    """Updates the cells of attempts whose marks may have changed. Call it inside the transaction
    that changed them.

    `by`: actor and reason, where somebody's decision changed it.
    """
    users: dict[tuple[int, int], set[int]] = {}
    for attempt in attempts:
        if attempt.school_class_id is not None:
            users.setdefault((attempt.school_class_id, attempt.quiz_id), set()).add(attempt.user_id)
    for (school_class, quiz), user_ids in sorted(users.items()):
        column = Column.objects.filter(
            schedule__quiz=quiz, schedule__school_class=school_class
        ).first()
        if column is not None:
            post_cells(column, user_ids, **by)


@transaction.atomic
def post_cells(column: Column, users: Collection[int], **by: Any) -> int:
    """Logs a new grade for each of these students whose cell is out of date, and returns how many
    changed.

    The column, its rules and the marks are read once the enrolments are held: whoever changes one
    of them posts the cells afterwards. The number of statements does not grow with the number of
    students.
    """
    enrolments = Membership.with_dropped.graded().filter(
        school_class=column.school_class_id, user__in=users
    )
    user_ids = list(enrolments.select_for_update().order_by("pk").values_list("user_id", flat=True))
    column = Column.objects.select_related("schedule").get(pk=column.pk)
    if column.schedule is None or not user_ids:
        return 0
    grades = GradebookEvent.objects.filter(
        column=column, user__in=user_ids, state=State.GRADED
    ).order_by("user", "-pk")
    newest = {event.user_id: event for event in grades.distinct("user")}
    events = [
        GradebookEvent(
            school_class_id=column.school_class_id,
            user_id=user,
            column=column,
            points=points,
            max=column.points,
            state=State.GRADED,
            why=why,
            **by,
        )
        for user, (points, why) in compute_grades(column, column.schedule, user_ids).items()
        if not is_up_to_date(newest.get(user), points, column.points, why)
    ]
    return append_events(events)


def is_up_to_date(
    newest: GradebookEvent | None, points: Decimal | None, points_max: Decimal, why: dict[str, Any]
) -> bool:
    """Checks whether a cell's newest grade can stay. A zero for missing work stays until there is
    work.
    """
    if points is None and (newest is None or "missing" in newest.why):
        return True
    logged = newest and (newest.points, newest.max, newest.why)
    return logged == (points, points_max, why)


def compute_grades(
    column: Column, schedule: QuizSchedule, users: Collection[int]
) -> dict[int, tuple[Decimal | None, dict[str, Any]]]:
    """Returns each student's grade and its explanation, as plain data."""
    if schedule.mode == Mode.PAPER:
        papers = paper_marks.load_scores(schedule)
        return {
            user: paper_marks.compute_grade(column, schedule, papers.get(user)) for user in users
        }
    attempts = list(select_attempts(schedule, users))
    rules = policy.of_students(schedule, users)
    scores = marks.load_scores(results.select_candidates(attempts))
    by_user: dict[int, list[Attempt]] = {user: [] for user in users}
    for attempt in attempts:
        by_user[attempt.user_id].append(attempt)
    return {
        user: compute_grade(column, rules(user), rows, scores) for user, rows in by_user.items()
    }


def select_attempts(schedule: QuizSchedule, users: Collection[int]) -> QuerySet[Attempt]:
    return Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id, user__in=users
    ).order_by("user", "number")


def compute_grade(
    column: Column,
    rules: Policy,
    attempts: Sequence[Attempt],
    scores: Mapping[uuid.UUID, marks.Score],
) -> tuple[Decimal | None, dict[str, Any]]:
    """Computes a student's points in a column from their attempts, which are in order, and explains
    them. The points are None if no attempt is marked yet.
    """
    counted_attempts = list(results.select_counted_attempts(attempts, scores))
    lines = [
        explain_attempt(
            attempt,
            scores[attempt.pk],
            rules.credit(attempt),
            rules.curve,
        )
        for attempt in counted_attempts
        if attempt.counts_as_of
    ]
    why: dict[str, Any] = {"aggregate": rules.aggregate, "attempts": lines}
    for attempt in attempts:
        if attempt.state == AttemptState.VOIDED:
            why.setdefault("reopened" if attempt in counted_attempts else "voided", []).append(
                attempt.number
            )
    if not lines:
        return None, why
    if rules.curve:
        why["curve"] = str(rules.curve)
    # Homework keeps what its attempts gave before an upgrade as the best result so far.
    copies = {str(attempt.pk) for attempt in attempts if attempt.is_copy}
    shares = [Decimal(line["counts"]) for line in lines if line["id"] in copies]
    if begun := [Decimal(line["counts"]) for line in lines if line["id"] not in copies]:
        shares.append(aggregate_scores(rules.aggregate, begun))
    fraction = max(shares)
    return (fraction * column.points).quantize(STORED_PRECISION, ROUND_HALF_EVEN), why


def explain_attempt(
    attempt: Attempt, score: marks.Score, credit: Decimal, curve: Curve
) -> dict[str, Any]:
    """Returns one line of a grade's explanation. Numbers are strings, because JSON has only
    floats.
    """
    return {
        "id": str(attempt.pk),
        "number": attempt.number,
        "points": format_exact(score.points),
        "max": format_exact(score.max),
        "credit": format_exact(credit),
        "counts": format_exact((score.apply_curve(curve) * credit).quantize(Decimal("1e-12"))),
    }


def format_exact(value: Decimal) -> str:
    """Formats a number without an exponent or trailing zeros, so equal numbers give equal
    strings.
    """
    text = format(value, "f")
    return text.rstrip("0").rstrip(".") if "." in text else text


def aggregate_scores(aggregate: str, fractions: list[Decimal]) -> Decimal:
    if aggregate == Aggregate.LAST:
        return fractions[-1]
    if aggregate == Aggregate.MEAN:
        return sum(fractions, Decimal(0)) / len(fractions)
    return max(fractions)


def require_in_range(column: Column, points: Decimal | None) -> None:
    """Raises Refused. It is for the forms to ask whether extra credit is meant."""
    most = column.points * EXTRA_CREDIT_FACTOR
    if points is None or not 0 <= points <= most:
        raise Refused(
            f"Expected a number from 0 to {format_exact(most)} for {column}; got "
            f"{points if points is not None else 'nothing'}."
        )


def record_decision(
    column: Column,
    user: User,
    state: str,
    *,
    actor: User,
    reason: str,
    points: Decimal | None = None,
) -> GradebookEvent:
    """Overrides a cell, exempts the student, or lifts an earlier decision. Raises Refused."""
    if state not in (*BY_HAND, State.LIFTED):
        raise ValueError(f"{state} is no decision by hand")
    if not reason.strip():
        raise Refused("Give a reason. It is kept with the number and the student can read it.")
    if state == State.OVERRIDE:
        require_in_range(column, points)
    with transaction.atomic():
        if lock_enrolment(ClassId(column.school_class_id), user.pk) is None:
            raise Refused(f"{user} is not a student of this class.")
        before = evaluate_log(GradebookEvent.objects.filter(column=column, user=user))
        if state == State.LIFTED and before.state not in BY_HAND:
            raise Refused("Nothing was decided by hand in this cell.")
        event = GradebookEvent(
            school_class_id=column.school_class_id,
            user=user,
            column=column,
            max=column.points,
            state=state,
            actor=actor,
            points=points if state == State.OVERRIDE else None,
            reason=reason.strip()[:300],
        )
        append_events([event])
        return event


def record_extension(
    column: Column, user: User, *, actor: User, reason: str, why: dict[str, Any]
) -> GradebookEvent | None:
    """Notes in a cell's log that the student now has different rules, which does not change the
    cell's value. Returns None if the student is not enrolled.
    """
    with transaction.atomic():
        if lock_enrolment(ClassId(column.school_class_id), user.pk) is None:
            return None
        return GradebookEvent.objects.create(
            school_class_id=column.school_class_id,
            user=user,
            column=column,
            max=column.points,
            state=State.EXTENSION,
            actor=actor,
            reason=reason,
            why=why,
        )


def evaluate_log(log: Iterable[GradebookEvent]) -> Cell:
    """Derives a cell's value from its log, which is ordered from the oldest event."""
    by_hand: GradebookEvent | None = None
    grade: GradebookEvent | None = None
    for event in log:
        if event.state == State.GRADED:
            grade = event
        elif event.state in BY_HAND:
            by_hand = event
        elif event.state == State.LIFTED:
            by_hand = None
    current = by_hand or grade
    if current is None:
        return EMPTY
    return Cell(points=current.points, max=current.max, state=current.state, event=current)


def load_cells(school_class: SchoolClass) -> dict[tuple[int, int], Cell]:
    """Loads the logged cells of a class by (user, column), in one query."""
    logs: dict[tuple[int, int], list[GradebookEvent]] = {}
    for event in (
        GradebookEvent.objects.filter(school_class=school_class).defer("why").order_by("pk")
    ):
        logs.setdefault((event.user_id, event.column_id), []).append(event)
    return {place: evaluate_log(log) for place, log in logs.items()}


def select_mostly_marked(school_class: SchoolClass, columns: Sequence[Column]) -> list[Column]:
    """Keeps the columns in which staff have filled the cells of most present students."""
    students = school_class.memberships.agreed().filter(role=Role.STUDENT).values("user")
    decisions = results.select_decisions(school_class=school_class, column__in=columns)
    filled = school_class.gradebook_events.filter(
        Q(pk__in=decisions) | Q(why__has_key=MISSING), column__in=columns, user__in=students
    )
    counts = dict(filled.order_by().values_list("column").annotate(Count("user", distinct=True)))
    size = students.count()
    return [column for column in columns if 2 * counts.get(column.pk, 0) > size]


def find_overrides(schedule: QuizSchedule, **signal: Any) -> dict[int, str]:
    """By user, the grades that do not follow the marks. Receives `signals.overrides_wanted`."""
    return {
        event.user_id: "The student is exempt."
        if event.points is None
        else f"The grade was set by hand or imported, and stays {format_exact(event.points)} of "
        f"{format_exact(event.max)}."
        for event in results.select_decisions(column__schedule=schedule)
    }


def repost_quiz(schedule: QuizSchedule, user: User | None = None, **by: Any) -> int:
    """Recomputes the cells of a quiz from its attempts, and returns how many changed."""
    column = Column.objects.filter(schedule=schedule).first()
    if column is None:
        return 0
    enrolments = (
        Membership.with_dropped.graded()
        .filter(school_class=schedule.school_class_id)
        .order_by("pk")
    )
    users = [user.pk] if user is not None else list(enrolments.values_list("user_id", flat=True))
    return sum(
        post_cells(column, users[at : at + POSTED_AT_ONCE], **by)
        for at in range(0, len(users), POSTED_AT_ONCE)
    )


def repost_student(membership: Membership) -> int:
    """Recomputes a student's cells in a class, inside the caller's transaction, and returns how
    many changed.

    Marks that came while the student had another role were posted nowhere. Removed columns are
    brought up to date too.
    """
    enrolment = lock_enrolment(ClassId(membership.school_class_id), membership.user_id)
    if enrolment is None:
        return 0
    quizzes = Attempt.objects.filter(
        user=enrolment.user_id, school_class=enrolment.school_class_id
    ).values("quiz")
    columns = Column.objects.filter(
        school_class=enrolment.school_class_id, schedule__quiz__in=quizzes
    )
    return sum(post_cells(column, [enrolment.user_id]) for column in columns)

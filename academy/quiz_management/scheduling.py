"""The quizzes of a class: set one, change its rules, take it away; other rules for one student.

Each is one transaction, and with it goes what follows from the rules: the deadlines of attempts in
progress and the cells of the gradebook. Locks in this order: the schedule, attempts (in `redate`),
enrolments (in `repost`); whoever holds an attempt never asks for a schedule. Who begins an attempt
keeps the schedule first, shared (`locks.keep_rules`): it has the rules from before a change and is
dated anew by it, or has the new ones.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal
from typing import Any

from django.db import IntegrityError, transaction

from academy.accounts.models import User
from academy.classes.models import Membership, Role, SchoolClass
from academy.gradebook import categories, cell_values, paper_marks
from academy.gradebook.models import Column
from academy.quizzes.attempts import deadlines
from academy.quizzes.homework import jobs as homework
from academy.quizzes.models import Attempt, Mode, PolicyOverride, QuizSchedule, State
from academy.quizzes.schedules import disclosures, kept_questions, moved_dates, placements, policy
from academy.site.refusals import Refused
from lessons.models import Quiz

COUNTS = ("due_at", "late", "late_zone", "aggregate")  # the rules from which a cell is computed
OVERRIDABLE = ("opens_at", "due_at", "closes_at", "time_limit_s", "attempts_max", "time_factor")
LATE_ROWS_MAX = 5
LATE_MAX = {"days": 90, "hours": 90 * 24}


@transaction.atomic
def set_quiz(
    school_class: SchoolClass,
    quiz: Quiz,
    *,
    rules: Mapping[str, Any],
    points: Decimal,
    weight: Decimal | None = None,
) -> QuizSchedule:
    """Homework or an exam for a class, with its column in the gradebook. `rules`: fields of the
    schedule. Raises Refused.
    """
    check_open(school_class)
    if not quiz.can_be_set:
        raise Refused(f"No published lesson contains {quiz} any more, so it cannot be set.")
    schedule = QuizSchedule(school_class=school_class, quiz=quiz, **rules)
    schedule.fixed_keys = kept_questions.find_fixed_keys(schedule)
    check(schedule)
    try:
        with transaction.atomic():
            schedule.save()
    except IntegrityError as error:
        raise Refused(f"{quiz} is already set for this class. Change its rules instead.") from error
    column = cell_values.add_schedule(schedule)
    weigh(column, points, categories.choose_weight(column) if weight is None else weight)
    homework.follow_rules(schedule)
    if attempts_at(schedule):  # it was set before, and somebody began while it was taken away
        deadlines.redate(schedule)
        cell_values.repost_quiz(schedule)
    return schedule


@transaction.atomic
def change(
    schedule: QuizSchedule, *, rules: Mapping[str, Any], points: Decimal, weight: Decimal
) -> QuizSchedule:
    """Other rules, for attempts in progress and those handed in as well. Raises Refused."""
    held = lock(schedule)
    check_mode(held, rules.get("mode", held.mode))
    before = {name: getattr(held, name) for name in COUNTS}
    dates, column = moved_dates.read_dates(held), cell_values.add_schedule(held)
    follows_minutes = weight == column.weight == categories.count_minutes(held)
    for name, value in rules.items():
        setattr(held, name, value)
    check(held)
    held.save()
    has_moved_sections = moved_dates.move_sections(held, dates)
    if follows_minutes and not held.is_homework:
        weight = categories.count_minutes(held)
    counts = column.points != points or any(
        getattr(held, name) != value for name, value in before.items()
    )
    weigh(column, points, weight)
    deadlines.redate(held)
    if held.mode != Mode.ROOM:  # nobody could enter a code any more
        attempts = Attempt.objects.filter(quiz=held.quiz_id, school_class=held.school_class_id)
        attempts.exclude(device="").update(device="")
    if counts or has_moved_sections:
        cell_values.repost_quiz(held)
    homework.follow_rules(held)
    return held


@transaction.atomic
def remove(schedule: QuizSchedule) -> None:
    """Take away a quiz that nobody has begun. What its column's log says stays. Raises Refused."""
    held = lock(schedule)
    if made := attempts_at(held):
        raise Refused(
            f"{made} attempt{'s were' if made > 1 else ' was'} begun at {held.quiz}, so the "
            f"{held.noun} and its answers are kept. To end it, set “Closes” to a time in the "
            "past."
        )
    check_mode(held, Mode.TAKE_HOME)
    column = Column.objects.filter(schedule=held).first()
    if column is not None and column.events.exists():
        column.schedule, column.removed_at = None, policy.now()
        column.save()
    elif column is not None:
        column.delete()
    held.overrides.all().delete()
    held.delete()


@transaction.atomic
def override(
    schedule: QuizSchedule,
    user: User,
    *,
    actor: User,
    reason: str,
    exact: bool = False,
    **different: Any,
) -> PolicyOverride:
    """Other rules for one student from now on, in place of any before. `different`: of OVERRIDABLE;
    all none: as for everybody again. `exact`: they hold even when the class's become more generous.

    Raises Refused.
    """
    if not reason.strip():
        raise Refused("Give a reason. It is kept with the rules, and the student can read it.")
    held = lock(schedule)
    if (
        not Membership.objects.agreed()
        .filter(school_class=held.school_class_id, user=user, role=Role.STUDENT)
        .exists()
    ):
        raise Refused(f"{user} is not a student of this class.")
    given = {name: different.get(name) for name in OVERRIDABLE}
    before = policy.override_of(held, user)
    if not any_of(given.values()) and not is_different(before):
        raise Refused(f"These are the rules of the class. Change at least one of them for {user}.")
    placed = placements.of_user(held, user.pk)[0].applied(held)
    made = proposed(placed, before, given, exact)
    if found := problems(merged(placed, made)):
        raise Refused(" ".join(text for _, text in found))
    made.user, made.actor, made.reason = user, actor, reason.strip()[:300]
    made.save()
    deadlines.redate(held, user)
    cell_values.repost_quiz(held, user)
    homework.follow_rules(held, [user.pk])
    cell_values.record_extension(
        cell_values.add_schedule(held),
        user,
        actor=actor,
        reason=made.reason,
        why={"override": made.pk},
    )
    return made


def copy_rules(own: PolicyOverride | None) -> dict[str, Any]:
    """The arguments with which `override` keeps a student's rules as they are."""
    rules = {name: getattr(own, name, None) for name in OVERRIDABLE}
    return rules | {"exact": bool(own and own.exact)}


def lock(schedule: QuizSchedule) -> QuizSchedule:
    """Its row, held for a change, which cannot erase what the old rules have shown. Raises Refused
    where its class is archived or it is gone.
    """
    held = (
        QuizSchedule.objects.select_for_update(no_key=True, of=("self",))
        .select_related("quiz", "school_class")
        .filter(pk=schedule.pk)
        .first()
    )
    if held is None:
        raise Refused("Somebody removed this quiz from the class in the meantime.")
    check_open(held.school_class)
    disclosures.record_times(held)
    return held


def check_mode(schedule: QuizSchedule, mode: str) -> None:
    """Grades come either from attempts or from papers, so a switch would lose those there are."""
    if mode == Mode.PAPER != schedule.mode and attempts_at(schedule):
        raise Refused("Somebody has begun on the site, so it can no longer be taken on paper.")
    if mode != Mode.PAPER and paper_marks.load_scores(schedule):
        raise Refused("Marks of papers have been entered. Clear them under Marking first.")


def check_open(school_class: SchoolClass) -> None:
    if school_class.archived:
        raise Refused("This class is archived. Unarchive it to change it.")


def weigh(column: Column, points: Decimal, weight: Decimal) -> None:
    if (column.points, column.weight) != (points, weight):
        column.points, column.weight = points, weight
        column.save(update_fields=["points", "weight"])


def attempts_at(schedule: QuizSchedule) -> int:
    return Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id
    ).count()


def running(schedule: QuizSchedule) -> int:
    """Attempts in progress."""
    return Attempt.objects.filter(
        quiz=schedule.quiz_id, school_class=schedule.school_class_id, state=State.IN_PROGRESS
    ).count()


def any_of(values: Iterable[Any]) -> bool:
    return any(value is not None for value in values)


def is_different(found: PolicyOverride | None) -> bool:
    """Whether the newest row of a student says anything: one that says nothing took the others
    back.
    """
    return found is not None and any_of(getattr(found, name) for name in OVERRIDABLE)


def proposed(
    schedule: QuizSchedule, before: PolicyOverride | None, given: Mapping[str, Any], exact: bool
) -> PolicyOverride:
    """Not saved. A value that gives less than the class's is meant so, unless it is an extension
    that the class has overtaken and that was left in the form.
    """

    def was_extension(name: str) -> bool:
        return bool(before and getattr(before, name) == given[name] and name not in before.stricter)

    stricter = [
        name
        for name in policy.GENEROUS
        if policy.gives_less(name, given[name], getattr(schedule, name)) and not was_extension(name)
    ]
    return PolicyOverride(schedule=schedule, stricter=stricter, exact=exact, **given)


def merged(schedule: QuizSchedule, own: PolicyOverride) -> dict[str, Any]:
    """The dates that hold for a student with these other rules."""
    rules = policy.of_schedule(schedule, own)
    return {name: getattr(rules, name) for name in ("opens_at", "due_at", "closes_at")} | {
        "late": []
    }


def check(schedule: QuizSchedule) -> None:
    names = ("opens_at", "due_at", "closes_at", "late", "late_zone")
    found = problems({name: getattr(schedule, name) for name in names})
    if found:
        raise Refused(" ".join(text for _, text in found))


def problems(rules: Mapping[str, Any]) -> list[tuple[str, str]]:
    """What cannot be with these dates and discounts, each with the field it is about. `rules` has
    opens_at, due_at, closes_at, late and perhaps late_zone.
    """
    found = order_problems(rules["opens_at"], rules["due_at"], rules["closes_at"])
    late = late_problem(rules["late"], "days" if rules.get("late_zone") else "hours")
    if late is not None:
        found.append((f"late_{late[0]}", late[1]))
    if rules["late"] and rules["due_at"] is None:
        found.append(
            (
                "due_at",
                "The rules take marks off for late work, but there is no due date. Expected: "
                "a due date, or nothing taken off.",
            )
        )
    return found


def order_problems(
    opens: datetime | None, due: datetime | None, closes: datetime | None
) -> list[tuple[str, str]]:
    found = []
    if opens and due and opens >= due:
        found.append(
            (
                "due_at",
                "It is due before it opens. Expected: a later time than the one it opens at.",
            )
        )
    if due and closes and due > closes:
        found.append(
            ("closes_at", "It closes before it is due. Expected: the due date or a later time.")
        )
    elif opens and closes and opens >= closes:
        found.append(
            (
                "closes_at",
                "It closes before it opens. Expected: a later time than the one it opens at.",
            )
        )
    return found


def late_problem(rows: Iterable[Sequence[int]], unit: str) -> tuple[int, str] | None:
    """What is wrong with a timeline of (days or hours after the due date, percent kept), and with
    which row, 1 being the first.
    """
    time_before, percent_before = 0, 101
    for place, (time, percent) in enumerate(rows, 1):
        if place > LATE_ROWS_MAX:
            return place, f"There are more than {LATE_ROWS_MAX} rows."
        if not time_before < time <= LATE_MAX[unit]:
            return (
                place,
                f"{time} {unit} come after {time_before}. Expected: more {unit} in each row, at "
                f"most {LATE_MAX[unit]}.",
            )
        if not 0 <= percent < percent_before:
            least = (
                "0 to 100"
                if percent_before > 100
                else f"less than the {percent_before} of the row before, and not below 0"
            )
            return place, f"{percent} % are kept. Expected: {least}."
        time_before, percent_before = time, percent
    return None

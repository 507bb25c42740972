"""Who takes a quiz, in words for an author who changes it.

An author who is not on the staff of a class learns its dates and numbers, but no names.
"""

from collections.abc import Sequence

from django.db.models import Count

from academy.accounts.models import User
from academy.classes.access import access
from academy.classes.models import Membership, SchoolClass
from academy.classes.names import by_last_name
from academy.classes.time_zones import format_moment
from academy.formats.plurals import counted
from academy.quizzes.models import OVER, Attempt, AttemptItem, QuizSchedule, State
from academy.quizzes.schedules import kept_questions, policy
from lessons.item_bank.quiz_changes import Change
from lessons.models import Quiz


def of(quiz: Quiz, asker: User | None = None, change: Change | None = None) -> list[str]:
    """One text for each class that is not archived. Without an `asker` it may end up in a log, so
    it names the class and no students.
    """
    rows = quiz.schedules.filter(
        school_class__archived_at=None, school_class__is_sample=False
    ).select_related("school_class")
    return [f"{predict_effect(one, change, asker)} {told(one, asker)}".lstrip() for one in rows]


def count_answerers(uids: list[str]) -> dict[str, int]:
    """By question, without the invented students of a sample class."""
    uid = "question_version__question__uid"
    items = AttemptItem.objects.filter(**{f"{uid}__in": uids}, draft__isnull=False)
    real = items.exclude(attempt__school_class__is_sample=True).order_by()
    return dict(real.values_list(uid).annotate(people=Count("attempt__user", distinct=True)))


def predict_effect(schedule: QuizSchedule, change: Change | None, editor: User | None) -> str:
    """By the rules that `kept_questions` applies when the change is published."""
    if change is None or change.slots is None:
        return ""
    if schedule.is_homework:
        return "The homework gets the changes, which lower no mark."
    if not kept_questions.follows_editor(schedule, editor):
        return "This class keeps its exam as it is, and its instructors are offered the changes."
    return "New attempts get the changes. Attempts that have begun keep their questions and marks."


def told(schedule: QuizSchedule, asker: User | None) -> str:
    school_class = schedule.school_class
    teaches = asker is not None and access(asker, school_class).roster
    where = school_class if teaches or asker is None else "a class that you do not teach"
    rows = Attempt.objects.filter(quiz=schedule.quiz_id, school_class=school_class)
    made = list(rows.select_related("user"))
    groups = {
        "in progress": [one for one in made if one.state == State.IN_PROGRESS],
        "submitted": [one for one in made if one.state in OVER],
    }
    attempts = [
        f"{counted(len(own), 'attempt')} {state}{names(school_class, own) if teaches else ''}"
        for state, own in groups.items()
        if own
    ]
    return f"It is set for {where} and {dates(schedule)}: {'; '.join(attempts) or 'no attempts'}."


def names(school_class: SchoolClass, attempts: Sequence[Attempt]) -> str:
    users = {one.user_id: one.user for one in attempts}
    enrolments = Membership.with_dropped.filter(school_class=school_class, user__in=users)
    known = {one.user_id: one.name for one in by_last_name(enrolments.select_related("user"))}
    others = sorted(user.username for pk, user in users.items() if pk not in known)
    return f" ({', '.join([*known.values(), *others])})"


def dates(schedule: QuizSchedule) -> str:
    at, zone = policy.now(), schedule.school_class.zone
    if schedule.opens_at and at < schedule.opens_at:
        what, when = "opens", schedule.opens_at
    elif schedule.closes_at:
        what, when = "is open until" if at < schedule.closes_at else "closed", schedule.closes_at
    else:
        return "is open"
    return f"{what} {format_moment(when, zone)}"

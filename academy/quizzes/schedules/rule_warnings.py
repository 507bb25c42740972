"""What the rules of a quiz give away, or promise and do not keep: said to those who set them, and
left to them.
"""

from collections.abc import Callable
from datetime import datetime, timedelta

from django.db.models import Q

from academy.classes import matching, names
from academy.classes.models import Role, SchoolClass
from academy.quizzes.models import QuizSchedule
from academy.quizzes.models.schedules import Results
from academy.quizzes.schedules import closing, placements
from academy.tables.notes import listed
from lessons.content import course_files
from lessons.item_bank import twins
from lessons.models import Question, Quiz
from lessons.questions.registry import FORMULAS

PATTERN_MIN = 4  # questions whose right choice has the same place, before students would notice


def of(schedule: QuizSchedule, at: datetime) -> list[str]:
    """In sentences; none where nothing is to be said."""
    if schedule.ungraded_at is not None:
        return []
    found = (one(schedule, at) for one in (DATE_CHECKS if schedule.is_homework else CHECKS))
    return [text for text in found if text]


def find_twins(schedule: QuizSchedule, at: datetime) -> str:
    """Warns of public copies of its private questions until it has closed for everybody."""
    found = describe_twins(schedule.quiz, schedule.school_class)
    own = QuizSchedule.objects.filter(pk=schedule.pk)
    return found if found and closing.select_open(own, at).exists() else ""


def describe_twins(quiz: Quiz, school_class: SchoolClass) -> str:
    """Looks in the public lessons and in those of the class's instructors, but not in others'."""
    instructors = school_class.memberships.agreed().filter(role=Role.INSTRUCTOR).values("user")
    private = Question.objects.filter(uid__in=quiz.uids, is_private=True)
    uids = set(private.values_list("uid", flat=True))
    found = twins.find_open_twins(uids, twins.PUBLIC | Q(held_by__in=instructors))
    pairs = [f"{uid} as {twin.uid} in “{place.label}”" for uid, twin, place in found]
    if not pairs:
        return ""
    return (
        f"Readers can practise copies of its questions and see the right answers: {listed(pairs)}. "
        "Change one of the two questions."
    )


def list_asked_elsewhere(schedule: QuizSchedule, at: datetime) -> list[str]:
    """The ids of its private questions that another class is still to be asked."""
    private = Question.objects.filter(uid__in=[*schedule.uids, *schedule.former], is_private=True)
    if not (uids := set(private.values_list("uid", flat=True))):
        return []
    others = QuizSchedule.objects.filter(
        is_homework=False,
        ungraded_at=None,
        school_class__archived_at=None,
        school_class__is_sample=False,
    ).exclude(school_class=schedule.school_class_id)
    coming = closing.select_open(others, at).select_related("quiz")
    return sorted(uids & {uid for one in coming for uid in one.uids.difference(one.left_out)})


def shown_too_early(schedule: QuizSchedule, at: datetime) -> str:
    if schedule.results == Results.RELEASE or not list_asked_elsewhere(schedule, at):
        return ""
    return (
        "Another class is still to be asked some of its private questions. Only a release can "
        "leave their solutions out, and these results are shown without one."
    )


def due_without_effect(schedule: QuizSchedule, at: datetime) -> str:
    if schedule.due_at is None:
        return ""
    noun = schedule.noun
    if schedule.late and schedule.closes_at is not None and schedule.closes_at <= schedule.due_at:
        return (
            f"The {noun} closes when it is due, so no work is late and nothing is ever taken off."
        )
    if not schedule.late and (schedule.closes_at is None or schedule.closes_at > schedule.due_at):
        return f"The {noun} stays open after the due date, and nothing is taken off for late work."
    return ""


def less_time_than_said(schedule: QuizSchedule, at: datetime) -> str:
    opens, closes, limit = schedule.opens_at, schedule.closes_at, schedule.time_limit_s
    if opens and closes and limit and closes - opens < timedelta(seconds=limit):
        return (
            f"The time limit is longer than the {schedule.noun} is open, "
            "so nobody can use all of it."
        )
    return ""


def accommodations_unmatched(school_class: SchoolClass) -> str:
    """An invited student may join with a code, even at the door of the exam."""
    labels = [one.label for one in names.by_last_name(matching.select_accommodated(school_class))]
    if not labels:
        return ""
    return (
        f"An accommodation is still waiting on the invitation of {listed(labels)}. If they "
        "join without their link, it applies only after you match them with it under People."
    )


def accommodation_waits(schedule: QuizSchedule, at: datetime) -> str:
    is_closed = schedule.closes_at is not None and schedule.closes_at <= at
    if is_closed or not (schedule.time_limit_s or placements.measure_window_s(schedule)):
        return ""
    return accommodations_unmatched(schedule.school_class)


def key_in_one_place(schedule: QuizSchedule, at: datetime) -> str:
    if schedule.shuffle or schedule.shuffle_choices:
        return ""
    own = schedule.uids - course_files.built_in_questions()
    versions = Question.objects.filter(uid__in=own, current__spec__has_key="choices")
    places = [
        [choice["id"] for choice in spec["choices"]].index(key["right"][0])
        for spec, key in versions.values_list("current__spec", "current__key")
        if len(key.get("right", ())) == 1 and FORMULAS not in key
    ]
    if len(places) < PATTERN_MIN or len(set(places)) > 1:
        return ""
    return (
        f"The choices are not shuffled, and choice {places[0] + 1} is the right one in all "
        f"{len(places)} questions with one answer."
    )


# These also apply to homework, which has no answers to give away.
DATE_CHECKS: tuple[Callable[[QuizSchedule, datetime], str], ...] = (
    due_without_effect,
    less_time_than_said,
    accommodation_waits,
)
CHECKS = (
    find_twins,
    shown_too_early,
    key_in_one_place,
    *DATE_CHECKS,
)

"""What the rules of a quiz give away, or promise and do not keep: said to those who set them, and
left to them.
"""

from __future__ import annotations

from collections.abc import Callable, Collection
from datetime import datetime, timedelta
from fractions import Fraction

from academy.classes import matching, names
from academy.classes.models import SchoolClass
from academy.quizzes.models import OVER, Attempt, PolicyOverride, QuizSchedule
from academy.quizzes.models.schedules import When
from academy.quizzes.schedules import embargoes, exposure, policy
from academy.tables.notes import listed
from lessons.content import course_files
from lessons.models import Question, Quiz
from lessons.questions.registry import FORMULAS

REPEATED_MAX = Fraction(1, 2)  # of the questions, on average, that two attempts have in common
PATTERN_MIN = 4  # questions whose right choice has the same place, before students would notice
WORDS = {
    "score": "The mark is",
    "feedback": "The feedback is",
    "key": "The right answers are",
}


def of(schedule: QuizSchedule, at: datetime) -> list[str]:
    """In sentences; none where nothing is to be said."""
    if schedule.ungraded_at is not None:
        return []
    found = (one(schedule, at) for one in (DATE_CHECKS if schedule.quiz.task else CHECKS))
    return [text for text in found if text]


def key_while_open(schedule: QuizSchedule, at: datetime) -> str:
    closes = schedule.closes_at
    if schedule.get_when("key") == When.NEVER or (closes is not None and closes <= at):
        return ""
    noun = schedule.quiz.noun
    open_still = f"while the {noun} is still open" if closes else f"and the {noun} never closes"
    if schedule.released_at is not None:
        return (
            f"The right answers are released {open_still}: students who have not answered yet "
            "can read them."
        )
    if schedule.get_when("key") == When.AT_ONCE:
        return (
            f"The right answers are shown as soon as an attempt is graded, {open_still}: "
            "students who have not answered yet can read them."
        )
    if (
        schedule.get_when("key") == When.DUE
        and schedule.due_at
        and (closes is None or closes > schedule.due_at)
    ):
        return (
            f"The right answers are shown after the due date, {open_still}: students who start "
            "later can read them first."
        )
    return ""


def practice_is_open(schedule: QuizSchedule, at: datetime) -> str:
    is_closed = schedule.closes_at is not None and schedule.closes_at <= at
    if not schedule.practice_open or schedule.quiz.is_exam or is_closed:
        return ""
    if not list_fixed(schedule):
        return ""
    return (
        "Practice is open. Everybody, also without an account, can read these questions with "
        "the right answers before the quiz closes. You can close practice in the rules."
    )


def find_twins(schedule: QuizSchedule, at: datetime) -> str:
    """It matters for as long as the embargo lasts."""
    found = exposure.describe_twins(schedule.quiz, schedule.school_class)
    return found if found and schedule in embargoes.schedules(at) else ""


def asked_elsewhere(schedule: QuizSchedule, at: datetime) -> str:
    """Another class has an embargo on the same questions, and the stricter one wins."""
    embargo = embargoes.elsewhere(schedule, at)
    if embargo is None:
        return ""
    end = f"until {embargo.end}" if embargo.until else "until that is over"
    opened = "though you opened it " if schedule.practice_open else ""
    return (
        "Another class takes the same questions for marks. Practice stays closed "
        f"{opened}{end}. Unless that class is of a later term, your students see the right "
        "answers no earlier than the students there."
    )


def hides_feedback(schedule: QuizSchedule, at: datetime) -> str:
    """Students who took the quiz in other classes lose their feedback while it is under embargo."""
    if schedule not in embargoes.schedules(at):
        return ""
    taken = Attempt.objects.filter(quiz=schedule.quiz_id, state__in=OVER).exclude(school_class=None)
    current = taken.filter(school_class__archived_at=None).select_related("school_class")
    others = current.exclude(school_class=schedule.school_class_id)
    newest = others.order_by("school_class_id", "-started_at").distinct("school_class_id")
    hidden = sum(not embargoes.is_of_later_term(schedule, one, at) for one in newest)
    if not hidden:
        return ""
    return (
        f"Students of {hidden} other class{'es' * (hidden > 1)} have taken this quiz, and may not "
        "see their feedback until it closes here. If it is meant for a later term, set the date "
        "on which it opens."
    )


def feedback_between_attempts(schedule: QuizSchedule, at: datetime) -> str:
    many = schedule.attempts_max is None or schedule.attempts_max > 1
    same = repeated(schedule.quiz, list_fixed(schedule))
    if (
        schedule.get_when("feedback") != When.AT_ONCE
        or not many
        or same < REPEATED_MAX * schedule.quiz.size
    ):
        return ""
    allowed = (
        "any number of attempts"
        if schedule.attempts_max is None
        else f"{schedule.attempts_max} attempts"
    )
    return (
        f"Students can make {allowed} and see the feedback after each. "
        f"The next attempt repeats about {round(same)} of the {schedule.quiz.size} "
        "questions. Show the feedback later, "
        "allow one attempt, or give the quiz larger pools."
    )


def list_fixed(schedule: QuizSchedule) -> set[str]:
    """The questions whose key is the same in every attempt."""
    uids = schedule.quiz.uids
    return uids if schedule.hides_variants else uids - embargoes.read_traits([uids])[1]


def repeated(quiz: Quiz, fixed: Collection[str]) -> Fraction:
    """How many of the `fixed` questions two attempts have in common, on average."""
    same = Fraction(0)
    for slot in quiz.slots:
        pool = slot.get("of", [slot.get("ask")])
        same += Fraction(slot.get("pick", 1), len(pool)) ** 2 * sum(uid in fixed for uid in pool)
    return same


def waits_for_nothing(schedule: QuizSchedule, at: datetime) -> str:
    if schedule.released_at is not None:
        return ""
    bounds: dict[str, tuple[datetime | None, str]] = {
        When.DUE: (schedule.due_at, "the due date"),
        When.CLOSED: (schedule.closes_at, "the closing"),
    }
    found = []
    for what, words in WORDS.items():
        bound, name = bounds.get(schedule.get_when(what), (at, ""))
        if bound is None:
            found.append(f"{words} shown after {name}, and this date is not set.")
    return " ".join([*found, "Set this date, or release by hand when it is time."]) if found else ""


def due_without_effect(schedule: QuizSchedule, at: datetime) -> str:
    if schedule.due_at is None:
        return ""
    noun = schedule.quiz.noun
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
            f"The time limit is longer than the {schedule.quiz.noun} is open, "
            "so nobody can use all of it."
        )
    return ""


def others_still_answer(schedule: QuizSchedule, at: datetime) -> str:
    """Somebody has more time than the others, who are shown the answers meanwhile."""
    closes = schedule.closes_at
    shown = [what for what in ("feedback", "key") if schedule.get_when(what) == When.CLOSED]
    if closes is None or not shown or not schedule.pk:
        return ""
    later = [
        one
        for one in newest_overrides(schedule).values()
        if one.closes_at and one.closes_at > max(closes, at)
    ]
    if not later:
        return ""
    who = (
        f"{schedule.school_class.name_of(later[0].user)} has"
        if len(later) == 1
        else f"{len(later)} students have"
    )
    return (
        f"{who} time until after the closing, when the others are shown "
        f"{' and '.join(NAMES[what] for what in shown)}."
    )


def accommodation_cut_short(schedule: QuizSchedule, at: datetime) -> str:
    """An accommodation lengthens the time limit, but only in an exam does it move the closing."""
    if not schedule.time_limit_s or not schedule.pk:
        return ""
    enrolments = schedule.school_class.memberships.exclude(time_factor=None)
    students = names.by_last_name(enrolments.select_related("user"))
    if not students:
        return ""
    rules = policy.of_students(schedule, [one.user_id for one in students])
    short = [one.name for one in students if is_cut_short(rules(one.user_id), at)]
    if not short:
        return ""
    return (
        f"The {schedule.quiz.noun} is not open "
        f"long enough for the accommodation of {listed(short)}. Give them a "
        "later closing under “For one student”."
    )


def accommodations_unmatched(school_class: SchoolClass) -> str:
    """An invited student may have joined with the code, under a name that the roster lacks."""
    invited = matching.waiting(school_class).exclude(time_factor=None, extra_attempts=0)
    labels = [one.label for one in names.by_last_name(invited)]
    if not labels or not matching.unknown(school_class).exists():
        return ""
    return (
        f"An accommodation is still waiting on the invitation of {listed(labels)}. If they have "
        "joined without their link, it applies only after you choose “Already in the class” "
        "beside the invitation under People."
    )


def accommodation_waits(schedule: QuizSchedule, at: datetime) -> str:
    is_closed = schedule.closes_at is not None and schedule.closes_at <= at
    if is_closed or not schedule.time_limit_s:
        return ""
    return accommodations_unmatched(schedule.school_class)


def is_cut_short(rules: policy.Policy, at: datetime) -> bool:
    """Whether a quiz that has not closed yet is open for less than its time limit."""
    opens, closes, limit = rules.opens_at, rules.closes_at, rules.time_limit_s
    return bool(opens and closes and limit and at < closes < opens + timedelta(seconds=limit))


def sections_differ(schedule: QuizSchedule, at: datetime) -> str:
    """Changing the class's dates does not move theirs, which is easy to forget."""
    rows = schedule.section_dates.select_related("section") if schedule.pk else ()
    own = [one.section.name for one in rows if one.closes_at is None or one.closes_at > at]
    if not own:
        return ""
    return (
        f"These sections have their own dates, which you change under “Sections”: {listed(own)}. "
        "Feedback and right answers that wait for a date are shown after the last section’s date."
    )


NAMES = {"feedback": "the feedback", "key": "the right answers"}


def newest_overrides(schedule: QuizSchedule) -> dict[int, PolicyOverride]:
    """The row that counts of each student who has one, by user."""
    rows = (
        PolicyOverride.objects.filter(schedule=schedule)
        .select_related("user", "actor")
        .order_by("pk")
    )
    return {one.user_id: one for one in rows}


def key_in_one_place(schedule: QuizSchedule, at: datetime) -> str:
    if schedule.shuffle or schedule.shuffle_choices:
        return ""
    own = schedule.quiz.uids - course_files.built_in_questions()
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


# These also apply to a lab, an exercise or a brief, which has no answers to give away.
DATE_CHECKS: tuple[Callable[[QuizSchedule, datetime], str], ...] = (
    due_without_effect,
    less_time_than_said,
    others_still_answer,
    accommodation_cut_short,
    accommodation_waits,
    sections_differ,
)
CHECKS = (
    practice_is_open,
    find_twins,
    asked_elsewhere,
    key_while_open,
    feedback_between_attempts,
    key_in_one_place,
    waits_for_nothing,
    *DATE_CHECKS,
)

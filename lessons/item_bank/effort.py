"""Estimates how long a question takes, and what it is therefore worth on a drawn paper."""

from decimal import Decimal

from lessons.content import course_files
from lessons.item_bank.skills import CALCULATION
from lessons.models import QuestionVersion
from lessons.questions import registry

# Rules of thumb, which have not been measured with students.
CHOICE_S = 60  # for one choice of a few; other types take a multiple of it
WORKING_S = 50  # more if the answer must be worked out
WORKING_EACH_S = 70  # instead, if each choice must be worked out by itself
DIFFICULTY_FACTORS = {"easy": 0.75, "medium": 1, "hard": 1.5}
POINT_S = 80


def estimate_time_s(version: QuestionVersion) -> float:
    question, kind = version.question, registry.type_of(version.question.type)
    is_worked_out = kind.skill == CALCULATION or not version.has_fixed_key
    working_s = WORKING_EACH_S if kind.has_several_keys else WORKING_S
    usual_s = CHOICE_S * kind.slowness + working_s * is_worked_out
    return usual_s * DIFFICULTY_FACTORS[question.difficulty]


def suggest_points(version: QuestionVersion) -> Decimal:
    """An instructor's question keeps its own points, and so does work in a lab or the studio."""
    question = version.question
    if question.uid in course_files.built_in_questions() and registry.is_quick(question.type):
        return Decimal(max(1, int(estimate_time_s(version) / POINT_S + 0.5)))
    return version.points


def override_points(version: QuestionVersion) -> str:
    """The points that a paper sets for the question, or nothing if they are its own."""
    points = suggest_points(version)
    return "" if points == version.points else str(points)

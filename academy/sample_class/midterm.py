"""Sets a sample's midterm. Each sample has its own copy of the questions, which have no owner and
are therefore in nobody's bank.
"""

from datetime import timedelta
from functools import cache
from pathlib import Path
from typing import Any

import yaml

from academy.classes.models import SchoolClass
from academy.exams import scope
from academy.exams.models import make_slot
from academy.planning.terms import TermWeek
from academy.quiz_management import exam_names, graded_items, scheduling
from academy.quizzes.models import QuizSchedule
from lessons.item_bank import question_store, standalone
from lessons.models import Quiz

TITLE = "Midterm"
MINUTES = 45
DOUBTFUL, TRUTH = "quorum", "b"  # the question whose key is wrong, and its right choice
ESSAY = "essay"


@cache
def read_paper() -> dict[str, Any]:
    return dict(yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")))


def set_midterm(sample: SchoolClass, week: TermWeek) -> None:
    questions = [
        question_store.parse_question(sample.sample_prefix + name, source)
        for name, source in read_paper()["questions"].items()
    ]
    standalone.store_new(None, questions)
    quiz = Quiz.objects.create(
        name=exam_names.generate_name(),
        title=TITLE,
        slots=[{"ask": question.uid} for question in questions],
        is_asked=False,
        is_exam=True,
    )
    sample.exams.create(
        quiz=quiz,
        title=TITLE,
        minutes=MINUTES,
        parts=[part.make_part(part.pages) for part in scope.list_weeks(sample)[: week.number]],
        slots=[make_slot([question.uid], is_pinned=True) for question in questions],
    )
    opens_at = week.starts_at + timedelta(days=4, hours=10)
    closes_at = opens_at + timedelta(hours=1)
    dates = {"opens_at": opens_at, "due_at": closes_at, "closes_at": closes_at}
    scheduling.set_quiz(
        sample,
        quiz,
        rules={**dates, "time_limit_s": 60 * MINUTES, "shuffle": False},
        points=graded_items.POINTS,
    )


def find_midterm(sample: SchoolClass) -> QuizSchedule | None:
    quizzes = standalone.select_quizzes(sample.sample_prefix + DOUBTFUL)
    return sample.quiz_schedules.filter(quiz__in=quizzes).first()

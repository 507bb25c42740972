"""Finds the questions of the exams that a class is taking.

Practice deals other variants of them. A worked solution in a lecture or a handout still gives the
method away, so the instructor gets a warning.
"""

from collections.abc import Collection
from datetime import timedelta

from django.db.models import Q

from academy.classes.models import SchoolClass
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import closing, policy

NOTICE = timedelta(days=1)  # a handout is printed the day before


def find_graded_questions(school_class: SchoolClass | None) -> dict[str, list[str]]:
    """By a question's id, the titles of the exams that are open or about to open."""
    if school_class is None:
        return {}
    now = policy.now()
    schedules = QuizSchedule.objects.filter(
        Q(opens_at=None)
        | Q(opens_at__lte=now + NOTICE)
        | Q(section_dates__opens_at__lte=now + NOTICE),
        school_class=school_class,
        is_homework=False,
        ungraded_at=None,
    )
    titles: dict[str, list[str]] = {}
    for schedule in dict.fromkeys(closing.select_open(schedules, now).select_related("quiz")):
        for uid in schedule.uids:
            titles.setdefault(uid, []).append(str(schedule.quiz))
    return titles


def name_assessments(graded: dict[str, list[str]], uids: Collection[str]) -> str:
    """Such as “Quiz 3” and “Midterm”. Empty if none asks any of these questions."""
    titles = sorted({title for uid in uids for title in graded.get(uid, ())})
    return " and ".join(f"“{title}”" for title in titles)

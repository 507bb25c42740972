"""The weeks that the course's own routes are divided into."""

from datetime import date

import pytest
from bs4 import BeautifulSoup

from academy.planning import editing
from academy.planning.balance import count_required_minutes, divide_steps
from lessons.models import Lesson
from lessons.routes.checks import outline_texts
from lessons.routes.files import list_routes
from lessons.routes.steps import list_steps
from tests.course import put_course
from tests.web.course.course_text import LESSONS

COURSE = outline_texts({lesson.number: lesson.text for lesson in LESSONS})


@pytest.mark.full
@pytest.mark.clock("2027-01-04")
def test_each_of_twelve_weeks_reads_one_lesson_and_is_named_after_it(taught, as_user, instructor):
    put_course(searchable=False)
    term = editing.start(taught(), list_routes()["whole-module"], date(2037, 3, 16), 12)
    titles = dict(Lesson.objects.values_list("number", "title"))
    for week in term.weeks:
        read = {titles[entry.lesson] for entry in week.entries if entry.kind == "page"}
        assert read == {week.topic}
        assert week.minutes <= 1.5 * term.minutes / 12
    assert len(term.weeks[0].entries) <= 25
    page = as_user(instructor).get(f"/classes/{term.school_class.pk}/plan/").text
    outline = " ".join(
        line.text for line in BeautifulSoup(page, "html.parser").select(".plan-tasks")
    )
    assert " · Raft 3: persistence" in outline and "Short check" not in outline


@pytest.mark.parametrize("route", ["essentials", "build-it", "whole-module"])
def test_any_length_keeps_every_step_and_no_exercise_precedes_its_pages(route):
    steps = list_steps(list_routes()[route], COURSE)
    for count in (1, 4, 6, 8, 10, 12, 14, 16, 60):
        weeks = divide_steps(steps, count, COURSE)
        begun = list(dict.fromkeys(step.line for week in weeks for step in week))
        assert len(weeks) == count and set(begun) == {step.line for step in steps}
        for n, step in enumerate(steps):
            if step.kind in ("page", "exercise"):
                needed = {other.line for other in steps[:n] if other.kind in ("page", step.kind)}
                assert needed <= set(begun[: begun.index(step.line)])
        reads = [any(step.page for step in week) for week in weeks]
        assert reads == sorted(reads, reverse=True)
        assert count == 60 or all(map(count_required_minutes, weeks))


def test_no_quiz_of_the_course_is_listed_by_its_id():
    quizzes = [quiz for lesson in LESSONS for quiz in lesson.text.quizzes if not quiz.is_inline]
    assert quizzes and [quiz.name for quiz in quizzes if not quiz.title] == []

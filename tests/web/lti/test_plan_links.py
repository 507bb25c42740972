"""The picker offers the class's plan, and its links lead to the right class."""

import datetime

import pytest
from django.test import Client
from django.utils import timezone

from academy.lti.models import Course
from academy.planning import copies, editing
from tests.lti_cases import decide, launch, only_canvas, open_picker, pick, text

pytestmark = [pytest.mark.slow, pytest.mark.django_db]
ECHO, QUIZ = "/quizzes/exercise_echo/", "/quizzes/check-9-1/"


@pytest.fixture
def term(course):
    """Three weeks from today, with a graded exercise and a lab in the second."""
    made = editing.start(course.school_class, None, timezone.now().date(), 3)
    editing.add(course.school_class, made.weeks[1].pk, ["exercise:echo", "lab:raft"])
    editing.set_status(course.school_class, "exercise:echo", "homework")
    return made


def test_a_graded_item_brings_its_due_date_and_gets_its_grades(
    lms, course, term, set_quiz, committed
):
    set_quiz()
    page, last_day = text(open_picker(lms)), term.weeks[1].last_day
    assert f"due {last_day.day} {last_day:%B %Y}, 23:59 UTC" in page
    assert page.count(f'value="{QUIZ}"') == 1
    (link,) = pick(lms, ECHO)
    assert link["submission"] == {"endDateTime": f"{last_day}T23:59:00+00:00"}
    jane = Client()
    assert launch(jane, lms, link=link["title"])["Location"] == ECHO
    assert link["title"] in text(jane.get(ECHO))
    committed(decide(course.school_class.columns.get(title=link["title"]), "jane", 1))
    assert lms.grade(link["title"], "u-jane")[0] == 1


def test_a_week_opens_in_the_plan_of_the_class_that_the_course_has(
    lms, course, term, ines, instructor
):
    assert [link["title"] for link in pick(lms, "plan", "plan#week-2", "plan#week-4")] == [
        "Plan of the term",
        "Week 2",
    ]
    jane, plan = Client(), f"/classes/{course.school_class_id}/plan/"
    assert launch(jane, lms, link="Plan of the term")["Location"] == plan
    assert launch(jane, lms, link="Week 2")["Location"] == f"{plan}#week-2"
    assert 'id="week-2"' in text(jane.get(plan, follow=True))

    lms.copy_course()
    assert launch(jane, lms, link="Week 2")["Location"] == "/", "it has no class yet"
    assert "Weeks of your plan" not in text(open_picker(lms))
    first_day = term.weeks[0].first_day + datetime.timedelta(weeks=26)
    copy = copies.copy(
        course.school_class, instructor, name="Next", opens_on=first_day, time_zone="UTC"
    )
    ines.post(launch(ines, lms, "u-ines", "Week 2")["Location"], {"class": copy.pk})
    assert Course.objects.last().school_class == copy
    assert launch(jane, lms, link="Week 2")["Location"] == f"/classes/{copy.pk}/plan/#week-2"


@only_canvas
def test_the_instructor_is_told_that_a_linked_item_is_no_longer_graded(lms, course, term, ines):
    (link,) = pick(lms, ECHO)
    editing.set_status(course.school_class, "exercise:echo", "required")
    page = ines.get(launch(ines, lms, "u-ines", link["title"])["Location"], follow=True)
    assert "the LMS gets no grades for it" in text(page)

"""The LMS's pages and its outbox take no more queries for more students and columns."""

from decimal import Decimal
from functools import partial

import pytest
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.classes import members
from academy.classes.models import JoinMethod
from academy.gradebook import cell_values
from academy.lti import outbox
from academy.lti.models import Course, Identity, Platform, Score
from academy.operations.bench.term.lms import connect_course
from academy.quiz_management import scheduling
from lessons.models import Quiz

pytestmark = [pytest.mark.slow, pytest.mark.django_db]


def count_queries(act):
    with CaptureQueriesContext(connection) as captured:
        act()
    return len(captured)


@pytest.fixture
def grow(taught, person):
    """Adds as many students as quizzes, all with marks, and connects the class anew."""
    school = taught()

    def add(numbers):
        for number in numbers:
            members.enrol(school, person(f"student-{number}"), JoinMethod.CODE)
            quiz = Quiz.objects.create(name=f"quiz-{number}", title=f"Q{number}", is_asked=False)
            rules = {"results": "at_once"}
            scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(10), weight=Decimal(1))
        for column in school.columns.all():
            for enrolment in school.memberships.filter(role="student"):
                cell_values.record_decision(
                    column, enrolment.user, "override", actor=None, reason="r", points=Decimal(7)
                )
        Platform.objects.all().delete()
        Identity.objects.all().delete()
        connect_course(school)
        return Course.objects.get()

    return add


def test_comparing_a_course_with_its_outbox_takes_the_same_queries_at_two_sizes(grow):
    def compare(course):
        Score.objects.update(points=0)
        queries = count_queries(lambda: outbox.update(course.line_items.all()))
        return queries, Score.objects.filter(points=7, state="waiting").count()

    queries, changed = compare(grow([0]))
    assert changed == 1
    assert compare(grow([1, 2, 3])) == (queries, 16)


def test_the_pages_take_the_same_queries_at_two_sizes(grow, as_user, instructor, administrator):
    ines, adam = as_user(instructor), as_user(administrator)

    def visit_pages(course):
        home, column = f"/classes/{course.school_class_id}/lms/", course.line_items.first().column
        pages = [
            (ines, home),
            (ines, f"{home}{course.pk}/{column.pk}/"),
            (adam, "/admin/lti/identity/"),
            (adam, f"/admin/lti/platform/{course.platform_id}/delete/"),
        ]
        assert {client.get(path).status_code for client, path in pages} == {200}
        return [count_queries(partial(client.get, path)) for client, path in pages]

    assert visit_pages(grow([0])) == visit_pages(grow([1, 2, 3]))


def test_deleting_a_platform_counts_its_scores_and_does_not_list_them(grow, as_user, administrator):
    adam, path = as_user(administrator), f"/admin/lti/platform/{grow([0, 1]).platform_id}/delete/"
    page = adam.get(path).text
    assert "Scores: 4" in page and str(Score.objects.first()) not in page
    assert adam.post(path, {"post": "yes"}).status_code == 302
    assert not (Platform.objects.exists() or Score.objects.exists())

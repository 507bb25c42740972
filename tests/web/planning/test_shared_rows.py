"""Requests share the course and a plan until any of their rows changes."""

import pytest
from django.test import RequestFactory

from academy.classes.models import Membership, SchoolClass
from academy.planning import terms
from academy.planning.models import Item, ItemDates, Plan, Week
from academy.quizzes.models import PolicyOverride, QuizSchedule, SectionDates
from lessons.access import readers
from lessons.access.shared_rows import share_rows
from lessons.models import Audience, Lesson, Quiz
from tests.web.planning.plan_steps import days, make_plan, set_quiz

pytestmark = pytest.mark.usefixtures("lessons")


def in_request(load, method="GET"):
    return share_rows(lambda request: load())(RequestFactory().generic(method, "/"))


def test_only_readers_share_the_course_and_a_limited_lesson_closes_at_once(client):
    first, second, edited = (
        in_request(readers.list_published, method)[0] for method in ("GET", "GET", "POST")
    )
    assert first is second is not edited
    assert client.get("/lessons/9.1/").status_code == 200
    Lesson.objects.filter(number="9.1").update(audience=Audience.DATED)
    assert client.get("/lessons/9.1/").status_code == 404


def test_every_change_of_a_plan_shows_in_the_next_request(taught, alice, django_assert_num_queries):
    school = make_plan(taught(alice))
    schedule, section = set_quiz(school, due_at=days(1)), school.sections.create(name="Monday")
    Membership.objects.filter(user=alice).update(section=section)
    report = Item.objects.get(name="Report")

    def describe():
        (term,) = terms.list_terms(alice)
        return [week.topic for week in term.weeks] + [
            (entry.title, entry.due_at, entry.schedule and entry.schedule.quiz.title)
            for entry in term.entries
        ]

    for change in (
        lambda: SchoolClass.objects.update(time_zone="Asia/Tokyo"),
        lambda: Plan.objects.update(first_day=days(-9).date()),
        lambda: Week.objects.update(topic="Clocks"),
        lambda: ItemDates.objects.create(item=report, section=section, due_at=days(20)),
        lambda: Item.objects.filter(name="echo").delete(),
        lambda: QuizSchedule.objects.update(due_at=days(2)),
        lambda: SectionDates.objects.create(schedule=schedule, section=section, due_at=days(3)),
        lambda: Quiz.objects.update(title="Midterm"),
        lambda: Lesson.objects.filter(number="9.2").update(published=None),
    ):
        before = in_request(describe)
        change()
        assert before != in_request(describe) == describe()
    with django_assert_num_queries(4):  # two versions, the enrolment and its extensions
        shared = in_request(describe)
    PolicyOverride.objects.create(schedule=schedule, user=alice, due_at=days(4))
    assert shared != in_request(describe) == describe()

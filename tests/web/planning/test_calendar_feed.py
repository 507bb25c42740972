"""The feed of a student's deadlines."""

from datetime import UTC, datetime, timedelta
from decimal import Decimal

import icalendar
import pytest
from django.test import Client
from django.utils import timezone

from academy.audit.models import Entry
from academy.classes import members
from academy.planning.models import Plan
from academy.quiz_management import scheduling
from academy.quizzes.models import PolicyOverride, QuizSchedule
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.rule_cases import set_exam

pytestmark = pytest.mark.django_db


def march(day):
    return datetime(2099, 3, day, 22, 59, tzinfo=UTC)


def address_of(client):
    return client.post("/calendar/", {"do": "new"}, follow=True).context["address"]


def events(address):
    response = Client().get(address)
    assert response["Content-Type"] == "text/calendar; charset=utf-8"
    assert max(map(len, response.content.split(b"\r\n"))) <= 75
    calendar = icalendar.Calendar.from_ical(response.content)
    assert calendar.subcomponents  # RFC 5545, 3.6 asks for at least one
    found = calendar.walk("VEVENT")
    return {str(one["uid"]): (str(one["summary"]), one["dtstart"].dt) for one in found}


@pytest.mark.quick
def test_each_student_gets_their_own_deadlines(alice, bob, person, taught, as_user, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    name = "Systèmes; a, b\nEND:VEVENT " + "é" * 60
    school, quiz = taught(alice, bob, name=name, time_zone="Europe/Berlin"), Quiz.objects.get()
    rules = {"due_at": march(10), "closes_at": march(12)}
    schedule = scheduling.set_quiz(school, quiz, rules=rules, points=Decimal(1), weight=Decimal(1))
    plan = Plan.objects.create(school_class=school, first_day=march(1).date())
    report = {"kind": "date", "name": "Report", "has_own_dates": True, "due_at": march(20)}
    plan.items.create(week=plan.weeks.create(position=0), **report)
    hers, his = address_of(as_user(alice)), address_of(as_user(bob))
    before = events(hers)
    assert list(before.values()) == [
        (f"Due: {quiz} ({name})", march(10)),
        (f"Closes: {quiz} ({name})", march(12)),
        (f"Due: Report ({name})", march(20)),
    ]
    PolicyOverride.objects.create(schedule=schedule, user=alice, due_at=march(11), reason="Ill")
    assert [events(hers)[uid][1].day for uid in before] == [11, 12, 20]
    assert events(his) == before
    assert "Due: Report" in as_user(bob).get("/calendar/").content.decode()
    assert events(address_of(as_user(person("charlie")))) == {}
    members.archive(school)
    assert events(hers) == {}


@pytest.mark.parametrize("has_plan", [False, True])
def test_a_sitting_lasts_from_its_opening_to_the_students_own_end(
    alice, bob, taught, as_user, lesson_source, has_plan
):
    def list_spans(address):
        found = icalendar.Calendar.from_ical(Client().get(address).content).walk("VEVENT")
        return {one.uid.removesuffix("@testserver"): (one.start, one.end) for one in found}

    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    school, minute = taught(alice, bob, time_zone="UTC"), timedelta(minutes=1)
    start = timezone.now().replace(microsecond=0) - minute
    end = start + 105 * minute
    if has_plan:
        Plan.objects.create(school_class=school, first_day=start.date()).weeks.create(position=0)
    exam = set_exam(school, opens_at=start, due_at=end, closes_at=end, time_limit_s=3600)
    hers, his = address_of(as_user(alice)), address_of(as_user(bob))
    PolicyOverride.objects.create(schedule=exam, user=bob, time_limit_s=5400, reason="Ill")
    due = f"quiz-{exam.pk}-due"  # as subscribed calendars know it
    assert list_spans(hers) == {due: (start, end)}
    assert list_spans(his) == {due: (start, end + 30 * minute)}
    page = as_user(alice).get("/calendar/").text  # while it runs
    assert "Exam: Midterm" in page and f"{start:%H:%M} " in page and f"{end:%H:%M} " in page
    early = start - timedelta(days=7)
    QuizSchedule.objects.update(opens_at=early)
    assert list_spans(hers) == {f"quiz-{exam.pk}-opens": (early, early), due: (end, end)}


@pytest.mark.quick
def test_an_address_ends_when_it_is_replaced_or_switched_off(alice, as_user, client):
    assert client.post("/calendar/")["Location"].startswith("/accounts/login/")
    own = as_user(alice)
    old, new = address_of(own), address_of(own)
    assert (client.get(old).status_code, client.get(new).status_code) == (404, 200)
    trail = Entry.objects.filter(content_type__model="feed")
    assert trail.count() == 2
    assert new.split("/")[-2] not in str(list(trail.values()))
    own.post("/calendar/", {"do": "off"})
    assert client.get(new).status_code == 404
    last = address_of(own)
    type(alice).objects.update(is_active=False)
    assert client.get(last).status_code == 404

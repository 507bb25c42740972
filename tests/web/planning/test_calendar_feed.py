"""The feed of a student's deadlines."""

from datetime import UTC, datetime
from decimal import Decimal

import icalendar
import pytest
from django.test import Client

from academy.audit.models import Entry
from academy.classes import members
from academy.planning.models import Plan
from academy.quiz_management import scheduling
from academy.quizzes.models import PolicyOverride
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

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

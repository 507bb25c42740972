"""One page says what a student has done and what is next, and Continue is the same everywhere."""

import re
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test.utils import CaptureQueriesContext
from django.utils import timezone

from academy.exercises.models import Achievement
from academy.planning.models import Item, Plan, Week
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import QuizSchedule
from labs.models import ChallengePassed
from labs.runs import known_labs
from lessons.models import Audience, Lesson, Quiz
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.studio_cases import pass_brief
from tests.web.learning.small_course import (
    follow_continue,
    next_on,
    publish_small_course,
    submit_blank,
)


@pytest.fixture
def lessons(db, monkeypatch):
    return publish_small_course(monkeypatch)


@pytest.fixture
def hers(as_user, alice, lessons):
    return as_user(alice)


def select(client, selector, address="/progress/"):
    page = BeautifulSoup(client.get(address).text, "html.parser")
    return [" ".join(element.text.split()) for element in page.select(selector)]


def make_plan(school, *weeks):
    plan = Plan.objects.create(school_class=school, first_day=timezone.now().date())
    for n, lines in enumerate(weeks):
        week = Week.objects.create(plan=plan, position=n)
        for position, (kind, name) in enumerate(map(str.split, lines)):
            Item.objects.create(plan=plan, week=week, position=position, kind=kind, name=name)
    return school


@pytest.mark.quick
def test_every_address_shows_the_same_page_which_counts_pages_and_tasks(hers, alice, lessons):
    tracking.record_reading(alice, lessons[0], ["a"], at="a")
    submit_blank(alice, "check-9-1")
    [page], *others = (select(hers, "main", address) for address in ("/progress/", "/path/", "/"))
    assert others == [[page], [page]]
    assert "1 of 6 pages read, 1 of 5 tasks done" in page
    assert not re.search(r"\b(section|step|guide)s?\b", page)


def test_continue_is_the_same_everywhere(hers, alice, taught, lessons):
    school = make_plan(taught(alice), ["page 9.1/a", "page 9.1/c"])
    tracking.record_reading(alice, lessons[0], ["a"], at="a")
    tracking.record_reading(alice, lessons[2], ["a"], at="b")  # a look at a later lesson
    assert follow_continue(hers) == "/lessons/9.1/page/c/"
    for address in (
        *("/progress/", f"/classes/{school.pk}/", "/lessons/9.1/page/d/"),
        *("/labs/raft/", "/exercises/lock/", "/studio/briefs/bank/"),
    ):
        assert next_on(hers, address) == "/lessons/9.1/page/c/"
        assert select(hers, "a[rel=next]", address) == ["Continue: 9.1 Page c, 1 min"]


@pytest.mark.parametrize(
    ("bookmark", "url"),
    [("9.2/c", "/lessons/9.2/page/c/"), ("9.2/d", "/lessons/9.3/page/a/")],
    ids=["on the route", "off the route"],
)
def test_a_visitor_has_one_continue_too(client, lessons, bookmark, url):
    client.cookies["section"] = bookmark
    assert follow_continue(client) == url
    assert {next_on(client, address) for address in ("/progress/", "/labs/raft/")} == {url}


def test_work_outside_the_route_is_listed_apart(hers, alice, lessons):
    tracking.record_reading(alice, lessons[1], ["a", "d"])
    pass_brief(alice, "bank")
    assert select(hers, "#next") == ["1 of 6 pages read, 0 of 5 tasks done"]
    assert select(hers, "#off-route .path-standing") == ["1 page and 1 task"]
    page, task = select(hers, "#off-route .done a")
    assert page == "9.2 Page d" and task.endswith("(design)")
    Lesson.objects.filter(number="9.2").update(audience=Audience.DATED)
    assert select(hers, "#off-route .done a") == [task]


def test_each_exercise_has_its_best_tier_and_the_next_one(hers, alice, bob):
    reached = [("echo", "Gold"), ("broadcast", "Silver"), ("broadcast", "Bronze")]
    for slug, tier in (*reached, ("counter", "Gold"), ("cache", "")):
        Achievement.objects.create(user=alice, slug=slug, kind="holds", tier=tier)
    Achievement.objects.create(user=bob, slug="lock", kind="holds")
    results = "[aria-labelledby=exercises] li"
    assert select(hers, f"{results} .path-chip") == ["Passed", "Silver", "Gold", "Passed"]
    assert select(hers, f"{results} .path-label") == [
        "Next: Gold, for at most 2 messages per operation and a latency of 500 ms.",
        "This is the best tier.",
        "Next: Bronze, for at most 2 messages per operation and a latency of 500 ms.",
    ]
    assert select(hers, "#off-route") == [] and "Nothing yet" not in select(hers, "main")[0]


def test_a_plan_lists_each_lesson_once_with_what_is_done(hers, alice, taught, lessons):
    school = make_plan(taught(alice), ["page 9.2/a", "exercise echo", "page 9.1/a"], ["page 9.2/b"])
    slots = Quiz.objects.get(name="check-9-1").slots
    exam = Quiz.objects.create(name="exam", title="Midterm", is_exam=True, slots=slots)
    QuizSchedule.objects.create(quiz=exam, school_class=school, due_at=timezone.now())
    tracking.record_reading(alice, lessons[1], ["a"])
    assert select(hers, "#course summary") == [
        "9.2 Lesson 9.2 1 of 2 pages read 0 of 1 task done",
        "9.1 Lesson 9.1 1 min",
    ]
    assert select(hers, "#next") == ["1 of 3 pages read, 0 of 2 tasks done"]
    assert select(hers, ".path-others a") == ["9.3 Lesson 9.3"]


def test_graded_work_stays_listed_and_only_for_its_student(hers, as_user, alice, bob, taught):
    school = taught(alice, bob)
    for quiz in Quiz.objects.all():
        QuizSchedule.objects.create(quiz=quiz, school_class=school)
    attempt = lifecycle.begin(alice, Quiz.objects.get(name="check-9-1"), school)
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    long_ago = timezone.now() - timedelta(days=30)
    QuizSchedule.objects.exclude(quiz=attempt.quiz).update(due_at=long_ago, closes_at=long_ago)
    graded = f"[aria-labelledby=graded-{school.pk}]"
    assert select(hers, f"{graded} summary b", "/") == ["1 of 2 done"]
    assert select(hers, f"{graded} .done a") == [str(attempt.quiz)]
    assert select(hers, f"{graded} li .work-chip") == select(hers, f"{graded} .late") == ["missed"]
    assert select(as_user(bob), f"{graded} summary b") == ["0 of 2 done"]
    assert select(as_user(school.created_by), graded) == []


def test_mastery_lists_the_concepts_by_level(hers, as_user, alice, bob, lesson_source):
    revisions.take_file(lesson_source("8.5"))  # it teaches the question's concept
    submit_blank(alice, "check-9-1")
    assert select(hers, "[aria-labelledby=mastery] summary") == ["1 concept to review"]
    assert select(hers, ".path-mastery span") == ["0 % from 1 result"]
    assert select(as_user(bob), ".path-mastery") == []


def test_more_work_costs_no_more_queries(as_user, alice, bob, lessons):
    for user, count in ((alice, 1), (bob, 3)):
        for lesson in lessons[:count]:
            tracking.record_reading(user, lesson, ["b", "d"])
        for lab in map(known_labs.find, ("raft", "caching", "sharding")[:count]):
            name = lab.challenges[0].name
            ChallengePassed.objects.create(user=user, lab=lab.slug, challenge=name, t_us=1)
    counts = []
    for client in (as_user(alice), as_user(bob)):
        client.get("/progress/")
        with CaptureQueriesContext(connection) as queries:
            labs = select(client, ".path-labs > li")
        counts.append((len(labs), len(queries)))
    assert counts == [(1, counts[0][1]), (3, counts[0][1])]

"""A student's home page, Next, class page and calendar follow the plan of their class."""

import re
from datetime import timedelta
from html import unescape

import icalendar
import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from academy.classes import members
from academy.classes.models import Membership
from academy.planning.models import Item, ItemDates, Week
from academy.quiz_management import graded_items
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import PolicyOverride, QuizSchedule, SectionDates
from lessons.content.route_lines import Line
from lessons.models import Audience, Lesson
from lessons.progress import tracking
from tests.web.learning.small_course import next_on, submit_blank, walk
from tests.web.planning.plan_steps import days, make_plan, set_quiz

pytestmark = pytest.mark.usefixtures("lessons")


def address(name):
    return "/lessons/{}/page/{}/".format(*name.split("/"))


@pytest.fixture
def school(taught, alice):
    return make_plan(taught(alice))


@pytest.fixture
def hers(as_user, alice):
    return as_user(alice)


def read(user, *names):
    for number, section in (name.split("/") for name in names):
        tracking.record_reading(user, tracking.list_published([number])[0], {section})


def list_due(client, page="/"):
    """The addresses under each heading of the page."""
    parts = re.findall(r"<h3>(\w[\w ]*\w)(.*?)(?=<h3|</section>)", client.get(page).text, re.S)
    return {title: re.findall(r'href="([^"]*)"', unescape(rest)) for title, rest in parts}


def test_the_home_page_says_what_is_overdue_due_and_coming(school, hers, alice):
    read(alice, "9.2/a")
    assert list_due(hers) == {
        "Overdue": [address("9.2/b"), "/exercises/echo/"],
        "This week": [address(f"9.1/{id}") for id in "abc"],
        "Coming up": [],
        "Then": [address("9.3/a")],
    }
    home = hers.get("/").text
    assert "Week 2 of 3" in home and "Holiday" in home and "1 of 5 pages read" in home
    assert list_due(hers, "/calendar/") == {"Overdue": [address("9.2/b"), "/exercises/echo/"]}
    plan = hers.get(f"/classes/{school.pk}/").text
    assert "2 overdue" in plan and "Week 2, now" in plan and "Report" in plan
    assert "Page a and 1 more page" in hers.get("/lessons/9.1/").text


def test_next_follows_the_plan_and_passes_over_optional_items(school, hers):
    pages = [address(one) for one in ("9.2/a", "9.2/b", "9.1/a", "9.1/c", "9.3/a")]
    assert walk(hers) == [*pages[:2], "/exercises/echo/", *pages[2:]]
    assert next_on(hers, address("9.1/b")) == address("9.1/c")
    # A page that the plan leaves out leads back to where the student is, not on to lesson 9.3.
    assert next_on(hers, address("9.2/c")) == address("9.2/a")


def test_next_goes_past_skipped_work_which_stays_overdue(school, hers, alice):
    read(alice, "9.2/a", "9.2/b", "9.1/a")
    assert next_on(hers, "/") == address("9.1/c")
    read(alice, "9.1/c")
    assert next_on(hers, "/") == address("9.3/a")
    assert list_due(hers)["Overdue"] == ["/exercises/echo/"]


def test_two_classes_are_merged_week_by_week(school, taught, hers, alice):
    weeks = (["page 9.3/b", "page 9.2/a"], [], ["page 9.3/c"])
    make_plan(taught(alice, name="Databases"), weeks, began_days_ago=9)
    order = ("9.2/a", "9.2/b", "9.3/b", "9.1/a", "9.1/c", "9.3/c", "9.3/a")
    assert [one for one in walk(hers) if "echo" not in one] == list(map(address, order))
    home = hers.get("/").text
    assert "Due in Systems" in home and "Due in Databases" in home


def test_a_route_that_is_preferred_to_the_plan_keeps_its_deadlines(taught, hers, alice):
    hers.post("/path/routes/", {"route": "build"})
    make_plan(taught(alice))
    assert next_on(hers, "/") == address("9.2/a")  # the choice was made without knowing the plan
    hers.post("/path/routes/", {"route": "build"})
    assert next_on(hers, "/") == address("9.1/a")
    assert "Overdue" in list_due(hers) and "Follow the plan" in hers.get("/").text
    hers.post("/path/routes/", {"route": "class/plan"})
    assert next_on(hers, "/") == address("9.2/a")


def test_a_stranger_has_nothing_of_the_plan(school, as_user, bob):
    his = as_user(bob)
    assert "does not exist" in his.post("/path/routes/", {"route": "class/plan"}, follow=True).text
    assert not any("Systems" in his.get(one).text for one in ("/", "/path/", "/lessons/9.1/"))


def test_graded_work_has_the_students_own_dates(school, hers, alice):
    submit_blank(alice, "check-9-1")  # practice does not count
    quiz, schedule = "/quizzes/check-9-1/", set_quiz(school, due_at=days(-5), closes_at=days(-4))
    assert quiz in list_due(hers)["Overdue"] and "missed" in hers.get("/").text
    assert quiz not in walk(hers)
    evening = school.sections.create(name="Evening")
    Membership.objects.filter(user=alice).update(section=evening)
    SectionDates.objects.create(schedule=schedule, section=evening, due_at=days(1))
    assert quiz in list_due(hers)["This week"] and quiz in walk(hers)
    PolicyOverride.objects.create(schedule=schedule, user=alice, due_at=days(40), reason="Ill")
    assert list_due(hers)["Later"] == [quiz]
    attempt = lifecycle.begin(alice, schedule.quiz, school)
    assert "in progress" in hers.get("/").text
    lifecycle.submit(attempt.pk, alice, attempt.submit_key, {})
    assert not any(quiz in links for links in list_due(hers).values())


def test_work_from_which_a_student_is_exempt_is_not_overdue(school, hers, alice):
    schedule = graded_items.grade(school, Line("exercise", "echo"), due_at=days(1))
    assert "/exercises/echo/" in walk(hers)
    QuizSchedule.objects.update(due_at=days(-4), closes_at=days(-4))
    assert "/exercises/echo/" in list_due(hers)["Overdue"] and "/exercises/echo/" not in walk(hers)
    school.gradebook_events.create(user=alice, column=schedule.column, max=1, state="exempt")
    assert "/exercises/echo/" not in list_due(hers)["Overdue"]


def test_dates_alone_leave_the_route_as_it_is(taught, hers, alice):
    school = make_plan(taught(alice), [["lesson 9.2", "lesson 9.3", "date Report"]], route="")
    Item.objects.update(has_own_dates=True, due_at=days(-30))
    evening = school.sections.create(name="Evening")
    Membership.objects.filter(user=alice).update(section=evening)
    ItemDates.objects.create(item=Item.objects.get(name="9.3"), section=evening, due_at=days(20))
    assert list_due(hers) == {"Overdue": ["/lessons/9.2/"], "Coming up": ["/lessons/9.3/"]}
    assert next_on(hers, "/") == address("9.1/a") and "Week" not in hers.get("/").text
    ItemDates.objects.update(due_at=days(-20))  # however old, a date does not end the class
    assert list_due(hers) == {"Overdue": ["/lessons/9.2/", "/lessons/9.3/"]}
    read(alice, *(f"9.{n}/{id}" for n in (2, 3) for id in "abc"))
    assert "Overdue" not in list_due(hers)


@pytest.mark.parametrize("ending", ["archived", "finished"])
def test_a_class_that_is_over_only_keeps_its_page(ending, taught, hers, alice):
    school = make_plan(taught(alice), began_days_ago=43 if ending == "finished" else 10)
    if ending == "archived":
        members.archive(school)
    assert next_on(hers, "/path/") == address("9.1/a") and list_due(hers, "/path/") == {}
    page = hers.get(f"/classes/{school.pk}/").text
    assert address("9.2/a") in page and "overdue" not in page.lower()


def test_the_feed_has_one_event_for_each_week(school, hers):
    schedule = set_quiz(school, due_at=days(2))
    feed = hers.post("/calendar/", {"do": "new"}, follow=True).context["address"]

    def list_events():
        found = icalendar.Calendar.from_ical(Client().get(feed).content).walk("VEVENT")
        return {str(one["summary"]).removesuffix(" (Systems)"): one for one in found}

    before = list_events()
    assert list(before) == ["Due: Week 1", f"Due: {schedule.quiz}", "Due: Week 2", "Due: Week 3"]
    assert str(before["Due: Week 2"]["description"]).startswith("Page a\nPage b (optional)\n")
    Week.objects.filter(is_holiday=True).delete()
    old, new = before["Due: Week 3"], list_events()["Due: Week 3"]
    assert (old["uid"], old["dtstart"].dt - timedelta(weeks=1)) == (new["uid"], new["dtstart"].dt)


def test_a_longer_plan_costs_no_more_queries(taught, as_user, alice, bob):
    kinds = ["page 9.1/a", "quiz check-9-1", "exercise echo"]
    make_plan(taught(alice), [kinds, []])
    make_plan(taught(bob), [kinds, *([f"page 9.{n}/{id}"] for n in (2, 3) for id in "abcd")])
    counts = []
    for client in (as_user(alice), as_user(bob)):
        client.get("/")
        with CaptureQueriesContext(connection) as queries:
            client.get("/")
        counts.append(len(queries))
    assert counts[0] == counts[1]


def test_a_lesson_that_is_held_back_shows_only_its_number_and_dates(school, hers):
    Lesson.objects.filter(number="9.3").update(audience=Audience.DATED)
    coming = hers.get("/").text.partition("<h3>Then")[2].partition("</section>")[0]
    assert "Lesson 9.3" in coming and "opens" in coming and "Page a" not in coming
    assert next_on(hers, address("9.1/c")) == "/path/end/"


def test_the_student_view_follows_the_plan(school, as_user, instructor):
    Lesson.objects.filter(number="9.3").update(audience=Audience.DATED)
    viewer = as_user(instructor)
    assert viewer.get(address("9.3/a")).status_code == 200
    assert "Week 2, now" in viewer.post(f"/classes/{school.pk}/student-view/", follow=True).text
    assert next_on(viewer, "/") == address("9.2/a") and "Overdue" in list_due(viewer)
    assert "I understand" in viewer.get(f"/classes/{school.pk}/").text
    assert "I understand" not in viewer.get("/lessons/9.1/").text
    assert "not open yet" in viewer.get(address("9.3/a")).text

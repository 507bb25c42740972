"""The header, tabs and overview of a class, for each role."""

import re
from datetime import timedelta
from decimal import Decimal

import pytest
from django.db.models import F
from django.utils.html import strip_tags

from academy.classes import codes, members, views
from academy.classes.models import Invitation, JoinMethod, Membership, Role
from academy.quiz_management import scheduling, waiting
from academy.quizzes.attempts import lifecycle
from academy.quizzes.attempts.lifecycle import Sent
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.marking import late_answers, marks
from academy.quizzes.models import Attempt, QuizSchedule
from academy.quizzes.schedules import policy
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.clock import travel_logged_in
from tests.quiz_source import ESSAY, quiz_of

pytestmark = pytest.mark.django_db
LINK = re.compile(r'<a href="([^"]+)"( aria-current="\w+")?>(.*?)</a>', re.S)
STAFF_PAGES = {
    "Overview": [],
    "Plan": [],
    "Progress": ["Students", "Lecture topics", "Statistics", "Gallery"],
    "Assessments": [],
    "Grades": [],
    "People": ["Members", "Announcements", "Inbox"],
}
INSTRUCTOR_PAGES = STAFF_PAGES | {
    "People": ["Members", "Sections", "Exceptions", "Announcements", "Inbox"],
    "Settings": ["General", "LMS", "Copy for next term"],
}
STUDENT_PAGES = {"Overview": [], "Grades": [], "Gallery": [], "Announcements": [], "Inbox": []}


@pytest.fixture
def school(taught, alice, bob, settings):
    settings.MAIL_HOST = "localhost"
    return taught(alice, bob)


@pytest.fixture
def assistant(school, person):
    tom = person("tom")
    members.enrol(school, tom, JoinMethod.CODE)
    Membership.objects.filter(user=tom).update(role=Role.ASSISTANT)
    return tom


@pytest.fixture
def schedule(school, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(ESSAY)))
    rules = {"time_limit_s": 600, "grace_s": 0, "results": "at_once"}
    return scheduling.set_quiz(
        school, Quiz.objects.get(), rules=rules, points=Decimal(4), weight=Decimal(1)
    )


def find_links(html, name):
    """(address, is current, words) of each link in the element with this class."""
    element = re.search(rf'<(nav|section) class="{name}[ "].*?</\1>', html, re.S)
    return [
        (url, bool(current), " ".join(strip_tags(words).split()))
        for url, current, words in LINK.findall(element[0] if element else "")
    ]


def find_current(html, name):
    return [words for _, is_current, words in find_links(html, name) if is_current]


def open_every_tab(client, school):
    """The pages under each tab. Every one must open, and must mark its tab and itself."""
    found = {}
    for url, _, tab in find_links(client.get(f"/classes/{school.pk}/").text, "class-tabs"):
        html = client.get(url, follow=True).text
        assert find_current(html, "class-tabs") == [tab]
        pages = find_links(html, "class-pages")
        found[tab] = [words for _, _, words in pages]
        for address, _, words in pages[1:]:
            html = client.get(address).text
            assert find_current(html, "class-tabs") == [tab]
            assert find_current(html, "class-pages") == [words]
    return found


def list_needs(client, school):
    """The words of each entry, whose link must open."""
    links = find_links(client.get(f"/classes/{school.pk}/").text, "needs")
    assert all(client.get(url).status_code == 200 for url, _, _ in links)
    return [words for _, _, words in links]


def test_each_role_has_the_tabs_that_it_can_open(as_user, school, instructor, assistant, alice):
    assert open_every_tab(as_user(instructor), school) == INSTRUCTOR_PAGES
    assert open_every_tab(as_user(assistant), school) == STAFF_PAGES
    assert open_every_tab(as_user(alice), school) == STUDENT_PAGES


def test_an_archived_class_offers_only_what_still_opens(as_user, school, instructor):
    members.archive(school)
    pages = open_every_tab(as_user(instructor), school)
    assert pages.keys() == INSTRUCTOR_PAGES.keys()
    assert pages["People"] == STAFF_PAGES["People"]
    assert pages["Settings"] == INSTRUCTOR_PAGES["Settings"]


def test_deeper_pages_keep_their_tab(as_user, school, schedule, instructor, alice):
    client, enrolment = as_user(instructor), school.memberships.get(user=alice).pk
    for path, tab in {
        "lecture/": "Overview",
        f"insight/{schedule.pk}/": "Progress",
        "gallery/shop/": "Progress",
        f"quizzes/{schedule.pk}/questions/": "Assessments",
        f"gradebook/students/{enrolment}/": "Grades",
        "roster/": "People",
        "invitations/mail/": "People",
        f"members/{enrolment}/runs/": "People",
    }.items():
        html = client.get(f"/classes/{school.pk}/{path}").text
        assert find_current(html, "class-tabs") == [tab], path
        assert "2 students" in html and html.count("<h1") == 1, path
    assert "class-tabs" not in client.get("/classes/").text


def test_a_refused_name_does_not_reach_the_header(as_user, school, instructor):
    form = {"name": "Renamed", "time_zone": "Mars/Olympus"}
    html = as_user(instructor).post(f"/classes/{school.pk}/settings/", form).text
    assert "There is no time zone" in html and ">Systems</a>" in html


@pytest.mark.parametrize("address", ["/classes/", "/classes/{}/"])
def test_an_instructor_without_a_password_is_reminded(as_user, school, instructor, address):
    assert "so that you can log in" not in as_user(instructor).get(address.format(school.pk)).text
    instructor.set_unusable_password()
    instructor.save()
    assert "so that you can log in" in as_user(instructor).get(address.format(school.pk)).text


def test_the_overview_lists_what_waits_for_each_role(
    as_user, school, schedule, instructor, assistant, alice, bob
):
    ines, overview = as_user(instructor), f"/classes/{school.pk}/"
    QuizSchedule.objects.update(closes_at=policy.now() + timedelta(days=365))  # keys wait for it
    assert "Nothing at the moment" in ines.get(overview).text
    hers, his = (lifecycle.begin(one, schedule.quiz, school) for one in (alice, bob))
    essay = Sent(answer="A split vote.", base_rev=0)
    lifecycle.submit(hers.pk, alice, hers.submit_key, {1: essay})
    marks.grade(hers.pk)
    Attempt.objects.filter(pk=his.pk).update(started_at=F("started_at") - timedelta(seconds=630))
    with pytest.raises(AttemptOver):
        lifecycle.save(his.pk, bob, 1, essay)
    Invitation.objects.create(school_class=school, name="Alice")

    to_mark, match = f"1 answer to mark in {schedule.quiz}", "1 roster match to confirm"
    assert list_needs(ines, school) == [to_mark, f"1 late answer waiting in {schedule.quiz}", match]
    assert "Nothing at the moment" not in ines.get(overview).text
    assert list_needs(as_user(assistant), school) == [to_mark]
    assert "Needs you" not in as_user(alice).get(overview).text
    later = policy.now() + waiting.LATE_MENTIONED_FOR
    travel_logged_in(ines, later)
    assert f"1 late answer waiting in {schedule.quiz}" in list_needs(ines, school)
    late_answers.decline(schedule, [his], later)
    assert list_needs(ines, school) == [to_mark, match]


def test_a_new_class_shows_the_next_steps_until_it_has_students_and_work(
    as_user, taught, school, schedule, instructor
):
    client, empty = as_user(instructor), taught(name="Empty")
    html = client.get(f"/classes/{empty.pk}/").text
    assert "Next steps" in html and codes.spelled(empty.join_code) in html
    assert "<span>Done</span>" not in html
    members.enrol(empty, school.memberships.filter(role=Role.STUDENT)[0].user, JoinMethod.CODE)
    assert "Add your students <span>Done</span>" in client.get(f"/classes/{empty.pk}/").text
    assert "Next steps" not in client.get(f"/classes/{school.pk}/").text


def test_the_one_list_of_classes_shows_an_administrator_every_class(
    as_user, taught, school, administrator, monkeypatch
):
    members.archive(taught(name="Algorithms"))
    client = as_user(administrator)
    listed = client.get("/admin/classes/schoolclass/", follow=True)
    assert listed.redirect_chain == [("/classes/", 302)]
    assert listed.text.index(">Systems<") < listed.text.index(">Algorithms<")
    assert "3 members, created by ines" in listed.text
    found = client.get("/admin/classes/schoolclass/?q=algo", follow=True).text
    assert ">Algorithms<" in found and ">Systems<" not in found
    assert "No other class has “x”" in client.get("/classes/?q=x").text
    monkeypatch.setattr(views, "CLASSES_PER_PAGE", 1)
    assert 'href="?q=s&amp;page=2"' in client.get("/classes/?q=s").text


def test_the_admin_has_the_bar_and_the_theme_of_the_site(as_user, instructor):
    client = as_user(instructor)
    client.cookies["theme"] = "dark"
    bars = [
        re.search(r'<header class="bar ui">.*?</header>', client.get(path).text, re.S)[0]
        for path in ("/classes/", "/admin/", "/admin/lessons/lesson/")
    ]
    assert len({re.sub(r'value="[^"]*"', "", bar) for bar in bars}) == 1
    assert "Theme: dark" in bars[1] and 'href="/admin/">Lessons<' in bars[1]


def test_a_class_without_a_plan_shows_its_next_deadlines(as_user, school, schedule, instructor):
    client, link = as_user(instructor), f"/quizzes/{schedule.pk}/open/"
    for days, is_listed in ((1, True), (-1, False)):
        QuizSchedule.objects.update(closes_at=policy.now() + timedelta(days=days))
        assert (link in client.get(f"/classes/{school.pk}/").text) == is_listed

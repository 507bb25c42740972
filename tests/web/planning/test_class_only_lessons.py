"""An instructor's own lesson, limited to the classes that plan it and held back until its date."""

from datetime import timedelta

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse
from django.utils import timezone

from academy.classes import members
from academy.classes.models import JoinMethod, Membership, Role, Section
from academy.learning import reviews
from academy.lti import content
from academy.planning import editing, openings, removals, terms
from academy.planning.catalogue import load_course
from academy.planning.models import Item, ItemDates, Plan, Week
from academy.quiz_management import graded_items
from academy.quizzes.attempts import lifecycle
from academy.quizzes.models import Attempt
from academy.site.refusals import Refused
from lessons.content.route_lines import Line
from lessons.media import store
from lessons.models import Audience, Lesson, Quiz, SectionRead
from lessons.progress import tracking
from lessons.publishing import revisions
from lessons.routes.steps import EVERYTHING
from tests.documents import picture
from tests.quiz_source import VOTES, quiz_of
from tests.studio_cases import QUESTION
from tests.web.learning.small_course import write_lesson
from tests.web.site.addresses import list_url_patterns

pytestmark = pytest.mark.django_db

SECRET = b"zebra"  # in the title of the lesson and of each of its parts
EXTRA = f"""
![A drawing](media:prose.png)

:::{{concept}} stripes
:name: Zebra stripes
A pattern.
:::

{quiz_of(VOTES.replace("five?", "five? ![a](media:prompt.png)"), QUESTION)}
""".replace(":title: ", ":title: Zebra ").replace("The kiosk", "Zebra kiosk")
PARTS = [
    "/lessons/9.1/",
    "/lessons/9.1/all/",
    "/lessons/9.1/page/first/",
    "/concepts/stripes/",
    "/concepts/?lesson=9.1",
    "/concepts/map/?concept=stripes",
    "/quizzes/check-9-1/",
    "/studio/briefs/q-kiosk/",
    "/media/prose.png",
]
LISTS = [
    "/",
    "/concepts/",
    "/concepts/majority/",
    "/quizzes/",
    "/practice/briefs/",
    "/progress/",
    "/search/?q=stripes",
]


@pytest.fixture
def own(db, lesson_source):
    store.keep({"prose.png": picture(), "prompt.png": picture()})
    revisions.take_file(lesson_source(number="8.5"))  # it teaches the questions' concept
    made = revisions.take_file(lesson_source(title="Zebra clocks", extra=EXTRA))[0]
    Lesson.objects.filter(pk=made.pk).update(audience=Audience.DATED)
    return Lesson.objects.get(pk=made.pk)


@pytest.fixture
def school(taught, alice):
    return taught(alice, time_zone="Pacific/Auckland")


def plan(school, week, kind="lesson", name="9.1"):
    """Three weeks, of which the one with the index 1 is now."""
    made = Plan.objects.create(school_class=school, first_day=ahead(days=-10).date())
    weeks = [Week.objects.create(plan=made, position=n) for n in range(3)]
    return Item.objects.create(plan=made, week=weeks[week], kind=kind, name=name)


def ahead(**time):
    return timezone.now() + timedelta(**time)


def find_parts(client):
    return [one for one in PARTS if client.get(one, follow=True).status_code == 200]


def find_mentions(client, addresses):
    return [one for one in addresses if SECRET in client.get(one, follow=True).getvalue().lower()]


def can_read(client):
    return client.get("/lessons/9.1/").status_code == 200


@pytest.mark.parametrize("who", ["visitor", "of another class", "before the date"])
def test_nothing_of_it_reaches_those_who_may_not_read_it(
    own, school, taught, client, alice, bob, who
):
    plan(school, week=2)
    plan(taught(bob, name="Other"), week=0, name="8.5")
    if who != "visitor":
        client.force_login(user := alice if who == "before the date" else bob)
        # Read while it was still public.
        tracking.record_reading(user, own, sections=["first"], at="first")
    assert find_parts(client) == []
    assert client.get("/media/prompt.png").status_code == 404
    named = {name for name, parameters in list_url_patterns() if not parameters}
    pages = {reverse(name) for name in named - {"readyz"}}
    pages |= {f"/classes/{school.pk}/", f"/classes/{school.pk}/plan/"}
    assert find_mentions(client, sorted({*LISTS, *pages, "/search/?q=zebrs"})) == []
    assert "/lessons/9.1/" not in client.get("/").text
    for action in ("/lessons/9.1/read/", "/quizzes/check-9-1/begin/"):
        assert client.post(action).status_code == 404
    report = {"lessons": {"9.1": {"sections": ["second-idea"]}}}
    client.post("/progress/read/", report, content_type="application/json")
    assert not SectionRead.objects.filter(section="second-idea").exists()


def test_from_its_date_the_class_has_all_of_it(own, school, as_user, alice):
    plan(school, week=1)
    hers = as_user(alice)
    assert find_parts(hers) == PARTS
    hers.post("/lessons/9.1/read/")
    assert find_mentions(hers, LISTS) == LISTS
    assert hers.get("/media/prose.png")["Cache-Control"] == "private, no-cache"
    assert hers.post("/quizzes/check-9-1/begin/").url.startswith("/attempts/")
    assert hers.get("/media/prompt.png").status_code == 200
    members.archive(school)
    assert can_read(hers)
    Membership.objects.filter(user=alice).update(dropped_at=timezone.now())
    assert not can_read(hers)


def test_a_student_is_told_the_date_and_staff_do_not_wait(
    own, school, as_user, alice, bob, instructor
):
    assert can_read(as_user(instructor))
    assert as_user(alice).get("/lessons/9.1/").status_code == 404
    plan(school, week=2, kind="page", name="9.1/first")
    held = as_user(alice).get("/lessons/9.1/")
    assert held.status_code == 403 and "In Systems, it opens on" in held.text
    members.enrol(school, bob, JoinMethod.CODE)
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    assert can_read(as_user(bob))
    Lesson.objects.update(audience=Audience.CLASSES)
    assert can_read(as_user(alice)) and not can_read(Client())


def test_it_opens_when_the_students_plan_says(own, school, as_user, alice, bob):
    def check(user, is_open):
        entry = terms.list_terms(user, load_course())[0].find("lesson:9.1")
        assert openings.list_openings(user)["9.1"].at == entry.opens_at
        assert can_read(as_user(user)) == is_open

    item, section = plan(school, week=2), Section.objects.create(school_class=school, name="A")
    members.enrol(school, bob, JoinMethod.CODE)
    Membership.objects.filter(user=bob).update(section=section)
    check(alice, False)
    dates = ItemDates.objects.create(item=item, section=section, opens_at=ahead(minutes=-1))
    check(alice, False)
    check(bob, True)
    Item.objects.update(has_own_dates=True)  # only the section has it
    assert as_user(alice).get("/lessons/9.1/").status_code == 404
    Item.objects.update(opens_at=ahead(hours=-1))
    ItemDates.objects.update(opens_at=ahead(hours=1))
    check(alice, True)
    check(bob, False)
    ItemDates.objects.filter(pk=dates.pk).update(opens_at=None, due_at=ahead(days=12))
    assert not can_read(as_user(bob))


def test_a_quiz_that_is_set_can_be_taken_without_opening_its_lesson(own, school, as_user, alice):
    plan(school, week=2, name="8.5")
    quiz, hers = Quiz.objects.get(), as_user(alice)
    schedule = graded_items.grade(school, Line("quiz", quiz.name), due_at=ahead(days=1))
    assert "Zebra clocks" not in hers.get("/quizzes/check-9-1/").text
    assert terms.list_terms(alice)[0].find("quiz:check-9-1").url == "/quizzes/check-9-1/"
    for opens_at, begun in (ahead(hours=1), 0), (None, 1):
        school.quiz_schedules.update(opens_at=opens_at)
        hers.post("/quizzes/check-9-1/begin/")
        assert Attempt.objects.count() == begun and not can_read(hers)
    Attempt.objects.update(state="abandoned")
    graded_items.ungrade(schedule)
    with pytest.raises(Refused, match="not open to you"):
        lifecycle.begin(alice, quiz)
    assert not reviews.keep_reviewable(alice, ["q-votes"])


def test_a_route_does_not_put_it_into_a_plan(own, school):
    term = editing.start(school, EVERYTHING, ahead(days=-30).date(), 3)
    assert {entry.lesson for entry in term.entries} - {""} == {"8.5"}


def test_a_stranger_does_not_learn_that_it_was_withdrawn(own, school, client, as_user, alice):
    plan(school, week=0)
    revisions.withdraw_lesson(Lesson.objects.get(number="8.5"), 1)
    assert SECRET not in client.get("/lessons/8.5/").content.lower()
    revisions.withdraw_lesson(own, 1)
    assert client.get("/lessons/9.1/").status_code == 404
    assert as_user(alice).get("/lessons/9.1/").status_code == 410


def test_an_lms_is_offered_it_only_for_a_class_that_plans_it(own, school, taught):
    def list_pages(school_class_id):
        return {one.page for group in content.offered(school_class_id).values() for one in group}

    plan(school, week=2)
    assert "/lessons/9.1/" in list_pages(school.pk)
    for other in (None, taught(name="Other").pk):
        assert list_pages(other).isdisjoint(PARTS)


def test_the_check_costs_a_page_at_most_one_query(own, school, as_user, alice):
    def count(address):
        with CaptureQueriesContext(connection) as queries:
            assert hers.get(address).status_code == 200
        return len(queries)

    plan(school, week=0)
    hers, pages = as_user(alice), ["/lessons/9.1/", "/", "/concepts/stripes/", "/quizzes/"]
    find_mentions(hers, pages)  # fills the caches
    limited = list(map(count, pages))
    Lesson.objects.update(audience=Audience.EVERYONE)
    count(pages[0])  # loads the changed course
    assert limited == [count(one) + 1 for one in pages]


def test_a_new_lesson_is_held_back_until_a_publisher_chooses_otherwise(
    as_user, client, instructor, alice, lesson_source
):
    staff, add = as_user(instructor), reverse("admin:lessons_lesson_add")
    proposed = staff.get(add).context["begun"]["audience"].value()
    editor = staff.post(add, {"number": "9.1", "title": "Clocks", "audience": proposed}).url
    form = staff.get(editor).context["form"].initial | {"source": lesson_source()}
    fields = {name: value for name, value in form.items() if value is not None}
    published = staff.post(editor, fields | {"action": "publish"}, follow=True)
    assert "from its week or date in their class’s plan" in published.text
    choice = reverse("admin:lessons_lesson_audience", args=[Lesson.objects.get().pk])
    assert choice in published.text
    as_user(alice).post(choice, {"audience": "everyone"})
    staff.post(choice, {"audience": "nobody"})
    revisions.take_file(lesson_source(title="From a file"))
    assert not can_read(client)
    staff.post(choice, {"audience": "everyone"})
    assert can_read(client)


def test_the_public_course_cannot_be_limited(as_user, instructor, lesson_source):
    built_in = revisions.take_file(lesson_source(number="8.5"))[0]
    choice = reverse("admin:lessons_lesson_audience", args=[built_in.pk])
    assert "hide nothing" in as_user(instructor).post(choice, {"audience": "dated"}).text
    assert not Lesson.objects.get().is_limited


@pytest.fixture
def paged(own, school):
    """Its first page has opened, and the others open next week."""
    source = write_lesson("9.1", b=EXTRA).replace("b: Page b", "b: Zebra page")
    revisions.take_file(source.replace("On b", "Zebra section").replace("Page c", "Zebra too"))
    first = plan(school, week=1, kind="page", name="9.1/a")
    week = first.plan.weeks.last()
    first.plan.items.create(week=week, kind="quiz", name="check-9-1")
    return first.plan.items.create(week=week, kind="page", name="9.1/b")


def test_a_later_page_is_hidden_although_its_lesson_has_opened(paged, school, as_user, alice):
    hers, later = as_user(alice), [one.replace("first", "b") for one in PARTS[2:]]
    later = [*(one for one in later if "?lesson" not in one), "/lessons/9.1/page/c/"]
    opened = ["/lessons/9.1/", "/lessons/9.1/all/", "/lessons/9.1/page/a/"]
    assert {hers.get(one, follow=True).status_code for one in opened} == {200}
    assert "3 more pages are not open yet" in hers.get(opened[0]).text
    assert "This page is not open yet" in hers.get(later[0]).text
    assert [one for one in later if hers.get(one, follow=True).status_code == 200] == []
    hers.post("/lessons/9.1/read/")
    assert [row.section for row in SectionRead.objects.all()] == ["a"]
    hers.post("/calendar/")
    named = {name for name, parameters in list_url_patterns() if not parameters} - {"readyz"}
    pages = {*map(reverse, named), *LISTS, *opened, f"/classes/{school.pk}/", "/search/?q=section"}
    pages.add(hers.get("/calendar/").context["address"])
    assert find_mentions(hers, sorted(pages)) == []
    assert "More of lesson 9.1" in hers.get(f"/classes/{school.pk}/").text
    assert hers.post("/quizzes/check-9-1/begin/").status_code == 404
    with pytest.raises(Refused, match="not open to you"):
        lifecycle.begin(alice, Quiz.objects.get())
    assert not reviews.keep_reviewable(alice, ["q-votes"])

    Item.objects.filter(pk=paged.pk).update(has_own_dates=True, opens_at=ahead(minutes=-1))
    hers = as_user(alice)
    assert {hers.get(one, follow=True).status_code for one in later} == {200}
    assert find_mentions(hers, opened) == opened


@pytest.mark.full
def test_a_page_that_is_removed_before_it_opens_stays_closed(paged, school, as_user, alice):
    def list_open(*ids):
        hers = as_user(alice)
        return [id for id in ids if hers.get(f"/lessons/9.1/page/{id}/").status_code == 200]

    removals.remove(school, ["page:9.1/b"])
    assert list_open("a", "b", "c") == ["a"]
    assert find_mentions(as_user(alice), ["/lessons/9.1/", "/lessons/9.1/all/", *LISTS]) == []
    source = Lesson.objects.get(number="9.1").published.source
    revisions.take_file(source.replace("{#b}", "{#later}").replace("b: Zebra", "later: Zebra"))
    assert Plan.objects.get().withheld_pages == ["9.1/b", "9.1/later"]
    assert list_open("a", "later", "c") == ["a"]

    removals.undo(school, paged.plan.removals.get().pk)
    editing.set_dates(school, "page:9.1/later", None, ahead(minutes=-1), ahead(days=9))
    assert list_open("later", "c") == ["later", "c"]
    removals.remove(school, ["page:9.1/later"])
    assert list_open("later", "c") == ["later", "c"]


def test_a_page_opens_with_the_earliest_of_a_students_classes(paged, taught, as_user, alice):
    plan(taught(alice, name="Other"), week=0)
    assert as_user(alice).get("/lessons/9.1/page/b/").status_code == 200


def test_the_plan_says_which_openings_hide_something(paged, school, as_user, instructor):
    address = f"/classes/{school.pk}/plan/"
    Item.objects.filter(pk=paged.pk).update(has_own_dates=True, opens_at=ahead(days=5))
    assert as_user(instructor).get(address).text.count("Hidden until it opens") == 2
    Lesson.objects.update(audience=Audience.EVERYONE)
    shown = as_user(instructor).get(address).text
    assert "Hidden until" not in shown and shown.count("Not hidden") == 1

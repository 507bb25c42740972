"""The staff's menu on a page: skipping it, adding a page after it, and what a class may see."""

import re
from datetime import timedelta

import pytest
from bs4 import BeautifulSoup
from django.utils import timezone

from academy.classes import holds, members
from academy.classes.models import JoinMethod, Membership, Role, SchoolClass, Section
from academy.lectures.models import Lecture
from academy.planning import copies, editing, terms
from academy.planning.class_reader import ClassReader
from academy.planning.models import Item, Plan, Week
from lessons.authoring.first_texts import append_page
from lessons.content.pages import divide
from lessons.content.text import parse
from lessons.course import modules
from lessons.models import Audience, Draft, Lesson
from lessons.progress import tracking
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of
from tests.web.learning.small_course import next_on, write_lesson

pytestmark = pytest.mark.django_db
A, B, C = (f"/lessons/9.1/page/{id}/" for id in "abc")
ADDED, SECOND = (f"/lessons/9.99/page/added-{n}/" for n in (1, 2))
PAGES = ["page:9.1/a", "page:9.1/b", "page:9.1/c"]
QUIZ = "quiz:check-9-1"
PROSE = "Zebras cross the wide river one after another in the early morning."


@pytest.fixture(autouse=True)
def lesson(db):
    return revisions.take_file(write_lesson("9.1", b=quiz_of(VOTES)))[0]


@pytest.fixture
def staff(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def school(taught, alice):
    return plan(taught(alice), *PAGES)


def plan(school, *keys):
    """The items are in next week."""
    made = Plan.objects.create(school_class=school, first_day=ahead(-1).date(), route="essentials")
    _, week = (Week.objects.create(plan=made, position=n) for n in range(2))
    for n, key in enumerate(keys):
        kind, name = key.split(":")
        Item.objects.create(plan=made, week=week, position=n, kind=kind, name=name)
    return school


def ahead(days):
    return timezone.now() + timedelta(days=days)


def list_keys(school):
    return [entry.key for entry in terms.load_term(school).entries]


def select(client, address, selector):
    page = BeautifulSoup(client.get(address).content, "html.parser")
    return [" ".join(element.text.split()) for element in page.select(selector)]


def act(client, school, action, page, follow=False, **data):
    return client.post(f"/classes/{school.pk}/plan/{action}-page/?page={page}", data, follow=follow)


def publish(author, change):
    own = Lesson.objects.get(number="9.99")
    source = change((own.drafts.first() or own.published).source)
    own.drafts.all().delete()
    revisions.publish_edit(own, source, author=author, base=own.revisions.count())


@pytest.fixture
def add(staff, instructor):
    def add_page(school, after, title="Zebras"):
        act(staff, school, "add", after)
        publish(instructor, lambda source: f"{source.replace('New page', title)}\n{PROSE}\n")

    return add_page


def test_the_menu_and_its_actions_follow_the_roles(
    school, staff, client, as_user, person, instructor, alice, bob
):
    members.enrol(school, bob, JoinMethod.CODE)
    Membership.objects.filter(user=bob).update(role=Role.ASSISTANT)
    colleague = person("carl", is_staff=True)
    colleague.groups.set(instructor.groups.all())
    entries = {"Skip for this class", "Add a page here", "Edit", "How the class did"}
    for reader, shown, status in (
        (as_user(bob), {"How the class did"}, 403),
        (as_user(colleague), {"Edit"}, 404),
        (as_user(alice), set(), 403),
        (client, set(), 302),
    ):
        assert entries.intersection(select(reader, B, ".staff-menu li :is(a, button)")) == shown
        for action, page in (("skip", "9.1/b"), ("include", "9.1/d"), ("add", "9.1/b")):
            assert act(reader, school, action, page).status_code == status
    assert entries <= set(select(staff, B, ".staff-menu li :is(a, button)"))
    assert act(staff, school, "skip", "9.1/nowhere").status_code == 404
    assert as_user(alice).post("/path/class/", {"class": school.pk}).status_code == 404
    assert list_keys(school) == PAGES and not Draft.objects.exists()


def test_staff_follow_the_class_that_they_choose(school, taught, staff):
    plan(taught(name="Newer"), "page:9.1/a", "page:9.1/c")
    assert next_on(staff, A) == C
    assert staff.post("/path/class/", {"class": school.pk, "next": A}).url == A
    assert next_on(staff, A) == B
    assert staff.post("/path/class/", {"class": 0, "next": "//example.org"}).url == "/"
    assert select(staff, A, ".outline-route")[0].startswith("Your route")


def test_a_skip_changes_one_class_and_is_undone(school, taught, staff, as_user, alice, bob):
    plan(taught(bob, name="Other"), *PAGES)
    staff.post("/path/class/", {"class": school.pk})
    page = act(staff, school, "skip", "9.1/b", follow=True).text
    assert "It has no graded work." in page and "Systems skips this page." in page
    assert (next_on(as_user(alice), A), next_on(as_user(bob), A)) == (C, B)
    assert "leaves this page out already" in act(staff, school, "skip", "9.1/b", follow=True).text
    act(staff, school, "include", "9.1/b")
    act(staff, school, "include", "9.1/d")
    assert list_keys(school) == [*PAGES, "page:9.1/d"]


@pytest.mark.parametrize("choice", ["keep", "remove"])
def test_a_skip_asks_about_graded_work(taught, staff, choice):
    school = plan(taught(), *PAGES, QUIZ)
    editing.set_status(school, QUIZ, "homework")
    counted = school.columns.filter(removed_at=None)
    assert "This page has graded work" in act(staff, school, "skip", "9.1/b").text
    assert list_keys(school) == [*PAGES, QUIZ]
    act(staff, school, "skip", "9.1/b", confirmed="", graded=choice)
    assert "page:9.1/b" not in list_keys(school)
    assert (QUIZ in list_keys(school)) == counted.exists() == (choice == "keep")
    act(staff, school, "include", "9.1/b")
    assert list_keys(school) == [*PAGES, QUIZ] and counted.exists()


def test_a_skip_names_the_graded_work_that_needs_the_page(taught, staff):
    concept = "\n:::{concept} stripes\n:name: Stripes\nA pattern.\n:::\n"
    quiz = quiz_of(VOTES.replace("majority", "stripes"))
    revisions.take_file(write_lesson("9.1", a=concept, b=quiz))
    school = plan(taught(), "lesson:9.1", QUIZ)
    editing.set_status(school, QUIZ, "homework")
    assert "needs what the page teaches" in act(staff, school, "skip", "9.1/a").text


@pytest.mark.parametrize("action", ["skip", "add"])
def test_a_whole_lesson_is_split_with_everybodys_dates(taught, staff, add, alice, bob, action):
    school = plan(taught(alice, bob), "lesson:9.1", "date:Report")
    section = Section.objects.create(school_class=school, name="Evening")
    Membership.objects.filter(user=alice).update(section=section)
    later = {"lesson:9.1": ahead(20).isoformat()}
    Membership.objects.filter(user=bob).update(plan_exceptions=later)
    editing.set_dates(school, "lesson:9.1", None, ahead(7), ahead(9))
    editing.set_dates(school, "lesson:9.1", section, ahead(8), ahead(10))

    def list_dates(key):
        views = [terms.load_term(school), *terms.list_terms(alice), *terms.list_terms(bob)]
        return [(term.find(key).opens_at, term.find(key).due_at) for term in views]

    before = list_dates("lesson:9.1")
    if action == "skip":
        act(staff, school, "skip", "9.1/b")
        between = []
    else:
        add(school, "9.1/a")
        between = ["page:9.99/added-1", "page:9.1/b"]
    assert list_keys(school) == ["page:9.1/a", *between, "page:9.1/c", "date:Report"]
    assert list_dates("page:9.1/a") == list_dates("page:9.1/c") == before
    assert len(set(before)) == 3


@pytest.mark.parametrize(("action", "button"), [("skip", "Skip for"), ("add", "Open the editor")])
def test_a_class_without_a_plan_is_offered_one_first(taught, staff, action, button):
    school = taught()
    offer = act(staff, school, action, "9.1/a").url
    assert "first needs a plan" in staff.get(offer).text and not Plan.objects.exists()
    start = {"route": "essentials", "first_day": ahead(0).date(), "week_count": 2}
    [label] = select(staff, staff.post(offer, start).url, "main button")
    assert label.startswith(button) and "page:9.1/a" in list_keys(school)


def test_a_new_plan_can_have_the_page_in_this_week(taught, staff):
    revisions.take_file(write_lesson("9.2"))
    school = taught()
    start = {"route": "essentials", "first_day": ahead(4).date(), "week_count": 2}
    staff.post(act(staff, school, "skip", "9.2/c").url, start | {"has_reached": "on"})
    term = terms.load_term(school)
    week = term.find_week(ahead(0))
    assert week.number == 2 and term.find_page("9.2/c") in week.entries


def test_an_added_page_is_part_of_the_lesson_for_its_class_alone(
    school, taught, add, client, as_user, alice, bob
):
    plan(taught(bob, name="Other"), *PAGES)
    add(school, "9.1/a")
    student = as_user(alice)
    assert (next_on(student, A), next_on(student, ADDED)) == (ADDED, B)
    for address in ("/lessons/9.1/", A, ADDED):
        assert select(student, address, "[data-route] a") == [
            "Page a",
            "Zebras",
            "Page b",
            "Page c",
        ]
    assert select(student, "/lessons/9.1/all/", "#class-pages a")[1] == "Zebras"
    assert "Added pages" not in student.get("/").text
    assert select(student, ADDED, ".kicker")[0].startswith("Page 2 of 4")
    assert select(student, "/search/?q=zebras", ".found-kind") == ["Lesson 9.1"]
    tracking.record_reading(alice, Lesson.objects.get(number="9.99"), ["added-1"])
    assert select(student, B, ".page-list .done a") == ["Zebras"]
    assert "1 of 4 pages read" in student.get("/").text
    for stranger in (as_user(bob), client):
        assert stranger.get(ADDED).status_code == 404
        for address in ("/", A, "/search/?q=river"):
            assert "9.99" not in stranger.get(address).text
    assert modules.find_free_number() == "9.2"


def test_lectures_and_handouts_have_the_added_pages_of_their_class(
    school, taught, add, staff, as_user, alice
):
    other = plan(taught(name="Other"), *PAGES)
    add(school, "9.1/a")
    for school_class in (school, other):
        handout = staff.get(f"/lessons/9.1/handout/?class={school_class.pk}")
        assert (PROSE in handout.text) == (school_class == school)
        staff.post(f"/classes/{school_class.pk}/lecture/page/", {"page": "9.99/added-1"})
    assert Lecture.objects.get().school_class == school
    staff.post("/path/class/", {"class": school.pk})
    assert select(staff, ADDED, "a[href^='/lessons/9.1/handout/']") == ["Print the lesson"]
    slide = as_user(alice).get(f"/classes/{school.pk}/lecture/").text
    assert "Zebras" in slide and "9.1 Lesson 9.1" in slide


def test_adding_again_loses_no_draft_and_leaves_no_empty_page(school, staff, instructor):
    assert act(staff, school, "add", "9.1/a").url.endswith("?at=added-1")
    assert act(staff, school, "add", "9.1/b").url.endswith("?at=added-1")
    Draft.objects.update(source=Draft.objects.get().source + PROSE)
    assert act(staff, school, "add", "9.1/b").url.endswith("?at=added-1")
    editor = act(staff, school, "add", "9.1/c").url
    assert "follows “9.1 Page c”, only for Systems" in select(staff, editor, "#reach")[0]
    assert PROSE in Draft.objects.get().source and list_keys(school) == PAGES
    publish(instructor, lambda source: append_page(source, "more", "Made in the editor"))
    ids = [key.partition("/")[2] for key in list_keys(school)]
    assert ids == ["a", "b", "added-1", "c", "added-2", "more"]


def test_next_term_inherits_added_pages_and_keeps_its_new_ones(
    school, add, staff, instructor, as_user, alice, bob
):
    add(school, "9.1/a")
    spring = copies.copy(
        school, instructor, name="Spring", opens_on=ahead(1).date(), time_zone="UTC"
    )
    members.enrol(spring, bob, JoinMethod.CODE)
    add(spring, "9.99/added-1", "Okapis")  # it quotes the first one, as a page cut from it would
    former, present = as_user(alice), as_user(bob)
    assert select(present, A, "[data-route] a")[:3] == ["Page a", "Zebras", "Okapis"]
    assert former.get(SECOND).status_code == 404
    for address in ("/", ADDED, "/lessons/9.99/all/", "/search/?q=river", "/progress/"):
        assert "Okapis" not in former.get(address, follow=True).text
    reach = [select(staff, address, "#edit-reach")[0] for address in (A, ADDED, SECOND)]
    assert "every class" in reach[0] and "only Systems and Spring." in reach[1]
    assert "only Spring." in reach[2]
    publish(instructor, lambda source: source.replace("added-2", "okapis"))
    assert select(present, A, "[data-route] a")[2] == "Okapis"
    publish(instructor, lambda source: source.replace(PROSE, "Other words.", 1))
    publish(instructor, lambda source: re.sub(r'"added-1": "", |## Zebras.*\n\n.*', "", source))
    assert former.get("/lessons/9.99/").status_code == 404 and next_on(former, A) == B


def test_added_pages_outlast_a_new_plan_and_are_withheld_from_colleagues(
    school, add, staff, administrator
):
    act(staff, school, "skip", "9.1/a")
    add(school, "9.1/a")
    assert list_keys(school)[0] == "page:9.99/added-1"
    start = {"route": "essentials", "first_day": ahead(0).date(), "week_count": 2}
    staff.post(f"/classes/{school.pk}/plan/start/", start)
    assert list_keys(school)[:2] == ["page:9.1/a", "page:9.99/added-1"]
    other = members.open_class(administrator, SchoolClass(name="Other"))
    assert [lesson.number for lesson in holds.select_withheld(other)] == ["9.99"]


def test_a_class_sees_a_held_back_page_once_all_its_sections_do(
    school, lesson, add, staff, as_user, alice, bob
):
    def list_titles(school_class=school):
        lesson.refresh_from_db()
        return [page.title for _, page in ClassReader(school_class).list_planned_pages(lesson)]

    add(school, "9.1/b")
    assert list_titles() == ["Page a", "Page b", "Zebras", "Page c"]
    Lesson.objects.filter(pk=lesson.pk).update(audience=Audience.DATED)
    assert list_titles() == list_titles(None) == []
    student = as_user(alice)
    assert student.get(ADDED).status_code == 404 and "Zebras" not in student.get("/").text
    section = Section.objects.create(school_class=school, name="Evening")
    members.enrol(school, bob, JoinMethod.CODE)
    Membership.objects.filter(user=bob).update(section=section)
    editing.set_dates(school, "page:9.1/a", None, ahead(-1), ahead(9))
    editing.set_dates(school, "page:9.1/b", section, ahead(-1), ahead(9))
    assert list_titles() == ["Page a"]
    assert act(staff, school, "skip", "9.1/c").status_code == 302
    editing.set_dates(school, "page:9.1/b", None, ahead(-1), ahead(9))
    assert [page.id for page in ClassReader(school).list_open_pages(lesson)] == ["a", "b"]


@pytest.mark.parametrize(
    "pages", ["pages: {a: First}\n", 'pages:\n  # ours\n  "a": First\n', "pages: {\n a: First\n}\n"]
)
@pytest.mark.parametrize("line_end", ["\n", "\r\n"])
def test_a_page_is_appended_however_the_others_are_listed(pages, line_end):
    source = f'---\nid: "9.9"\n{pages}title: T\n---\n# T\n\n## A\n\npages: none\n\n---\n\nEnd.'
    text = parse(append_page(source.replace("\n", line_end), "b", "Second"))
    assert not text.problems and [page.title for page in divide(text)] == ["First", "Second"]

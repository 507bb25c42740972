"""A page keeps its plans, routes, links, readers and questions when its lesson changes."""

import re
from datetime import date
from io import StringIO

import pytest
from django.core.management import call_command

from academy.exams.models import Exam
from academy.lti import page_links
from academy.lti.models import Course, Platform
from academy.planning import editing, terms
from academy.planning.catalogue import load_course
from lessons.item_bank.selection import map_sections
from lessons.models import Audience, Lesson, SectionRead
from lessons.progress import tracking
from lessons.publishing import page_uses, revisions
from lessons.routes import files
from lessons.routes.steps import list_steps
from tests.web.learning.small_course import make_route
from tests.web.planning.plan_steps import write_lesson

pytestmark = [pytest.mark.django_db, pytest.mark.clock("2027-01-04")]
ROUTE = make_route("essentials", "page 9.1/a", "page 9.1/b", "page 9.2/x")


def publish(*described):
    return revisions.take_file(write_lesson(*described))[0]


@pytest.fixture
def school(taught, alice, monkeypatch):
    monkeypatch.setattr(files, "read_folders", lambda: ({"essentials": ROUTE}, ()))
    tracking.record_reading(alice, publish("9.1", "a b=pq c"), {"b"})
    publish("9.2", "x")
    made = taught(alice, name="Autumn")
    editing.start(made, ROUTE, date(2037, 3, 16), 3)
    return made


def list_weeks(student):
    [term] = terms.list_terms(student)
    return [" ".join(entry.name for entry in week.entries) for week in term.weeks]


def list_route(route=ROUTE):
    return " ".join(step.name for step in list_steps(route, load_course()))


CUT, PASTE = ("9.1", "a c"), ("9.2", "x z=pq")
CASES = {
    "renamed": ([("9.1", "a z=pq c")], "9.1/z", True),
    "renamed and reordered": ([("9.1", "a c z=pq")], "9.1/z", True),
    "renamed often": ([("9.1", f"a z{n}=pq c") for n in range(10)], "9.1/z9", True),
    "renamed back": ([("9.1", "a z=pq c"), ("9.1", "a b=pq c")], "9.1/b", True),
    "rewritten": ([("9.1", "a z c")], "9.1/z", False),
    "split": ([("9.1", "a b=p q c")], "9.1/b 9.1/q", True),
    "split and renamed": ([("9.1", "a p q c"), ("9.1", "a p z=q c")], "9.1/p 9.1/z", True),
    "merged": ([("9.1", "a c=pqc")], "9.1/c", False),
    "deleted for another": ([("9.1", "a c", "moved: {b: '#c'}\n")], "9.1/c", False),
    "deleted and restored": ([CUT, ("9.1", "a b=pq c")], "9.1/b", True),
    "cut and pasted": ([CUT, PASTE], "9.2/z", True),
    "pasted and cut": ([PASTE, CUT], "9.2/z", True),
    "moved and split": ([CUT, PASTE, ("9.2", "x p q")], "9.2/p 9.2/q", True),
}


@pytest.mark.parametrize(("texts", "pages", "is_read"), CASES.values(), ids=CASES)
def test_everything_follows_a_page(school, alice, client, texts, pages, is_read):
    parts = [{"title": "Week 2", "week": 2, "pages": ["9.1/b"]}]
    Exam.objects.create(school_class=school, title="Midterm", minutes=30, parts=parts)
    for text in texts:
        publish(*text)
    first = pages.split()[0]
    assert list_weeks(alice) == ["9.1/a", pages, "9.2/x"]
    assert list_route() == f"9.1/a {pages} 9.2/x"
    assert Exam.objects.get().pages == pages.split()
    assert map_sections()["9.1/b"] == first
    shown = client.get("/lessons/9.1/page/b/", follow=True).context
    assert f"{shown['lesson'].number}/{shown['page'].id}" == first
    read = {"/".join(row) for row in SectionRead.objects.values_list("lesson__number", "section")}
    assert read.issuperset(pages.split()) == is_read


def test_two_planned_pages_that_are_merged_become_one_required_item(school, alice):
    editing.set_status(school, "page:9.1/a", "optional")
    publish("9.1", "a=apq c")
    assert list_weeks(alice) == ["9.1/a", "", "9.2/x"]
    assert terms.load_term(school).find("page:9.1/a").status == "required"
    assert list_route() == "9.1/a 9.2/x"


def test_a_deleted_page_is_skipped_and_its_address_opens_the_lesson(school, alice, client):
    publish(*CUT)
    assert list_weeks(alice) == ["9.1/a", "", "9.2/x"]
    assert client.get("/lessons/9.1/page/b/").url == "/lessons/9.1/"
    assert "9.1/b" not in map_sections()


@pytest.mark.parametrize("others", ["none", "main"])
def test_a_route_that_loses_its_only_page_of_a_lesson_takes_no_others(school, others):
    route = make_route("short", "page 9.2/x", "page 9.1/b", other_lessons=others)
    publish(*CUT)
    assert list_route(route) == "9.2/x"
    publish(*PASTE)
    assert list_route(route) == "9.2/x 9.2/z"


@pytest.mark.parametrize("matter", ["", "moved: {b: '9.3#b'}\n"])
def test_a_move_admits_no_class_to_a_limited_lesson(school, matter):
    publish("9.3", "b=pq")
    Lesson.objects.filter(number="9.3").update(audience=Audience.CLASSES)
    publish(*CUT, matter)
    assert not school.plan.items.filter(name__startswith="9.3").exists()


def test_a_route_that_is_edited_after_a_split_is_taken_as_written(school):
    publish("9.1", "a b=p q c")
    assert list_route(make_route("essentials", "page 9.1/b")) == "9.1/b"


@pytest.mark.parametrize(
    ("pages", "said"),
    [("a b=p q c", "is split into"), ("a=apq c", "is merged into “Page a”"), ("a c", "is deleted")],
)
def test_the_editor_shows_the_uses_before_it_publishes(school, admin_client, bob, pages, said):
    course = Course.objects.create(platform=Platform.objects.create(), school_class=school)
    page_links.record_links(course, ["/lessons/9.1/page/b/", "/quizzes/b/"])
    lesson, source = Lesson.objects.get(number="9.1"), write_lesson("9.1", pages)
    address = f"/admin/lessons/lesson/{lesson.pk}/change/"
    sent = {"action": "publish", "source": source, "base": 1, "pages_seen": "others"}
    asked = admin_client.post(address, sent)
    assert f"The page “Page b” {said}" in asked.text
    assert "an LMS link of Autumn, the plan of Autumn and the route Essentials" in asked.text
    assert lesson.revisions.count() == 1
    assert "Autumn" not in page_uses.describe_effects(source, bob).paragraphs[0]
    admin_client.post(address, sent | {"pages_seen": asked.context["pages"].token})
    assert lesson.revisions.count() == 2


def test_the_commands_name_the_uses_of_a_page_that_moves_between_files(school, alice, tmp_path):
    for number, pages in (CUT, PASTE):
        (tmp_path / f"{number}.md").write_text(write_lesson(number, pages))
    for command, page in ((["validate"], "9.1/b"), (["import", "--no-posters"], "9.2/z")):
        out = StringIO()
        call_command("content", *command, "--folder", tmp_path, stdout=out)
        assert "moves to “Page z” in lesson 9.2. It is used by the plan of Autumn" in out.getvalue()
        assert list_weeks(alice)[1] == page


def test_the_pickers_of_plans_and_exams_name_the_groups_of_pages(school, instructor, as_user):
    publish("9.1", "a b=pq c", "groups: {a: Early, c: Late}\n")
    week = school.plan.weeks.first().pk
    for address in (
        f"/classes/{school.pk}/{end}" for end in (f"plan/add/?week={week}", "exams/new/")
    ):
        page = as_user(instructor).get(address).text
        assert re.findall('class="page-group">(.*?)<', page) == ["Early", "Late"], address

"""An action on several cells shows them first, and a change of one cell reports its effect."""

from contextlib import nullcontext
from decimal import Decimal

import pytest
from bs4 import BeautifulSoup
from django.db import connection
from django.test.utils import CaptureQueriesContext

from academy.classes import members, paging
from academy.classes.models import JoinMethod
from academy.gradebook import categories, grade_changes, letters, undecided
from academy.operations.bench.survey.performer import read_form
from academy.quiz_management import scheduling
from lessons.models import Quiz
from lessons.publishing import revisions
from tests.grade_cases import add_marked_column, mark, read_totals
from tests.grade_reviews import confirm, is_review, read_changes
from tests.quiz_source import VOTES, quiz_of

pytestmark = [pytest.mark.django_db]


def at(school, path=""):
    return f"/classes/{school.pk}/gradebook/{path}"


@pytest.fixture
def ines(as_user, instructor):
    return as_user(instructor)


@pytest.fixture
def school(taught, alice, bob):
    school = taught(alice, bob)
    add_marked_column(school, "Essay", {alice: 90, bob: 60})
    add_marked_column(school, "Project", {alice: 50, bob: 60})
    return school


@pytest.fixture
def essay(school):
    return school.columns.get(title="Essay")


def ask_for_category(client, school, essay, **options):
    sent = {"name": "Writing", "weight": "3", "drop_lowest": "0", "columns": [essay.pk]}
    return client.post(at(school, "categories/new/"), sent, review=False, **options)


def test_a_category_is_saved_only_after_its_totals_were_shown(ines, school, essay):
    asked = ask_for_category(ines, school, essay, HTTP_REFERER="http://testserver/from/?a=1")
    assert read_changes(asked) == [("alice", "Total", "70 %", "80 %")]
    assert "This would change 1 total." in asked.text and 'href="/from/?a=1">Cancel' in asked.text
    assert read_totals(school) == ["70 %", "60 %"] and not school.categories.exists()
    assert "Saved the category" in confirm(ines, asked, follow=True).text
    assert read_totals(school) == ["80 %", "60 %"]


def test_a_review_that_is_out_of_date_is_shown_again(ines, school, essay, bob):
    asked = ask_for_category(ines, school, essay)
    mark(essay, bob, 100)
    again = confirm(ines, asked)
    assert ("bob", "Total", "80 %", "90 %") in read_changes(again)
    assert "since you last looked" in again.text and not school.categories.exists()
    assert confirm(ines, again).status_code == 302 and read_totals(school) == ["80 %", "90 %"]


def turn_page(client, response):
    """Presses Next, which posts the page's form."""
    button = BeautifulSoup(response.text, "html.parser").select(".page-links button")[-1]
    assert button.text == "Next" and f'<form id="{button["form"]}"' in response.text
    fields = read_form(response, "reviewed") | {button["name"]: ""}
    return client.post(response.wsgi_request.path + button["formaction"], fields, review=False)


def test_turning_the_page_of_a_review_saves_nothing(ines, school, essay, bob, monkeypatch):
    monkeypatch.setattr(paging, "PEOPLE_PER_PAGE", 1)
    mark(essay, bob, 100)
    first = ask_for_category(ines, school, essay)
    second = turn_page(ines, first)
    assert read_changes(first) == [("alice", "Total", "70 %", "80 %")]
    assert read_changes(second) == [("bob", "Total", "80 %", "90 %")]
    assert "since you last looked" not in second.text and not school.categories.exists()
    assert confirm(ines, second).status_code == 302 and read_totals(school) == ["80 %", "90 %"]


def test_the_preview_of_an_import_has_pages(ines, school, monkeypatch):
    monkeypatch.setattr(paging, "PEOPLE_PER_PAGE", 1)
    sent = {"text": "username,Essay\nalice,10\nbob,20", "reason": "Marked again"}
    second = turn_page(ines, ines.post(at(school, "import/"), sent))
    assert read_changes(second) == [
        ("bob", "Essay", "60 %", "20 %"),
        ("bob", "Total", "60 %", "40 %"),
    ]
    assert read_totals(school) == ["70 %", "60 %"]
    ines.post(at(school, "import/"), read_form(second, "reviewed") | {"do": "apply"}, review=False)
    assert read_totals(school) == ["30 %", "40 %"]


def test_a_new_scale_shows_the_letters_that_change(ines, school):
    letters.replace_scale(school, letters.parse_scale("A 70\nB 0"))
    asked = ines.post(at(school, "scheme/"), {"scale": "A 75\nB 0"}, review=False)
    assert read_changes(asked) == [("alice", "Total", "70 % (A)", "70 % (B)")]


def test_an_action_that_changes_no_grade_asks_nothing(ines, school):
    sent = {"name": "Empty", "weight": "3", "drop_lowest": "0"}
    assert not is_review(ines.post(at(school, "categories/new/"), sent, review=False))
    assert school.categories.count() == 1


def test_nobody_but_an_instructor_sees_a_review(as_user, person, school, essay, alice):
    assert ask_for_category(as_user(alice), school, essay).status_code == 403
    assert ask_for_category(as_user(person("charlie")), school, essay).status_code == 404


def test_a_new_weight_shows_the_totals_first(ines, school, essay):
    sent = {"do": "save", "title": "Essay", "points": 100, "weight": "0.2"}
    asked = ines.post(at(school, f"columns/{essay.pk}/"), sent, review=False)
    assert read_changes(asked) == [("alice", "Total", "70 %", "56.67 %")]
    assert read_totals(school) == ["70 %", "60 %"]
    confirm(ines, asked)
    assert read_totals(school) == ["56.67 %", "60 %"]


def test_removing_a_column_shows_its_cells_and_the_totals(ines, school, essay):
    asked = ines.post(at(school, f"columns/{essay.pk}/"), {"do": "remove"}, review=False)
    assert read_changes(asked) == [
        ("alice", "Essay", "90 %", "no grade"),
        ("alice", "Total", "70 %", "50 %"),
        ("bob", "Essay", "60 %", "no grade"),
        ("bob", "Total", "60 %", "60 %"),
    ]


def test_an_import_shows_the_totals_and_needs_one_confirmation(ines, school):
    text = "username,Essay\nalice,10\nbob,EX"
    shown = ines.post(at(school, "import/"), {"text": text})
    assert ("alice", "Total", "70 %", "30 %") in read_changes(shown)
    assert read_totals(school) == ["70 %", "60 %"]
    sent = {"text": text, "do": "apply", "reason": "R", "reviewed": shown.context["changes"].digest}
    assert ines.post(at(school, "import/"), sent, review=False).status_code == 302
    assert read_totals(school) == ["30 %", "60 %"]


def test_removing_a_quiz_shows_the_one_mark_that_goes_with_it(ines, school, alice, lesson_source):
    revisions.take_file(lesson_source(extra=quiz_of(VOTES)))
    schedule = scheduling.set_quiz(
        school, Quiz.objects.get(), rules={}, points=Decimal(100), weight=Decimal(1)
    )
    mark(schedule.column, alice, 100)
    asked = ines.post(f"/classes/{school.pk}/quizzes/{schedule.pk}/remove/", review=False)
    assert [row[2:] for row in read_changes(asked)] == [("100 %", "no grade"), ("80 %", "70 %")]
    assert school.quiz_schedules.exists()
    confirm(ines, asked)
    assert not school.quiz_schedules.exists()


@pytest.mark.parametrize("headers", [{}, {"HX-Request": "true"}])
def test_one_cell_changes_at_once_and_reports_its_effect(ines, school, essay, alice, headers):
    url = at(school, f"cells/{essay.pk}/{school.memberships.get(user=alice).pk}/")
    sent = {"do": "override", "points": 70, "reason": "Read again"}
    text = ines.post(url, sent, review=False, follow=True, headers=headers).text
    assert "alice in “Essay” from 90 % to 70 %. The total went from 70 % to 60 %." in text


def test_a_button_that_decides_one_cell_asks_first(ines, school, essay, person):
    members.enrol(school, cora := person("cora"), JoinMethod.CODE)
    mark(essay, cora, 80)
    [group] = undecided.list_groups(school)
    sent = {"group": group.digest, "choice": "zero"}
    asked = ines.post(at(school, "undecided/"), sent, review=False)
    assert is_review(asked) and undecided.list_groups(school)
    text = confirm(ines, asked, follow=True).text
    assert "cora in “Project” from undecided to 0 %. The total went from 80 % to 40 %." in text


@pytest.mark.parametrize(
    ("title", "category"),
    [("Final exam", "Exams"), ("Lab quiz 2", "Homework"), ("Final project", "Homework")],
)
def test_a_new_column_gets_its_category_from_its_title(ines, taught, title, category):
    school = taught(name="New")
    categories.add_defaults(school)
    form = ines.get(at(school, "columns/")).context["form"]
    ines.post(at(school, "columns/"), form.initial | {"title": title})
    assert school.columns.get().category.name == category


def test_a_view_that_changes_grades_in_another_way_fails_its_tests(
    ines, school, essay, monkeypatch
):
    monkeypatch.setattr(grade_changes, "review", lambda *args, **options: nullcontext())
    with pytest.raises(AssertionError, match="gradebook:column needs"):
        ines.post(at(school, f"columns/{essay.pk}/"), {"do": "remove"})


def test_the_queries_of_a_review_do_not_grow_with_the_class(ines, school, essay, person):
    def count_queries():
        with CaptureQueriesContext(connection) as queries:
            assert is_review(ask_for_category(ines, school, essay))
        return len(queries)

    count_queries()  # the session's first request takes more
    few = count_queries()
    for name in ("cora", "dan", "eve"):
        members.enrol(school, student := person(name), JoinMethod.CODE)
        for column, points in zip(school.columns.all(), (10, 20), strict=True):
            mark(column, student, points)
    assert count_queries() == few

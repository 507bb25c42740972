"""Revisions: any two compared, an old one published again."""

import pytest
from django.contrib.auth.models import Permission

from lessons.authoring.comparison import list_changes
from lessons.publishing import revisions
from tests.quiz_source import VOTES, quiz_of

pytestmark = pytest.mark.django_db


@pytest.fixture
def path(lesson, lesson_source, instructor):
    revisions.publish_edit(
        lesson, lesson_source(title="Second"), author=instructor, base=1, note="again"
    )
    revisions.publish_edit(lesson, lesson_source(title="Third"), author=instructor, base=2)
    lesson.refresh_from_db()
    return f"/admin/lessons/lesson/{lesson.pk}/revisions/"


def test_any_two_revisions_are_compared(as_user, instructor, path):
    page = as_user(instructor).get(f"{path}?from=1&to=3").content.decode()
    assert "-title: Clocks" in page and "+title: Third" in page
    page = as_user(instructor).get(f"{path}?from=3&to=2").content.decode()
    assert "-title: Third" in page and "+title: Second" in page
    assert (
        "The two texts are equal."
        in as_user(instructor).get(f"{path}?from=2&to=2").content.decode()
    )


def test_an_author_sees_the_changes_of_their_own_draft(
    as_user, instructor, admin_user, path, lesson
):
    lab = "\n:::{lab} raft\n:name: a\n:figure: election\n:::\n"
    lesson.drafts.create(author=instructor, source=lesson.published.source + lab, base=3)
    page = as_user(instructor).get(f"{path}?to=draft").text
    assert (
        'aria-label="To your draft" checked' in page
        and "lessonrevision/" not in page.split("<tbody")[-1]
    )
    assert "From revision 3 to your draft" in page and "Leader election" in page
    assert "figure added" not in as_user(admin_user).get(f"{path}?from=3&to=draft").text


def test_a_comparison_names_a_moved_page_and_marks_only_the_changed_words():
    head = '---\nid: "9.1"\ntitle: T\npages: {a: A, b: B, c: C}\n---\n# T\n\n'
    a, b, c = "## A\n\nIt is **very** old.\n\n", f"## B\n{quiz_of(VOTES)}\n", "## C\n\nEnd.\n\n"
    new = head + c + a.replace("old", "new") + b.replace(":points: ", ":points: 1")
    moved, reworded, question = list_changes(head + a + b + c, new)
    assert (moved.page, moved.what) == ("C", "page moved from position 3 to 1")
    assert reworded.words == [("same", "It is very"), ("gone", "old."), ("new", "new.")]
    assert (question.page, question.what) == ("B", "question changed, but not in its words")


@pytest.mark.slow
@pytest.mark.parametrize(
    "query",
    ["", "?from=1", "?from=x&to=3", "?from=99&to=3", "?from=" + "9" * 40 + "&to=1", "?page=99"],
)
def test_a_comparison_that_is_none_shows_the_list(as_user, instructor, path, query):
    response = as_user(instructor).get(path + query)
    assert response.status_code == 200
    assert "academy-diff" not in response.content.decode()


def test_restoring_makes_a_new_revision(as_user, instructor, path, lesson, lesson_source):
    as_user(instructor).post(path, {"restore": 1, "published": 3})
    lesson.refresh_from_db()
    assert (lesson.published.n, lesson.published.source, lesson.published.note) == (
        4,
        lesson_source(),
        "r1 restored",
    )
    assert lesson.revisions.count() == 4


@pytest.mark.parametrize(
    "data",
    [
        {},
        {"restore": 9, "published": 3},
        {"restore": "x", "published": 3},
        {"restore": 1, "published": 2},
        {"restore": 1},
    ],
)
def test_a_restoring_that_cannot_be_changes_nothing(as_user, instructor, path, lesson, data):
    as_user(instructor).post(path, data)
    lesson.refresh_from_db()
    assert lesson.published.n == 3


def test_a_revision_that_would_be_wrong_today_is_not_restored(
    as_user, instructor, path, lesson, lesson_source
):
    wrong = revisions.add_revision(lesson, lesson_source() + "[x](lesson:7.7)\n", origin="admin")
    page = (
        as_user(instructor)
        .post(path, {"restore": wrong.n, "published": 3}, follow=True)
        .content.decode()
    )
    assert "cannot be published as it is: line 16: There is no lesson 7.7." in page
    lesson.refresh_from_db()
    assert lesson.published.n == 3


def test_who_may_not_publish_does_not_restore(as_user, person, path, lesson):
    tara = person("tara", is_staff=True)
    tara.user_permissions.set(
        Permission.objects.filter(codename__in=["view_lesson", "change_lesson"])
    )
    browser = as_user(tara)
    assert "Restore" not in browser.get(path).content.decode().replace("Restoring", "")
    assert browser.post(path, {"restore": 1, "published": 3}).status_code == 403
    lesson.refresh_from_db()
    assert lesson.published.n == 3


def test_an_old_revision_opens_in_the_editor(as_user, instructor, path, lesson, lesson_source):
    page = as_user(instructor).get(f"/admin/lessons/lesson/{lesson.pk}/change/?revision=1")
    assert page.context["form"]["source"].value() == lesson_source()
    assert page.context["form"]["base"].value() == 3


def test_a_table_is_compared_in_its_rows():
    old = '---\nid: "9.1"\ntitle: T\n---\n# T\n\n| n | q |\n|-|-|\n| 5 | 2 |\n'
    [change] = list_changes(old, old.replace("2", "3"))
    assert change.words == [("same", "n · q \n 5 ·"), ("gone", "2"), ("new", "3")]

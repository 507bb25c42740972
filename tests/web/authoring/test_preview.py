"""Whatever is wrong with a draft, its author sees the rest of it and is led to the mistake."""

import json
import re

import pytest

from lessons.authoring import checklist, drafts
from lessons.course import embeds

pytestmark = pytest.mark.django_db
LAST = "\n## Last\n\nThe end.\n"
LAB = "\n:::{lab} raft\n:name: first\n:figure: election\n"  # begins in line 17


@pytest.fixture
def preview(as_user, instructor, lesson, lesson_source):
    client = as_user(instructor)

    def preview(extra):
        answer = client.post("/lessons/9.1/preview/", {"source": lesson_source(extra=extra)})
        assert answer.status_code == 200
        return answer.content.decode()

    return preview


def test_two_mistakes_are_both_named_and_the_rest_is_shown(
    preview, lesson, lesson_source, instructor, as_user
):
    extra = "\n:::{figure} whiteboard\nMy whiteboard\n:::\n\n![x](a.png)\n" + LAST
    page = preview(extra)
    assert "There is no drawing &#x27;whiteboard&#x27;." in page and "is not stored" in page
    assert page.index("This block has a mistake") < page.index("<p>The end.</p>")
    draft = drafts.save_draft(lesson, instructor, lesson_source(extra=extra), base=1, saves=None)
    as_student = as_user(instructor).get(f"/lessons/9.1/draft/{draft.pk}/")
    assert b"This drawing cannot be shown" in as_student.content


@pytest.mark.parametrize(
    "later", ["", "\n:::{note}\nAnother.\n:::\n"], ids=["to the end", "to a later block"]
)
def test_a_block_that_is_not_closed_swallows_nothing(preview, lesson, lesson_source, later):
    extra = LAB + LAST + later
    errors = checklist.check_lesson(lesson, lesson_source(extra=extra)).errors
    assert [(one.line, one.what) for one in errors] == [(17, "The block is never closed.")]
    assert '<h2 id="last">' in preview(extra)


@pytest.mark.parametrize(
    ("extra", "line", "meant"),
    [
        ("\n:::{lab} rfat\n:name: a\n:::\n", 17, "raft"),
        ("\n:::{nite}\nWords.\n:::\n", 17, "note"),
        ("\n:::{figure} majoritys\n:::\n", 17, "majorities"),
        (LAB.replace("election", "Electon") + ":::\n", 19, "election"),
        (LAB + ":captoin: Words.\n:::\n", 20, "caption"),
        (LAB + ":nodes: 3\n:controls: powr\n:::\n", 21, "power"),
        (LAB + ":::\n\n:::{guide} frist\n1. Do. {see: crash}\n:::\n", 22, "first"),
        (
            LAB + ":::\n\n:::{guide} first\n1. Do. {see: crash}\n2. Do. {see: crahs}\n:::\n",
            24,
            "crash",
        ),
        (LAB + ":::\n\nOne\n[two](lab:first#crash-laeder)\n", 23, "crash-leader"),
        ("\nOne\n[two](#frist)\n", 18, "first"),
        ("\n[One](leson:9.1)\n", 17, "lesson:"),
    ],
)
def test_a_misspelt_name_is_found_in_its_line_with_the_nearest_one(
    lesson, lesson_source, extra, line, meant
):
    [error] = checklist.check_lesson(lesson, lesson_source(extra=extra)).errors
    assert (error.line, error.expected.partition("Did you mean ")[2]) == (line, f"{meant!r}?")


def test_a_failure_of_the_site_costs_one_block_or_one_preview(preview, monkeypatch):
    def fail(part, *others):
        if getattr(part, "kind", "") != "prose":
            raise RuntimeError

    monkeypatch.setattr(embeds, "render_player", fail)
    page = preview(LAB + ":::\n" + LAST)
    assert 'data-line="17">line 17</a>: <span>The site failed' in page and "<p>The end.</p>" in page
    monkeypatch.setattr(checklist, "check_lesson", fail)
    assert "The site failed" in preview(LAST)


def test_the_preview_knows_the_line_of_each_paragraph_and_block(preview):
    page = preview("\n:::{note}\nBeside.\n:::\n\n- a\n- b\n" + LAST)
    lines = json.loads(re.search('data-lines="(.*?)"', page)[1])
    assert lines == [[9, 11, 13, 15], [17], [21, 24, 26]]


def test_a_word_processors_list_that_was_not_converted_gets_a_warning(lesson, lesson_source):
    extra = "\n•\tPower\n•\tDisks\n\nServers\tMajority\n3\t2\n\n```\na\tb\n```\n"
    assert [
        one.line for one in checklist.check_lesson(lesson, lesson_source(extra=extra)).warnings
    ] == [
        17,
        20,
    ]

"""Whatever the parser skips is an error, and the editor does not rewrite such a text."""

import pytest

from lessons.authoring import checklist
from lessons.authoring.page_editor import nodes
from lessons.content.text import Text, inner, parse
from lessons.item_bank import question_store
from lessons.publishing import revisions

DEEP = "too deep"


def nest(levels, marker="- ", before=""):
    """The innermost item says DEEP."""
    words = [*["item"] * (levels - 1), DEEP]
    indent = " " * len(marker)
    return "".join(f"{before}{indent * n}{marker}{one}\n" for n, one in enumerate(words))


def ask(prompt):
    return f":::{{question}} q\n:type: numeric\n:points: 1\n{prompt}\nSo?\n\n- [x] 4\n:::\n"


@pytest.mark.parametrize(
    "extra",
    [
        nest(10),
        nest(10, "1. "),
        nest(9, before="> > "),
        f"Said.[^a]\n\n[^a]: So\n\n{nest(9, before='    > ')}",
        f"[^unused]: So\n\n{nest(10, before='    ')}",
        "".join(f"[^{n}]: " for n in range(20)) + DEEP,
        f":::{{note}}\n{nest(10)}:::",
        ":::{note}\n---\nlost\n---\n:::",
        f":::{{lab}} raft\n:name: deep\nSo\n\n{nest(10)}:::",
        f":::{{guide}} deep\n1. Do it. {{see: crash}}\n\n{nest(9, before='   ')}:::",
        f"::::{{quiz}} deep\n{ask(nest(10, '1. '))}::::",
        f"::::{{quiz}} deep\n{'- ' * 10}{DEEP}\n\n{ask('')}::::",
        f":::{{guide}} g\n1. A\n   - [x] B\n     ```{DEEP}\n     ```\n\n   C {{see: x}}\n:::",
    ],
    ids=range(13),
)
def test_skipped_text_is_the_one_error_and_has_its_line(lesson, lesson_source, extra):
    source = lesson_source(extra=f"\n{extra}\n\n## Below\n\n[Up](#below)\n")
    [error] = checklist.check_lesson(lesson, source).errors
    line = source.split("\n")[error.line - 1]
    assert error.is_unread and line.endswith(DEEP if DEEP in extra else "---")
    assert not parse(source).has_outline


@pytest.mark.parametrize(
    "source",
    [
        nest(9),
        f"{'> ' * 12}{DEEP}",
        f"{'[' * 25}{DEEP}{'](#a)' * 25}",
        f"{'*a **b ' * 40}{DEEP}{' b** a*' * 40}",
    ],
    ids=["lists", "quotations", "links", "emphasis"],
)
def test_what_is_no_error_is_shown_whole(source):
    text = Text()
    html = inner(f"{source}\n\nThe end", 1, text)
    assert (DEEP in html, "The end" in html, text.problems) == (True, True, [])


def test_a_question_of_the_bank_is_refused_too():
    assert any(one.is_unread for one in question_store.read_block(ask(nest(10, "1. ")))[1])


def test_the_editor_keeps_such_text_as_source(lesson_source):
    with pytest.raises(nodes.Unreadable, match="nested too deeply"):
        nodes.read_lesson(lesson_source(extra=f"\n{nest(10)}\n## Below\n"))
    [block] = nodes.read_fragment(f"{nest(10)}\nThe end")["blocks"]
    assert block == {"first": 0, "last": 11, "kind": "source"}
    for body in (nest(10), "---\nlost\n---\n"):
        assert nodes.read_fragment(f":::{{note}}\n{body}:::")["blocks"][0]["kind"] == "source"


def test_a_published_lesson_stays_readable_and_its_author_is_told(
    lesson, lesson_source, client, as_user, instructor
):
    source = lesson_source(extra=f"\nStill here.\n\n{nest(10)}\n## Below\n")
    revisions.publish_revision(lesson, revisions.add_revision(lesson, source, origin="admin"))
    page = client.get("/lessons/9.1/", follow=True).text
    assert "Still here." in page and "The rest of this text cannot be shown" in page
    author, told = as_user(instructor), "Readers do not see all of lesson 9.1"
    assert told in author.get("/admin/lessons/lesson/").text
    revisions.publish_edit(lesson, lesson_source(), author=instructor, base=lesson.published.n)
    assert told not in author.get("/admin/lessons/lesson/").text


def test_a_footnote_that_readers_never_see_gets_a_warning(lesson_source):
    source = lesson_source(extra="\nSo.[^a]\n\n[^a]: Old\n\n[^a]: New\n\n[^b]: Unused\n")
    lines = source.split("\n")
    assert [lines[one.line - 1] for one in parse(source).warnings] == ["[^a]: Old", "[^b]: Unused"]


def test_br_breaks_a_line_only_in_a_cell():
    html = inner("| read<br>write | \\<br> `<br>` |\n|-|-|\n\na<br>b", 1, Text())
    assert "read<br>\nwrite" in html and html.count("&lt;br&gt;") == 3

"""The requests of the page on which an author writes."""

import json
import re
from itertools import product

import pytest

from academy.accounts.models import User
from academy.quizzes.attempts import lifecycle
from lessons.content import merge
from lessons.models import Quiz
from lessons.publishing import revisions
from lessons.questions import registry
from tests.quiz_source import VOTES, quiz_of

pytestmark = pytest.mark.django_db
HEAD = '---\nid: "9.1"\ntitle: Votes\n---\n# Votes\n\n'
EVIL = "<img src=x onerror=alert(1)>"


@pytest.fixture
def ask(as_user, instructor, lesson):
    client = as_user(instructor)
    return lambda what, source, **more: client.post(
        f"/editor/{what}/", {"number": "9.1", "source": source, **more}
    ).json()


def render_all(ask, source):
    rows = [(block["first"], block["last"]) for block in ask("read", source)["blocks"]]
    return "".join(ask("blocks", source, rows=json.dumps(rows))["pieces"])


def test_only_authors_get_an_answer(as_user, instructor, lesson):
    fields = {"number": "9.1", "source": HEAD, "rows": "[]", "fields": "[]"}
    for user, status in ((instructor, 200), (User.objects.create_user("mallory"), 403)):
        for what in (
            "read",
            "fragment",
            "blocks",
            "variant",
            "review",
            "fields",
            "compare",
            "merge",
        ):
            assert as_user(user).post(f"/editor/{what}/", fields).status_code == status


def test_what_the_page_cannot_show_is_kept_as_source(ask):
    source = f"{HEAD}:::{{odd}}\n:::\n\n> :::{{note}}\n> :::\n\n[a]: https://a.org/\n"
    kinds = [block["kind"] for block in ask("read", source)["blocks"]]
    assert kinds == ["source", "source", "definition"]
    [link] = ask("fragment", source, fragment="[a]", inline=True)["words"]
    assert link["marks"][0]["attrs"]["href"] == "https://a.org/"
    for text, reason in {
        "Words.": "first lines",
        f"{HEAD}:::{{note}}\nOpen": "line 7 is never closed",
        f"{HEAD}>>>>>>> theirs\n": "markers",
        HEAD + "word\n\n" * 60_000: "bytes",
    }.items():
        assert reason in ask("read", text)["refusal"]


def test_an_authors_text_stays_text(ask, as_user, instructor, lesson):
    lab = f":::{{lab}} raft\n:name: a\n:caption: {EVIL}\n:x: {EVIL}\n:::\n"
    source = HEAD.replace("Votes", EVIL) + f"{EVIL} $\\text{{{EVIL}}}$\n\n{lab}"
    other = source.replace(EVIL, "Other")
    merged = merge.marked(merge.hunks("", source, other), ours="yours", theirs="revision 2")
    [conflict] = ask("read", merged)["conflicts"]
    assert [side["text"] for side in conflict["sides"]] == [source, other]
    for html in (render_all(ask, source), conflict["sides"][0]["html"]):
        assert "&lt;img" in html and "<img" not in html
    assert "onerror=" not in "".join(ask("read", source)["formulas"].values()).split("&lt;")[0]
    page = as_user(instructor).get(f"/admin/lessons/lesson/{lesson.pk}/change/")
    assert "unsafe-eval" not in page["Content-Security-Policy"]


def test_a_question_says_how_many_have_answered_it(ask):
    source = HEAD + quiz_of(VOTES)
    revisions.take_file(source)
    for name, answer in (("ana", "a"), ("ben", "b"), ("cem", None)):
        attempt = lifecycle.begin(User.objects.create_user(name), Quiz.objects.get(), None)
        attempt.items.update(draft=answer)
    assert "answered by 2 people" in render_all(ask, source)


def test_a_borrowed_question_is_shown_unless_it_belongs_to_an_exam(ask):
    other = (HEAD + quiz_of(VOTES)).replace("9.1", "9.2")
    source = f"{HEAD}::::{{quiz}} mine\n:ask: q-votes\n::::\n"
    revisions.take_file(other)
    assert "Three" in render_all(ask, source)
    revisions.take_file(other.replace("check-9-1\n", "check-9-1\n:exam: true\n"))
    assert "Three" not in render_all(ask, source)


def test_a_field_of_a_question_keeps_its_variables_and_comments_as_text(ask):
    text = "{{ 2*n*3 }} <!-- a -->"
    fields = [{"text": text, "in_question": True}, {"text": text}, {"text": "*a" * 9000}]
    question, caption, overlong = (
        reading["blocks"][0]["node"]["content"]
        for reading in ask("fields", "", fields=json.dumps(fields))["readings"]
    )
    assert [node["text"] for node in question + overlong] == [text, "*a" * 9000]
    assert caption[1]["marks"] == [{"type": "italic"}] and caption[-1]["type"] == "comment"
    assert "longer than" in ask("fields", "", fields=json.dumps(fields * 60))["text"]


def test_two_drafts_are_compared_in_words(ask):
    ours, theirs = (rf"{HEAD}We need **{count}** of $\lambda$" for count in ("three", "four"))
    [[mine], [other]] = ask("compare", ours, other=theirs)["sides"]
    assert mine["words"][1:] == [["gone", "four"], ["new", "three"], ["same", "of λ"]]
    assert ["new", "four"] in other["words"]


def test_two_drafts_are_merged_and_only_the_same_paragraph_conflicts(ask):
    common = f"{HEAD}One.\n\nTwo.\n"
    ours, theirs = common.replace("One", "First"), common.replace("Two", "Second")
    assert ask("merge", ours, other=theirs, common=common)["source"] == f"{HEAD}First.\n\nSecond.\n"
    marked = ask("merge", ours, other=theirs.replace("One", "Uno"), common=common)["source"]
    [conflict] = ask("read", marked)["conflicts"]
    assert [side["text"] for side in conflict["sides"]] == ["First.\n", "Uno.\n"]
    assert marked.endswith("Second.\n")


def test_a_diagram_with_a_caption_is_a_numbered_figure(ask):
    diagram = "```mermaid {}\nflowchart LR\n  a --> b\n```\n\n"
    html = render_all(ask, HEAD + diagram.format("wide") + diagram.format(f'"A *vote* {EVIL}"'))
    assert html.count('<figure class="diagram">') == 2 and html.count("<figcaption") == 1
    assert "<b>Figure 1.</b> <div>A <em>vote</em> &lt;img" in html


def test_the_findings_of_a_half_filled_form_show_no_syntax(as_user, instructor):
    client = as_user(instructor)
    twins = [{"text": r"**2\*3**", "mark": "x"}] * 2
    for kind, rows in product(registry.types(), ([], [{"feedback": "No."}], twins)):
        question = {"uid": "q", "options": {"type": kind}, "rows": rows, "is_markdown": True}
        checked = client.post("/lessons/questions/check/", {"question": json.dumps(question)})
        words = " ".join(checked.json()["problems"])
        assert "Write the question." in words or " 1, or remove it." in words
        assert not re.search(r"Expected|[`{\[|\\]|\*\*| '|“”|\bids?\b", words), kind

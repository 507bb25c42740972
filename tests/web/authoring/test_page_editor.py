"""The requests of the page on which an author writes."""

import json

import pytest

from academy.accounts.models import User
from academy.quizzes.attempts import lifecycle
from lessons.content import merge
from lessons.models import Quiz
from lessons.publishing import revisions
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
    fields = {"number": "9.1", "source": HEAD, "rows": "[]"}
    for user, status in ((instructor, 200), (User.objects.create_user("mallory"), 403)):
        for what in ("read", "fragment", "blocks", "variant", "review"):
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

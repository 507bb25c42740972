"""What is typed into a question's form reaches students as it was typed."""

import json
import re
from html import unescape

import pytest
from hypothesis import assume, given, settings
from hypothesis import strategies as st

from lessons.content.markdown import QUESTION_MARKDOWN
from lessons.item_bank import question_store
from lessons.questions import form_values, typed_text, written
from tests.web.course.course_text import LESSONS

PLAIN = [
    *("What is 2*3*4 in ms?", "(a*b)*(c*d)", "*.txt or *.md", "__init__ and _x_", "> 5", "- 3"),
    *("1999.", "# of nodes", "*", "---", r"\\host\*.log", "&lt; or &#60;", "<http://a.b>", "`"),
    *(
        "$HOME/$USER",
        "$5 or $10",
        "table[i](x)",
        "[a]: b",
        "note[^1]",
        "a => {b} c",
        "~~~",
        "a ~~b~~",
    ),
]


def shown(html):
    """Only the tags of paragraphs and line breaks are removed, so any other markup shows."""
    return unescape(re.sub("</?p>|<br ?/?>", "", html)).strip().replace("\xa0", " ")


@pytest.fixture
def ask(as_user, instructor):
    client = as_user(instructor)
    return lambda what, **fields: client.post(
        f"/lessons/questions/{what}/", {"number": "9.1", **fields}
    ).json()


def content_of(block):
    return block.partition("\n")[2].removesuffix(":::")


@pytest.mark.parametrize(
    "kind", ["single", "multiple", "truefalse", "short", "matching", "ordering", "causal", "essay"]
)
def test_every_field_shows_what_was_typed_and_opens_that_way_again(ask, kind):
    texts = [f"Is 2*3*{n} __in__ ms?" for n in range(3)]
    rows = [
        {"id": f"r{n}", "text": one, "answer": one, "feedback": one, "points": "1"}
        | {"mark": "x" * (n == 0), "after": "r0" * (n == 1)}
        for n, one in enumerate(texts)
    ]
    options = {"type": kind, "points": "1", "why": texts[0]}
    if kind == "truefalse":
        options |= {"answer": "true", "if-true": texts[0], "if-false": texts[1]}
    sent = {"uid": "q", "options": options, "prompt": texts[0], "rows": rows}
    checked = ask("check", question=json.dumps(sent))
    assert checked["problems"] == [] and texts[0] in checked["preview"]
    question, _ = question_store.read_block(checked["text"])
    assert shown(question.prompt_html) == shown(question.why_html) == texts[0]
    for item, text in zip(question.items, texts, strict=False):
        assert shown(item.feedback_html) == text
        assert kind == "truefalse" or shown(item.html) == text
        assert kind != "matching" or shown(item.pair_html) == text
    assert kind != "short" or question.key["accepted"][0]["text"] == texts[0].lower()
    opened = ask("open", uid="q", content=content_of(checked["text"]))["question"]
    assert opened["is_markdown"] and opened["prompt"] == checked["written"]["prompt"]
    assert ask("check", question=json.dumps(opened))["text"] == checked["text"]


@pytest.mark.parametrize("typed", [*PLAIN, "if a:\n    b = 2*c*d\n# done\n==="])
def test_plain_text_is_not_taken_for_markup(typed):
    source = typed_text.to_markdown(typed)
    assert shown(QUESTION_MARKDOWN.render(source)) == typed
    assert typed_text.from_markdown(source) == typed


@pytest.mark.parametrize(
    "typed",
    [
        "Which is **not** *safe*, or ***both***?",
        r"Is `a*b*c` or $a_1*b_1 \le \frac{1}{2}$ the $n$th?",
        "See [the *paper*](https://raft.github.io/a_b_) and [Raft](lesson:8.5).",
        'Look:\n\n![A \\* ring](media:ring.png "The \\"ring\\"")',
        "Run it:\n\n```python\ndef f(*a, **b):\n\n    return __name__\n```\n\n$$a*b*c$$",
        "Given:\n- one\n  - two\n1. three",
        "| a | b |\n|---|---|\n| 1 | 2 |",
    ],
)
def test_deliberate_markup_is_kept(typed):
    assert typed_text.to_markdown(typed) == typed == typed_text.from_markdown(typed)


@settings(max_examples=300, deadline=None)
@given(st.lists(st.sampled_from([*"*_`[]()<>#$|\\!-+=:~&;{}^ a1.\n", "amp", "1. "]), max_size=10))
def test_no_text_without_deliberate_markup_changes(signs):
    lines = [line.strip() for line in "".join(signs).split("\n")]
    typed = "\n".join(filter(None, lines))
    assume(not re.search(r"(?s)([`$]).*\1|(^|[\s(])\*.+\*|~~~|\n[-+*1]|\n[|:]", typed))
    assert shown(QUESTION_MARKDOWN.render(typed_text.to_markdown(typed))) == typed


def test_a_question_opens_as_markdown(ask):
    content = ":type: essay\n:points: 1\n> Is it un*believ*able?\n"
    opened = ask("open", uid="q", content=content)["question"]
    assert opened["is_markdown"]
    assert content_of(ask("check", question=json.dumps(opened))["text"]) == content


@pytest.mark.slow
def test_every_question_of_the_course_keeps_its_text_in_the_form():
    questions = [one for file in LESSONS for one in file.text.questions]
    parts = [written.read(one.uid, one.source) for one in questions]
    forms = [form_values.from_written(one) for one in parts]
    for before, form in zip(parts, forms, strict=True):
        assert written.block(form_values.to_written(form)) == written.block(before)

"""Where parts of an answer are right and it still earns nothing, the feedback says why."""

import pytest
from django.template.loader import render_to_string

from lessons.item_bank.question_store import parse_question
from lessons.questions import registry

CHOICES = "Which?\n- [x] {a} A\n- [x] {b} B\n- [x] {c} C\n- [ ] {d} D"
STEPS = "Sort.\n1. {a} A\n2. {b} B\n3. {c} C\n4. {d} D"
PAIRS = "Match.\n- {a} A => {x} X\n- {b} B => {y} Y\n- {c} C => {z} Z"


@pytest.mark.parametrize(
    ("type", "body", "answer", "words"),
    [
        ("multiple", CHOICES, [*"abcd"], "33 % of the points, and each wrong one costs all"),
        ("multiple", f":rule: all_or_nothing\n{CHOICES}", [*"ab"], "only for ticking all right"),
        ("ordering", STEPS, [*"dabc"], "when a third of them are"),
        ("matching", PAIRS, {"a": "x", "b": "z", "c": "y"}, "1 in 3 pairs"),
    ],
)
def test_the_score_is_explained_with_the_feedback_and_not_before(type, body, answer, words):
    question = parse_question("q", f":type: {type}\n:points: 1\n{body}")
    assert not question.problems
    kind = registry.type_of(type)
    mark = kind.grade(question, {}, answer)
    assert mark.fraction == 0 and any(part.right for part in mark.said)
    context = {
        "question": question,
        "view": kind.view(question, {}, answer),
        "name": "q1",
        "locked": True,
    }
    said = {part.id: part for part in mark.said}
    assert words in render_to_string(kind.templates, context | {"said": said})
    assert words not in render_to_string(kind.templates, context | {"said": {}})

"""What a question gives away by its form alone, before anybody understands it; and questions that
are one question twice.
"""

import re
from collections import defaultdict
from collections.abc import Iterable, Iterator

from lessons.content.problems import Problem
from lessons.questions import registry
from lessons.questions.model import Question
from lessons.questions.variants import survey

NUMBER = re.compile(r"\d+([.,]\d+)*")


def tells(question: Question) -> Iterator[Problem]:
    """Reasons to write it otherwise."""
    kind = registry.type_of(question.type)
    if kind.needs_why and not question.why:
        what = "The question explains nothing to students who got it wrong."
        yield Problem(
            line=question.line,
            what=what,
            expected="an explanation, which every student reads afterwards.",
            example=":why: The reply comes last.",
            advice="Add an explanation for the students who get it wrong.",
        )
    yield from kind.form_warnings(question)
    yield from survey.find_warnings(question)


def longest(question: Question) -> bool:
    """Whether who picks the longest choice is right."""
    lengths = {item.id: len(item.text) for item in question.items}
    top = max(lengths.values())
    return [item.id for item in question.items if lengths[item.id] == top] == [
        item.id for item in question.items if item.right
    ]


def skeleton(question: Question) -> str:
    """The words without their numbers."""
    asked = [
        line
        for line in question.source.splitlines()
        if not line.startswith((":points:", ":why:", ":hint-text:", ":pool:", ":concepts:"))
    ]
    return NUMBER.sub("#", " ".join(" ".join(asked).lower().split()))


def twins(questions: Iterable[Question]) -> list[tuple[str, ...]]:
    """The ids of questions that differ in their numbers at most."""
    alike: dict[str, list[str]] = defaultdict(list)
    for question in questions:
        alike[skeleton(question)].append(question.uid)
    return [tuple(uids) for uids in alike.values() if len(uids) > 1]

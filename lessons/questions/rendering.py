"""What stands on the page: the author's sanitised HTML, found by the ids that a stored answer
names.
"""

import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from html import unescape
from typing import TYPE_CHECKING, Any

from django.utils.html import escape, format_html, strip_tags
from django.utils.safestring import mark_safe

from labs.engine import faults
from lessons.content import diagrams, maths

if TYPE_CHECKING:
    from lessons.questions.model import Item, Question, QuestionType

SAMPLE = "0" * 32  # the seed of nobody's question
TABLE = re.compile(r"<table\b.*?</table>", re.DOTALL)


@dataclass(frozen=True, slots=True, kw_only=True)
class Sample:
    """A question as its template shows it to authors and instructors."""

    templates: tuple[str, ...]
    view: Mapping[str, Any]
    key: Mapping[str, Any]


def inline(html: str) -> str:
    """Without the one paragraph around it, so that it can stand in a label."""
    text = html.strip()
    alone = text.startswith("<p>") and text.endswith("</p>") and text.count("<p>") == 1
    return text[3:-4] if alone else text


def words(html: str) -> str:
    """Without markup, for places that can hold none, such as an option of a select."""
    return " ".join(unescape(strip_tags(maths.flatten(html))).split())


def summarise(html: str) -> str:
    """The words for a list of questions, without tables, whose cells make no sense in one line."""
    return words(TABLE.sub(" [table] ", diagrams.FIGURE.sub(" [diagram] ", html)))


def html_of(question: Question, parts: Iterable[Mapping[str, str]]) -> dict[str, str]:
    """id -> HTML of each part of the spec, its text where the source has no such item any more."""
    found = {item.id: inline(item.html) for item in question.items}
    return {
        part["id"]: found.get(part["id"]) or escape(part.get("text", part["id"])) for part in parts
    }


def named(question: Question) -> dict[str, str]:
    """id -> HTML of each part that something may be said to: a choice, a left side, a step, an
    event. They are what the spec lists with an id and a text.
    """
    lists = (of for of in question.spec.values() if isinstance(of, list))
    parts = (part for of in lists for part in of if isinstance(part, dict))
    return html_of(question, (part for part in parts if {"id", "text"} <= part.keys()))


def quoted(html: Iterable[str]) -> str:
    """Several parts in a sentence."""
    return faults.words([f"“{words(one)}”" for one in html])


def feedback_of(question: Question) -> dict[str, str]:
    return {item.id: item.feedback_html for item in question.items if item.id}


def key_lines(items: Iterable[Item]) -> Iterator[str]:
    """For authors: each answer as it was written, with what it counts and what is said to it."""
    for item in items:
        counts = "right" if item.right else "wrong"
        if item.fraction is not None:
            counts = f"{item.fraction} of the points"
        yield key_line(counts, item.html, item.feedback_html)


def key_line(label: str, html: str, said: str = "") -> str:
    """HTML that was sanitised when it was read."""
    words = mark_safe(inline(html) + said)  # noqa: S308
    return format_html("<b>{}</b> {}", label, words) if label else words


def sample(kind: QuestionType, question: Question) -> Sample | None:
    """None where a run is dealt, which takes time and decides what is right."""
    if not kind.can_check:
        return None
    dealt = kind.deal(question, SAMPLE)
    return Sample(
        templates=kind.templates,
        view={**kind.view(question, dealt, None), "blank": False},
        key=kind.key_view(question, dealt),
    )

"""Questions on pages: what belongs to one part of an answer, and what little work is worth, for
authors.
"""

from collections.abc import Mapping
from decimal import Decimal
from typing import Any

from django import template
from django.utils.safestring import SafeString

from lessons.questions import markup, registry, rendering
from lessons.questions.model import Question

register = template.Library()
SENTENCES = {
    "guess": "A random guess earns {} on average.",
    "everything": "Ticking every choice earns {}.",
    "blank": "A blank answer earns {}.",
}
FRACTIONS = {50: "half", 33: "a third", 25: "a quarter", 20: "a fifth"}  # by percent


@register.filter
def of(found: Mapping[str, Any] | str | None, one: str) -> Any:
    """What a mapping has for an id, which a template cannot ask for by a variable; "" for nothing,
    and where there is no mapping.
    """
    return found.get(one, "") if isinstance(found, Mapping) else ""


@register.simple_tag(takes_context=True)
def show_verdict(context: template.Context) -> SafeString:
    """For `quizzes/types/verdict.html`."""
    names = ("id", "right", "wrong", "missed", "is_confirmed")
    options = {name: context[name] for name in names if name in context}
    feedback = context.get("told")
    return SafeString(markup.render_verdict(feedback, **options) if feedback else "")


@register.simple_tag(takes_context=True)
def show_choices(context: template.Context) -> SafeString:
    """Takes the variables of a type's template."""
    key = context.get("key") if context.get("show_key") else None
    html = markup.render_choices(
        context["view"],
        context["name"],
        feedback=context.get("said") or {},
        shown_key=key.get("right", ()) if key else (),
        locked=bool(context.get("locked")),
        is_confirmed=bool(context.get("is_confirmed")),
    )
    return SafeString(html)


@register.filter
def as_table_rows(rows: list[list[Any]]) -> SafeString:
    return SafeString(markup.render_table_rows(rows))


@register.simple_tag
def explain_score(question: Question, view: Mapping[str, Any], said: Any) -> str:
    """Only beside verdicts, so it is released with the feedback."""
    if not (question and said) or all(part.right for part in said.values()):
        return ""
    return registry.type_of(question.type).explain_score(question, view, said)


@register.simple_tag
def question_worth(question: Question) -> str:
    """What students can earn without knowing the answer. Empty if that is nothing, or unknown."""
    if question.problems:
        return ""
    worth = registry.type_of(question.type).worth(question)
    earning = [name for name in SENTENCES if worth.get(name)]
    return " ".join(SENTENCES[name].format(describe_share(worth[name])) for name in earning)


@register.simple_tag
def question_sample(question: Question) -> rendering.Sample | None:
    """How students see it. Nothing where it cannot be read, or each of them gets a run."""
    if question.problems:
        return None
    return rendering.sample(registry.type_of(question.type), question)


@register.simple_tag
def question_key(question: Question) -> list[str]:
    """What is right and what is said to each answer, as far as it can be read."""
    return list(registry.type_of(question.type).key_lines(question))


def describe_share(share: Decimal) -> str:
    percent = round(share * 100)
    return f"{FRACTIONS.get(percent, f'{percent} %')} of the points"

"""Numbers and rules of quizzes in words."""

from datetime import datetime
from decimal import ROUND_HALF_UP, Decimal
from typing import Any

from django import template
from django.utils.html import format_html_join

from academy.quizzes.models.schedules import Aggregate
from labs import clock
from lessons.concepts import own_concepts
from lessons.content import concepts

register = template.Library()


@register.filter
def duration(seconds: int) -> str:
    """In the largest units that fit: 1 h 30 min."""
    parts = ((seconds // 3600, "h"), (seconds % 3600 // 60, "min"), (seconds % 60, "s"))
    return " ".join(f"{n} {unit}" for n, unit in parts if n) or "0 s"


@register.filter
def poll_delay(waiting_since: datetime) -> str:
    """A third of the wait so far. A class that polls quickly would take the markers' time."""
    waited_s = (clock.now() - waiting_since).total_seconds()
    return f"{round(1000 * min(max(waited_s / 3, 0.7), 5))}ms"


@register.filter
def sentence(text: str) -> str:
    """Some labs end a verdict with a full stop, and some do not."""
    return text.removesuffix(".") + "."


@register.filter
def share(value: Decimal) -> str:
    return f"{marks(value * 100)} %"


@register.filter
def marks(value: Any) -> str:
    """Points as people read them: at most two decimals, halves up, no trailing zeros."""
    if value is None or value == "":
        return ""
    text = format(Decimal(str(value)).quantize(Decimal("0.01"), ROUND_HALF_UP), "f")
    return text.rstrip("0").rstrip(".")


@register.filter
def aggregate(value: str) -> str:
    return Aggregate(value).label


@register.filter
def seconds(t_us: int) -> str:
    """Virtual time as people read it."""
    return f"{t_us / 1e6:.2f} s"


@register.filter
def moment(t_us: int) -> str:
    """As an address names a moment, rounded up: what happened then has happened."""
    return f"{-(-t_us // 1000) / 1000:.3f}"


@register.filter
def link_concepts(slugs: tuple[str, ...], index_url: str) -> str:
    links = ((f"{index_url}{slug}/", concept_name(slug)) for slug in slugs)
    return format_html_join(", ", '<a href="{}">{}</a>', links)


@register.filter
def concept_name(slug: str) -> str:
    """As readers know it; the slug where the course has it no more."""
    if concept := concepts.by_slug().get(slug):
        return concept.name
    return next((one.name for one in own_concepts.find_concepts([slug])), slug)

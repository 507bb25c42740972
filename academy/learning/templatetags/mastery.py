"""A student's mastery, on the map of the course."""

from collections import Counter
from typing import Any

from django import template

from academy.learning.results import Results
from academy.quizzes.marking.mastery import LEVELS, Level

register = template.Library()


@register.simple_tag
def levels_of(user: Any) -> dict[str, Level]:
    """By the slug of the concept."""
    found = Results(user).mastery if user.is_authenticated else {}
    return {slug: one.level for slug, one in found.items()}


@register.filter
def tally(levels: dict[str, Level]) -> list[tuple[Level, int]]:
    counts = Counter(levels.values())
    return [(level, counts[level]) for level in LEVELS]

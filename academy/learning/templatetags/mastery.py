"""A student's mastery, on Your progress and on the map of the course."""

from collections import Counter
from collections.abc import Iterator
from functools import lru_cache

from django import template
from django.urls import reverse

from academy.formats.plurals import counted
from academy.learning.results import Results
from academy.quizzes.marking.mastery import LEVELS, Level, Mastery
from labs.users import AnyUser

register = template.Library()


@register.simple_tag
def levels_of(user: AnyUser) -> dict[str, Level]:
    """By the slug of the concept."""
    found = Results(user).mastery if user.is_authenticated else {}
    return {slug: one.level for slug, one in found.items()}


@register.filter
def tally(levels: dict[str, Level]) -> list[tuple[Level, int]]:
    counts = Counter(levels.values())
    return [(level, counts[level]) for level in LEVELS]


@register.filter
def describe_mastery(group: list[Mastery]) -> Iterator[tuple[str, str, str, str]]:
    """The address, the name, the percentage and its basis, for each concept."""
    for one in group:
        percent = str(one.percent)
        basis = f"{percent} % from {counted(one.results, 'result')}"
        yield concept_url(one.concept.slug), one.concept.name, percent, basis


@register.filter
@lru_cache(maxsize=4096)
def concept_url(slug: str) -> str:
    return reverse("concept", args=[slug])

"""The gradebook's entries of "Needs you"."""

from typing import Any

from django import template

from academy.classes.models import SchoolClass
from academy.gradebook import finalising, undecided

register = template.Library()


@register.inclusion_tag("gradebook/parts/needs.html")
def show_undecided_cells(school_class: SchoolClass) -> dict[str, Any]:
    """Work to mark has entries of its own, which assistants see too."""
    groups = undecided.list_groups(school_class)
    return {
        "class": school_class,
        "groups": [group for group in groups if group.cause not in undecided.LISTED_AS_MARKING],
        "outdated": finalising.count_outdated(school_class),
    }

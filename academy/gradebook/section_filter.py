"""Filters a page or an export of the gradebook by section."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from academy.classes import sections
from academy.classes.models import SchoolClass
from labs.users import User

ALL, MINE, NONE = "all", "mine", "none"


@dataclass(frozen=True, slots=True, kw_only=True)
class SectionFilter:
    value: str  # of the parameter `section`
    label: str
    ids: Collection[int | None] | None  # as `grid.build_grid` takes them


EVERYBODY = SectionFilter(value=ALL, label="All sections", ids=None)


def list_filters(school_class: SchoolClass, user: User) -> list[SectionFilter]:
    """Lists the filters that the user can choose. A class without sections has none."""
    all_sections = sections.in_order(school_class.sections.all())
    if not all_sections:
        return []
    own_sections = sections.in_order(
        school_class.sections.filter(assistants__membership__user=user)
    )
    label = f"Yours: {', '.join(map(str, own_sections))}"
    mine = (
        [SectionFilter(value=MINE, label=label, ids={section.pk for section in own_sections})]
        if own_sections
        else []
    )
    each = [
        SectionFilter(value=str(section.pk), label=section.name, ids={section.pk})
        for section in all_sections
    ]
    return [EVERYBODY, *mine, *each, SectionFilter(value=NONE, label="No section", ids={None})]


def find_filter(filters: Sequence[SectionFilter], value: str) -> SectionFilter:
    return next((option for option in filters if option.value == value), EVERYBODY)

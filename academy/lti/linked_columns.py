"""Tells the gradebook which of its columns an LMS gets."""

from academy.lti.models import LineItem


def find(school_class_id: int) -> set[int]:
    """The ids of the class's columns whose grades are sent to an LMS."""
    items = LineItem.objects.filter(
        course__school_class=school_class_id, course__platform__is_active=True, is_active=True
    )
    return set(items.values_list("column", flat=True))

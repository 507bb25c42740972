"""Hooks into LTI, which this package may not import."""

from labs.hooks import Hook


@Hook
def find_linked_columns(school_class_id: int) -> set[int]:
    """The ids of the class's columns whose grades are sent to an LMS."""
    raise NotImplementedError

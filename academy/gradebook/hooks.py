"""What the gradebook asks of LTI, which it may not import."""

from labs.hooks import Hook


@Hook
def find_linked_columns(school_class_id: int) -> set[int]:
    """The ids of the class's columns whose grades are sent to an LMS."""
    raise NotImplementedError

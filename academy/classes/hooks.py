"""Hooks into the gradebook, which this package may not import."""

from contextlib import AbstractContextManager

from django.http import HttpRequest

from academy.classes.models import SchoolClass
from labs.hooks import Hook


@Hook
def review_grades(
    request: HttpRequest,
    school_class: SchoolClass,
    *,
    title: str = "",
    moves_students: bool = False,
) -> AbstractContextManager[None]:
    """Wraps an action, and asks for agreement if it would change grades."""
    raise NotImplementedError

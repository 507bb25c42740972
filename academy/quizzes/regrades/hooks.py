"""Hooks into the gradebook, which this package may not import."""

from contextlib import AbstractContextManager

from django.http import HttpRequest

from academy.classes.models import SchoolClass
from academy.quizzes.marking.marks import ComingMarks
from labs.hooks import Hook


@Hook
def review_marks(
    request: HttpRequest, school_class: SchoolClass, coming: ComingMarks, *, title: str
) -> AbstractContextManager[None]:
    """Wraps the action that orders these marks, and asks for agreement to their effect."""
    raise NotImplementedError

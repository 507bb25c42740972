from typing import Any

from django.http import HttpRequest
from django.utils.functional import SimpleLazyObject

from lessons.access import readers


def build_course_context(request: HttpRequest) -> dict[str, Any]:
    """Gives templates the readable lessons. Only a page that uses them queries the database."""
    return {"published_lessons": SimpleLazyObject(lambda: readers.list_numbers(request.user))}

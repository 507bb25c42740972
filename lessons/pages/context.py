import re
from typing import Any

from django.http import HttpRequest
from django.utils.functional import SimpleLazyObject

from lessons.access import readers
from lessons.content.front_matter import NUMBER
from lessons.course import addresses
from lessons.course.outlines import Shape, load_open_shape, load_shape
from lessons.progress import tracking
from lessons.progress.tracking import SECTION_COOKIE

SECTION = re.compile(rf"(?P<number>{NUMBER.pattern})/(?P<id>[a-z0-9-]{{1,80}})")


def find_resume_link(request: HttpRequest) -> dict[str, str]:
    """Finds where the reader stopped in a lesson that they have begun and not finished. Returns its
    `number`, its `url` and, for the site's users, the title of the `section`, or else nothing. The
    site stores this for its users, and the browser for everybody else.
    """
    user = getattr(request, "user", None)
    if user is None or not user.is_authenticated:
        cookie = SECTION.fullmatch(request.COOKIES.get(SECTION_COOKIE, ""))
        if cookie is None:
            return {}
        public = {
            lesson.number: load_shape(lesson) for lesson in readers.list_readable(readers.VISITOR)
        }
        return make_link(public, cookie["number"], cookie["id"])
    place = tracking.find_last_place(user)
    if place is None or not readers.may_read(user, place.lesson):
        return {}
    if tracking.has_read(user, place.lesson):
        return {}
    number, shape = place.lesson.number, load_open_shape(user, place.lesson)
    words = dict(shape.sections).get(place.section, "")
    return make_link({number: shape}, number, place.section) | {"section": words}


def make_link(shapes: dict[str, Shape], number: str, section: str) -> dict[str, str]:
    host = shapes[number].find_host(section) if number in shapes else ""
    return {"number": host or number, "url": addresses.locate_anchor(shapes, number, section)}


def build_course_context(request: HttpRequest) -> dict[str, Any]:
    """Gives templates the reader's last place and the readable lessons. Only a page that uses them
    queries the database.
    """
    return {
        "continue_at": SimpleLazyObject(lambda: find_resume_link(request)),
        "published_lessons": SimpleLazyObject(lambda: readers.list_numbers(request.user)),
    }

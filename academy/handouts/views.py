from django.contrib.auth.decorators import login_required
from django.core.exceptions import PermissionDenied
from django.http import Http404, HttpResponse
from django.shortcuts import render
from django.views.decorators.cache import never_cache
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_safe

from academy.classes.gates import require_staff
from academy.classes.models import SchoolClass
from academy.handouts.scope import find_scope
from academy.handouts.sections import Handout
from academy.planning.class_reader import ClassReader
from academy.runtime.site_address import is_loopback, read_host
from academy.web.parameters import to_non_negative_int
from academy.web.public_address import build_public_url
from labs.users import LoggedInRequest
from lessons.access import readers
from lessons.course.outlines import load_shape


@gzip_page
@login_required
@require_safe
@never_cache
def show_handout(request: LoggedInRequest, number: str) -> HttpResponse:
    """Shows the `?page=`, the planned pages or `?pages=all`, as the `?class=` may see them."""
    reader = ClassReader(find_class(request))
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        raise Http404(f"There is no lesson {number}.")
    shape, page_id = load_shape(lesson), request.GET.get("page", "")
    page = shape.page_of(page_id) if page_id else None
    if page_id and page is None:
        raise Http404(f"Lesson {number} has no such page.")
    scope, has_all_pages = None, request.GET.get("pages") == "all"
    if page:
        pages = [(lesson, one) for one in reader.list_open_pages(lesson) if one.id == page.id]
    else:
        scope = find_scope(reader, lesson)
        pages = scope.readable if has_all_pages else scope.planned
    context = {
        "lesson": readers.find_listing_lesson(reader, lesson, page),
        "page": page,
        "scope": scope,
        "has_all_pages": has_all_pages,
        "school_class": reader.school_class,
        "handout": Handout(request, reader, pages),
        "has_answers": "answers" in request.GET,
        "back": shape.address(number, page_id),
        "is_local": is_loopback(read_host(build_public_url(request, "/"))),
        "theme": "light",
    }
    return render(request, "handouts/handout.html", context)


def find_class(request: LoggedInRequest) -> SchoolClass | None:
    """Checks that the user teaches it. The site's staff can also print the public course."""
    if request.GET.get("class"):
        return require_staff(request, to_non_negative_int(request.GET["class"]))[0]
    if not request.user.is_staff:
        raise PermissionDenied
    return None

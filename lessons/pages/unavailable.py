"""The page that replaces a lesson which is withdrawn, held back or unreadable."""

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import render

from lessons.access import readers, rights
from lessons.models import FileFault, Lesson


def render_unavailable(request: HttpRequest, number: str) -> HttpResponse:
    """Answers 410 for a withdrawn lesson, 403 for one that the reader's class opens later, and 404
    for one that has no text yet. Raises Http404 if there never was one, and for a stranger to it.
    """
    found = Lesson.objects.filter(number=number).first()
    if found is not None and not readers.may_read(request.user, found):
        opening = readers.list_openings(request.user).get(number)
        if opening is None or found.published_id is None or found.stores_added_pages:
            raise Http404(f"There is no lesson {number}.")
        return render_held_back(request, number, opening, "lesson")
    lesson = found if found and found.withdrawn_id else None
    fault = FileFault.objects.filter(number=number).first() if lesson is None else None
    if lesson is None and fault is None:
        raise Http404(f"There is no lesson {number}.")
    readable = readers.list_readable(request.user)
    page = {
        "number": number,
        "lesson": lesson,
        "fault": fault,
        "may_write": rights.may_write(request.user),
        "before": next(
            (other for other in readable[::-1] if lesson and other.order < lesson.order), None
        ),
        "after": next((other for other in readable if lesson and other.order > lesson.order), None),
    }
    return render(request, "lessons/absent.html", page, status=404 if lesson is None else 410)


def render_held_back(
    request: HttpRequest, number: str, opening: readers.Opening, what: str
) -> HttpResponse:
    context = {"number": number, "opening": opening, "what": what}
    return render(request, "lessons/held_back.html", context, status=403)

"""A published lesson: its overview, its pages and its whole text. They are open to its audience
(`readers`), but what a reader does in their labs is private.
"""

from collections.abc import Sequence
from typing import Any

from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.gzip import gzip_page
from django.views.decorators.http import require_safe

from lessons.access import readers
from lessons.content import concepts, layout
from lessons.content.pages import Page
from lessons.content.text import parse
from lessons.course import addresses, embeds, outlines
from lessons.models import Lesson
from lessons.pages import unavailable
from lessons.progress import tracking


@gzip_page
@require_safe
def show_lesson(request: HttpRequest, number: str) -> HttpResponse:
    """Shows the overview, or the whole text of a lesson that has no pages."""
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        return unavailable.render_unavailable(request, number)
    if not outlines.load_shape(lesson).is_divided:
        return render_whole(request, lesson)
    if lesson.stores_added_pages:
        pages = outlines.load_open_shape(request.user, lesson).pages
        if len(pages) == 1:
            return redirect("lesson_page", number, pages[0].id)
    return render(request, "lessons/overview.html", build_context(request, lesson))


@gzip_page  # each lab brings its description, and each figure its first chunk
@require_safe
def show_page(request: HttpRequest, number: str, page_id: str) -> HttpResponse:
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        return unavailable.render_unavailable(request, number)
    shape = outlines.load_open_shape(request.user, lesson)
    if page_id in shape.held:
        return unavailable.render_held_back(request, number, shape.held[page_id], "page")
    shown = next((page for page in shape.pages if page.id == page_id), None)
    if shown is None or not shape.is_divided:  # the lesson was divided differently once
        if shape.page_of(page_id) is None and page_id not in shape.moved:
            raise Http404(f"Lesson {number} has no page {page_id}.")
        return redirect(addresses.locate_anchor(outlines.load_shapes(), number, page_id))
    parts = layout.lay_out_pages(get_source(lesson), list_linked(request))[shown.id]
    return render(request, "lessons/page.html", build_context(request, lesson, parts, shown))


@gzip_page
@require_safe
def show_whole_lesson(request: HttpRequest, number: str) -> HttpResponse:
    """Shows all pages as one, for printing and for the browser's search."""
    lesson = readers.find_readable(request.user, number)
    if lesson is None:
        return unavailable.render_unavailable(request, number)
    if outlines.list_hidden_anchors(request.user, lesson):
        return redirect("lesson", number)
    return render_whole(request, lesson)


def list_linked(request: HttpRequest) -> frozenset[str]:
    """The lessons whose terms are linked. Layouts are cached by them, so those without a file of
    concepts are left out, and classes with lessons of their own still share one layout.
    """
    return readers.list_numbers(request.user) & {concept.lesson for concept in concepts.every()}


def get_source(lesson: Lesson) -> str:
    assert lesson.published is not None
    return lesson.published.source


def render_whole(request: HttpRequest, lesson: Lesson) -> HttpResponse:
    parts = layout.lay_out_lesson(get_source(lesson), list_linked(request))
    return render(request, "lessons/lesson.html", build_context(request, lesson, parts))


def build_context(
    request: HttpRequest,
    lesson: Lesson,
    parts: Sequence[layout.Part] = (),
    page: Page | None = None,
) -> dict[str, Any]:
    """Without `parts` for the overview, and without a `page` for the whole text. Also records that
    the reader has opened the lesson.
    """
    shape = outlines.load_open_shape(request.user, lesson)
    mine = stop = None
    if request.user.is_authenticated:
        mine = tracking.load_reading(request.user, lesson)
        stop = None if page else tracking.find_resume_section(request.user, mine)
        if request.method == "GET":
            tracking.record_visit(request.user, lesson)
    shown = [page] if page else shape.pages if parts else []
    return {
        "lesson": lesson,
        "listed_in": readers.find_listing_lesson(request.user, lesson, page),
        "text": parse(get_source(lesson)),
        "shape": shape,
        "next_opening": readers.find_earliest(shape.held.values()) if shape.held else None,
        "page": page,
        "parts": embeds.embed_parts(parts, request, place=lesson.number),
        "kinds": {part.kind for part in parts},
        "elsewhere": addresses.map_other_anchors(lesson.number, shape, shown),
        "shows_results": "results" in request.GET,
        "mine": mine,
        "stop": stop,
        "done": mine.done if mine else set(),
        "guides_done": {guide.id for guide in mine.guides if guide.done} if mine else (),
    }

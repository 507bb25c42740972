"""A text as readers would see it, with its labs running. These pages stand outside the admin, so
that the site's own policy covers them.

`show_preview` fills a frame beside the editor and stores nothing, and `show_draft` is a page of its
own. Both are for those who may write.
"""

import json
import logging
import math
from dataclasses import asdict
from typing import Any, NamedTuple

from django.conf import settings
from django.http import HttpRequest, HttpResponse
from django.shortcuts import get_object_or_404, render
from django.template.loader import render_to_string
from django.utils.csp import CSP
from django.views.decorators.cache import never_cache
from django.views.decorators.clickjacking import xframe_options_sameorigin
from django.views.decorators.csp import csp_override
from django.views.decorators.http import require_POST, require_safe

from lessons.access import readers, rights
from lessons.authoring import checklist, drafts
from lessons.content import layout, line_ends, pages, reader_text
from lessons.content.blocks import Block, CardBlock, FigureBlock, GuideBlock, LabBlock
from lessons.content.problems import Problem
from lessons.content.text import Prose, Text, parse
from lessons.content.text_limits import SOURCE_BYTES_MAX
from lessons.course import embeds, outlines
from lessons.models import Lesson

logger = logging.getLogger(__name__)
THEMES = ("light", "dark")
NEEDS_TO_BE_RIGHT = (LabBlock, FigureBlock, GuideBlock, CardBlock)  # to be shown at all


class Piece(NamedTuple):
    """One element of the preview. `lines` say where it, or each paragraph of it, begins."""

    lines: tuple[int, ...]
    html: str


@require_POST
@never_cache
@xframe_options_sameorigin
@csp_override(settings.SECURE_CSP | {"frame-ancestors": [CSP.SELF]})
def show_preview(request: HttpRequest, number: str) -> HttpResponse:
    rights.require_writer(request)
    lesson = get_object_or_404(Lesson, number=number)
    source = line_ends.plain(request.POST.get("source", "")[: SOURCE_BYTES_MAX + 1])
    theme = request.POST.get("theme")
    try:
        context = build_preview_context(request, lesson, source)
    except Exception:  # any text may come, and the author must be able to go on writing
        logger.exception("a draft of lesson %s cannot be previewed", number)
        context = {"checked": checklist.Checklist(errors=(report_failure(1),), warnings=())}
    context |= {"lesson": lesson, "theme": theme if theme in THEMES else "auto"}
    return render(request, "admin/lessons/preview.html", context)


def build_preview_context(request: HttpRequest, lesson: Lesson, source: str) -> dict[str, Any]:
    text, checked = parse(source), checklist.check_lesson(lesson, source, request.user)
    errors_by_start = {
        span.start: errors
        for span in text.spans
        if (errors := [error for error in checked.errors if error.line in span])
    }
    described: set[str] = set()
    pieces = [render_errors(line, errors) for line, errors in errors_by_start.items()]
    pieces += [
        render_piece(
            request, embeds.fit_guide(part, text.parts), f"{lesson.number}:draft", described
        )
        for part in layout.lay_out_lesson(source, readers.list_numbers(request.user))
        if not (isinstance(part, NEEDS_TO_BE_RIGHT) and part.line in errors_by_start)
    ]
    # Footnotes have no line.
    pieces.sort(key=lambda piece: piece.lines[0] if piece.lines else math.inf)
    return {
        "text": text,
        "minutes": sum(reader_text.minutes_of(text).values()),
        "pieces": pieces,
        "lines": json.dumps([piece.lines for piece in pieces]),
        "checked": checked,
        "outline": json.dumps(describe_outline(text)) if text.has_outline else "",
    }


def describe_outline(text: Text) -> dict[str, Any]:
    """The front matter, headings and pages, so that the editor's forms parse no YAML."""
    divided = pages.divide(text)
    return {
        "matter": asdict(text.matter),
        "headings": [asdict(heading) for heading in text.outline],
        "anchors": [anchor for page in divided for anchor in page.anchors],
        "pages": [
            {"id": page.id, "title": page.title, "minutes": page.minutes, "optional": page.optional}
            for page in divided
        ],
    }


def render_piece(
    request: HttpRequest, part: Prose | Block, place: str, described: set[str]
) -> Piece:
    lines = part.lines if isinstance(part, Prose) else (part.line,)
    try:
        [embedded] = embeds.embed_parts([part], request, place, described)
        # readers do not see a quiz's questions, but its author does
        template = "lessons/questions/quiz.html" if part.kind == "quiz" else embedded.template
        context = {"part": part, "player": embedded.player, "size": embedded.size}
        return Piece(lines, render_to_string(template, context, request))
    except Exception:  # labs and question types may be anybody's
        logger.exception("the %s block of %s cannot be previewed", part.kind, place)
        return render_errors(lines[0], [report_failure(lines[0])])


def render_errors(line: int, errors: list[Problem]) -> Piece:
    html = render_to_string("admin/lessons/parts/mistake.html", {"problems": errors})
    return Piece((line,), html)


def report_failure(line: int) -> Problem:
    return Problem(
        line=line,
        what="The site failed to show what begins here, and has logged why.",
        expected="another wording. Undo your last change to find the cause.",
        example="Ctrl+Z",
    )


@require_safe
@never_cache
def show_draft(request: HttpRequest, number: str, pk: int) -> HttpResponse:
    """Shows a draft as a student would see it on one page, under a banner that says so."""
    rights.require_writer(request)
    lesson = get_object_or_404(Lesson, number=number)
    draft = drafts.get_draft_or_404(lesson, pk)
    text, parts = (
        parse(draft.source),
        layout.lay_out_lesson(draft.source, readers.list_numbers(request.user)),
    )
    context = {
        "lesson": make_preview_lesson(lesson, text),
        "draft": draft,
        "text": text,
        "shape": outlines.build_shape(text),
        "parts": embeds.embed_parts(parts, request, place=f"{number}:draft"),
        "kinds": {part.kind for part in parts},
        "done": (),
    }
    return render(request, "lessons/draft.html", context)


def make_preview_lesson(lesson: Lesson, text: Text) -> Any:
    """Returns an unsaved copy of the lesson with the draft's title."""
    matter = text.matter
    return Lesson(
        pk=lesson.pk,
        number=lesson.number,
        order=lesson.order,
        title=matter.title,
        lead=matter.lead,
        minutes=sum(reader_text.minutes_of(text).values()),
    )

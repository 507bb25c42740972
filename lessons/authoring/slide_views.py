"""Receives a PDF of slides, for a new lesson or for the editor, and suggests figures for slides.

`pdf=slides` takes a PDF as slides although it looks like running text.
"""

from dataclasses import asdict
from pathlib import PurePath
from typing import Annotated, Any

import msgspec
from django.http import HttpRequest, JsonResponse
from django.urls import reverse
from django.views.decorators.http import require_POST

from labs.users import LoggedInRequest, require_user
from lessons.authoring import creation, drafts, first_texts, import_reports, import_review, uploads
from lessons.authoring.question_forms import as_dialog_view
from lessons.media import store
from lessons.models import Audience, Lesson
from lessons.pasting import formats
from lessons.pasting.html import escaped
from lessons.pasting.result import Document
from lessons.search.figure_suggestions import suggest_figures
from lessons.slides import importing

Texts = Annotated[list[str], msgspec.Meta(max_length=8)]


def store_slides(request: HttpRequest, data: bytes, name: str) -> importing.Slides:
    if not importing.is_pdf(data):
        formats.refuse_other_format(data, name)
        raise store.Refused("This file is not a PDF. Export your slides as PDF, and upload that.")
    slides = importing.convert_slides(data, takes_text=request.POST.get("pdf") == "slides")
    store.put_pictures(slides.document.pictures)
    return slides


@require_POST
def upload_slides(request: HttpRequest) -> JsonResponse:
    """Gives the `parts` to insert and how much is `omitted`, or why the PDF is `runningText`."""

    def read(data: bytes, name: str) -> dict[str, Any]:
        try:
            slides = store_slides(request, data, name)
        except importing.RunningText as refusal:
            return {"runningText": str(refusal)}
        import_review.record_insertion(request, slides.document.omissions)
        return {
            "omitted": len(slides.document.omissions),
            "parts": [asdict(part) for part in slides.parts],
            "text": slides.document.text,
            "remarks": slides.document.remarks,
        }

    return uploads.respond_to_upload(request, read)


@require_POST
def start_from_slides(request: HttpRequest) -> JsonResponse:
    """Like the form of New lesson, for a script that shows the progress. Gives the editor's `url`,
    or why the PDF is `runningText`. With `pdf=attachment`, the lesson only links to the file.
    """

    def read(data: bytes, name: str) -> dict[str, Any]:
        try:
            if is_attached := request.POST.get("pdf") == "attachment":
                link = f"[{escaped(name)}](media:{store.attachment(data, name)})"
                document = Document(text=link, report=[], title="", pictures={})
            else:
                document = store_slides(request, data, name).document
        except importing.RunningText as refusal:
            return {"runningText": str(refusal)}
        lesson = create_lesson(request, document, PurePath(name))
        import_review.record_import(lesson.number, require_user(request.user), document.omissions)
        url = reverse("admin:lessons_lesson_change", args=[lesson.pk])
        return {"url": url if is_attached else f"{url}#imported-slides"}

    return uploads.respond_to_upload(request, read)


def create_lesson(request: HttpRequest, document: Document, path: PurePath) -> Lesson:
    """Raises Refused."""
    number, title = creation.propose_number(request), (document.title or path.stem)[:200]
    chosen = request.POST.get("audience", "")
    audience = chosen if chosen in Audience.values else Audience.DATED
    author = require_user(request.user)
    lesson = creation.create_lesson(number, title, audience, author=author)
    if lesson is None:
        raise store.Refused("Somebody has just begun a lesson with this number. Upload it again.")
    source = first_texts.write_source(number, title, f"{document.text}\n")
    if document.pages:
        source = first_texts.mark_pages(source, document.pages)
    draft = drafts.save_draft(lesson, author, source, base=0, saves=None)
    import_reports.store_report(draft, document.report)
    return lesson


@as_dialog_view
def suggest_for_slides(request: LoggedInRequest) -> dict[str, Any]:
    """A list of figures for each of the `texts`."""
    texts = msgspec.json.decode(request.POST.get("texts", ""), type=Texts)
    found = suggest_figures(
        [" ".join(text.replace("\0", "").split()) for text in texts], request.user
    )
    return {"figures": [[asdict(figure) for figure in figures] for figures in found]}

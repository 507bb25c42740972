"""Receives the editor's uploads: pictures and attachments to store, and documents to convert.
Nothing here changes a lesson's text, because the editor puts the response into it.
"""

import json
from collections.abc import Callable
from contextlib import suppress
from dataclasses import asdict
from typing import Any

from django.http import HttpRequest, JsonResponse
from django.views.decorators.http import require_POST

from lessons.access import rights
from lessons.authoring import import_review
from lessons.conversion import process
from lessons.media import store
from lessons.pasting import documents
from lessons.pasting.omissions import HIDDEN
from lessons.slides import importing

type Reader = Callable[[bytes, str], dict[str, Any]]  # of a file's content and name


@require_POST
def upload_media(request: HttpRequest) -> JsonResponse:
    keep = store.picture if request.POST.get("kind") == "picture" else store.attachment
    return respond_to_upload(request, lambda data, name: {"name": keep(data, name)})


@require_POST
def upload_document(request: HttpRequest) -> JsonResponse:
    """With `step=files`, it only lists what the author can choose: files and an encoding."""

    def read(data: bytes, name: str) -> dict[str, Any]:
        if request.POST.get("step") == "files":
            files, guess = process.run(documents.survey, data, name)
            return {"files": files, "guess": guess and asdict(guess)}
        choice, charset = request.POST.get("chosen", ""), request.POST.get("encoding", "")
        document = import_document(data, name, choice=choice, charset=charset)
        import_id = import_review.record_insertion(request, document.omissions)
        return {
            "id": import_id,
            "text": document.text,
            "remarks": document.remarks,
            "report": document.report,
            "title": document.title,
            "omitted": len(document.omissions),
            "has_hidden_text": any(one.reason == HIDDEN for one in document.omissions),
        }

    return respond_to_upload(request, read)


def import_document(
    data: bytes, filename: str, *, titled: bool = False, choice: str = "", charset: str = ""
) -> documents.Document:
    """Converts it and stores its files. Raises Refused."""
    if importing.is_pdf(data):
        converted = importing.convert_slides(data).document
    else:
        converted = process.run(
            documents.convert, data, filename, titled, read_choice(choice), charset
        )
    store.put_pictures(converted.pictures)
    for name, content in converted.attachments.items():
        store.put(name, content)
    return converted


def read_choice(choice: str) -> list[str] | None:
    """Returns the ticked paths, which come as a JSON list, or None if the author was not asked."""
    if not choice:
        return None
    with suppress(ValueError, RecursionError):
        paths = json.loads(choice)
        if isinstance(paths, list) and all(isinstance(path, str) for path in paths):
            return paths
    raise store.Refused("Your choice of files could not be read. Upload the archive again.")


def respond_to_upload(request: HttpRequest, read: Reader) -> JsonResponse:
    rights.require_writer(request)
    file = request.FILES.get("file")
    if file is None:
        return JsonResponse({"text": "Choose a file."}, status=400)
    try:
        return JsonResponse(read(file.read(store.BYTES_MAX + 1), file.name or ""))
    except store.Refused as error:
        return JsonResponse({"text": str(error)}, status=422)

"""The editor saves the author's draft here while they type."""

import json

from django.core.exceptions import PermissionDenied
from django.http import HttpRequest, JsonResponse
from django.shortcuts import get_object_or_404
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_POST

from lessons.access import rights
from lessons.authoring import drafts
from lessons.authoring.forms import SourceForm
from lessons.content import line_ends
from lessons.models import Draft, Lesson


@require_POST
@never_cache
def autosave_draft(request: HttpRequest, number: str) -> JsonResponse:
    """200 {version}, 409 {version, content} with the draft of another page, or 422 {text}."""
    author = rights.require_writer(request)
    if request.POST.get("user") != str(author.pk):
        raise PermissionDenied  # somebody else has logged in since the page was opened
    lesson = get_object_or_404(Lesson, number=number)
    form = SourceForm(lesson, request.POST, mine=drafts.find_draft(lesson, author))
    if not form.is_valid():
        text = " ".join(str(error) for errors in form.errors.values() for error in errors)
        return JsonResponse({"text": text}, status=422)
    try:
        draft = drafts.save_if_changed(lesson, author, form.cleaned_data)
    except drafts.SavedElsewhere as moved:
        theirs = {
            "version": drafts.get_version(moved.draft),
            "content": serialise_draft(moved.draft),
        }
        return JsonResponse(theirs, status=409)
    return JsonResponse({"version": drafts.get_version(draft)})


def serialise_draft(draft: Draft) -> str:
    """Returns exactly the string that `lesson_draft.js` makes of the same form."""
    fields = {
        "source": line_ends.plain(draft.source),
        "note": draft.note,
        "base": str(draft.base),
        "settles": str(draft.settles or ""),
    }
    return json.dumps(fields, ensure_ascii=False, separators=(",", ":"))

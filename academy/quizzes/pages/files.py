"""Uploading the file that answers a question, and downloading it."""

import uuid
from pathlib import PurePosixPath

from django.http import Http404, HttpRequest, HttpResponse, JsonResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.http import content_disposition_header
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_http_methods, require_safe

from academy.classes.access import access
from academy.quizzes.attempts import files
from academy.quizzes.attempts.refusals import AttemptOver
from academy.quizzes.models import AttemptItem, State
from academy.quizzes.pages import presentation
from academy.quizzes.pages.drafts import item_of, part
from academy.site.refusals import Refused
from labs.users import require_user


@require_http_methods(["GET", "HEAD", "POST"])
@never_cache
def upload(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """Takes `file`, or `remove`. Scripts get 200 {rev, html, answered}, 410 {text} if the attempt
    is over, or 422 {text}. Everybody else gets a page.
    """
    item = item_of(request, pk, slot)
    if not files.takes_file(item):
        raise Http404("This question takes no file.")
    back = f"{reverse('quizzes:attempt', args=[pk])}#q{slot}"
    if request.method != "POST":
        return page(request, item) if item.attempt.state == State.IN_PROGRESS else redirect(back)
    by_script = request.headers.get("X-Requested-With") == "fetch"
    try:
        row = presentation.asked(changed(request, item))
    except Refused as refused:
        status = 410 if isinstance(refused, AttemptOver) else 422
        if by_script:
            return JsonResponse({"text": str(refused)}, status=status)
        return page(request, item, str(refused), status)
    if not by_script:
        return redirect(back)
    html = render_to_string(row.template, part(row), request)
    return JsonResponse({"rev": row.item.draft_rev, "html": html, "answered": row.answered})


def changed(request: HttpRequest, item: AttemptItem) -> AttemptItem:
    if request.POST.get("remove"):
        return files.remove(item, require_user(request.user))
    if not (sent := request.FILES.getlist("file")):
        raise Refused("Choose a file first.")
    return files.store(item, require_user(request.user), sent[0])


def page(
    request: HttpRequest, item: AttemptItem, refused: str = "", status: int = 200
) -> HttpResponse:
    context = {"row": presentation.asked(item), "refused": refused}
    return render(request, "quizzes/upload.html", context, status=status)


@require_safe
@never_cache
def download(request: HttpRequest, pk: uuid.UUID, slot: int) -> HttpResponse:
    """For the student and the staff of the class. It is never shown in the browser, because a
    student's HTML or SVG would run as this site. `?anonymous` replaces the file's name.
    """
    items = AttemptItem.objects.select_related("attempt__school_class")
    item = get_object_or_404(items, attempt=pk, slot=slot)
    school_class, user = item.attempt.school_class, request.user
    allowed = user.is_authenticated and (
        item.attempt.user_id == user.pk or (school_class and access(user, school_class).roster)
    )
    data = files.content(item) if allowed else None
    if data is None or item.draft is None:
        raise Http404("This file does not exist, or it is not yours.")
    name = item.draft["name"]
    if "anonymous" in request.GET:
        extension = PurePosixPath(name).suffix
        name = f"answer-{item.draft['sha256'][:6]}{extension if len(extension) <= 6 else ''}"
    response = HttpResponse(data, content_type="application/octet-stream")
    response["Content-Disposition"] = content_disposition_header(True, name) or "attachment"
    return response

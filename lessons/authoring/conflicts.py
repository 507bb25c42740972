"""Resolves a conflict between a course file and an edit, which are shown beside their
common base.
"""

from typing import Any

from django.contrib import messages
from django.core.exceptions import PermissionDenied
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.urls import reverse

from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring import checklist
from lessons.authoring.admin_pages import announce_publication, build_lesson_context
from lessons.content import merge
from lessons.item_bank import quiz_changes
from lessons.models import Lesson
from lessons.publishing import page_uses, revisions
from lessons.publishing.revisions import compare_with_file


def merge_with_file(lesson: Lesson) -> str:
    return merge.marked(
        compare_with_file(lesson), ours="edited here", theirs="course file", base="last common file"
    )


def show_conflict(admin: Any, request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    if not admin.has_view_permission(request, lesson):
        raise PermissionDenied
    if request.method == "POST":
        return settle_conflict(request, lesson)
    if lesson.pending is None or lesson.published is None:
        messages.info(request, "Nothing waits for a choice.")
        return redirect("admin:lessons_lesson_change", lesson.pk)
    hunks = compare_with_file(lesson)
    context = build_lesson_context(admin, request, lesson, f"{lesson}: the file and the edit") | {
        "edits": [hunk for hunk in hunks if hunk.kind in ("ours", "conflict")],
        "updates": [hunk for hunk in hunks if hunk.kind in ("theirs", "both")],
        "conflicts": merge.conflicts(hunks),
        "pages": page_uses.describe_effects(lesson.pending.source, request.user),
    }
    return TemplateResponse(request, "admin/lessons/choose.html", context)


def settle_conflict(request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    rights.require_publisher(request, lesson)
    choice, revision_numbers = (
        request.POST.get("choice"),
        [request.POST.get(name, "") for name in ("pending", "published")],
    )
    if choice not in ("file", "ours", "merge") or not all(
        n.isdecimal() and len(n) < 10 for n in revision_numbers
    ):
        messages.error(request, "Choose the file or the edit.")
        return redirect("admin:lessons_lesson_choose", lesson.pk)
    chosen_file = lesson.pending if choice == "file" else None
    affected = (
        quiz_changes.describe_effects(chosen_file.source, request.user) if chosen_file else []
    )
    try:
        pending_n, published_n = map(int, revision_numbers)
        if choice == "merge":
            return publish_merge(request, lesson, pending_n, published_n)
        revisions.settle_conflict(lesson, pending_n, published_n, choice)  # type: ignore[arg-type]
    except revisions.Stale:
        messages.error(request, "One of the two texts changed while you were choosing. Look again.")
        return redirect("admin:lessons_lesson_choose", lesson.pk)
    message = (
        "The course file is published. The edit is kept as a revision."
        if choice == "file"
        else "The edit stays. The file's text is kept as a revision."
    )
    announce_publication(request, message, affected)
    return redirect("admin:lessons_lesson_change", lesson.pk)


def publish_merge(
    request: LoggedInRequest, lesson: Lesson, pending_n: int, published_n: int
) -> HttpResponse:
    """Publishes the file with the edits. Even without conflicts, the result can have mistakes, such
    as a link to a heading that the file has removed. The editor then shows them.
    """
    pending, published = lesson.pending, lesson.published
    if not pending or not published or (pending.n, published.n) != (pending_n, published_n):
        raise revisions.Stale
    editor = reverse("admin:lessons_lesson_change", args=[lesson.pk])
    source, user = merge_with_file(lesson), request.user
    if checklist.find_errors(lesson, source):
        messages.error(request, "Nothing was published, because the merged text has mistakes.")
        return redirect(f"{editor}?merge=file&checked")
    affected = [
        *page_uses.describe_effects(source, user).paragraphs,
        *quiz_changes.describe_effects(source, user),
    ]
    note = "Merged with the course file"
    revisions.publish_edit(
        lesson, source, author=user, base=published_n, note=note, settles=pending_n
    )
    announce_publication(request, "The lesson is updated, and it keeps the edits.", affected)
    return redirect(editor)

"""All revisions of a lesson, the difference between any two, and an old one published again as a
new one.
"""

from typing import Any

from django.contrib import messages
from django.core.paginator import Paginator
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse
from django.urls import reverse

from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.authoring import checklist, comparison, drafts
from lessons.authoring.admin_pages import announce_publication, build_lesson_context, diff_lines
from lessons.item_bank import quiz_changes
from lessons.models import Lesson, LessonRevision
from lessons.publishing import page_uses, revisions

PER_PAGE = 40


def show_history(admin: Any, request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    if request.method == "POST":
        return restore_revision(request, lesson)
    all_revisions = lesson.revisions.select_related("author")
    old, wanted = find_revision(lesson, request.GET.get("from", "")), request.GET.get("to", "")
    draft = drafts.find_draft(lesson, request.user)
    new = draft if wanted == "draft" else find_revision(lesson, wanted)
    if draft and new is draft and not old:
        old = find_revision(lesson, str(draft.base))
    context = build_lesson_context(admin, request, lesson, f"{lesson}: revisions") | {
        "listed": Paginator(all_revisions, PER_PAGE).get_page(request.GET.get("page")),
        "draft": draft,
        "old": old,
        "new": new,
        "changes": comparison.list_changes(old.source, new.source) if old and new else None,
        "lines": diff_lines(old.source, new.source) if old and new else None,
    }
    return TemplateResponse(request, "admin/lessons/history.html", context)


def find_revision(lesson: Lesson, n: str) -> LessonRevision | None:
    return lesson.revisions.filter(n=int(n)).first() if n.isdecimal() and len(n) < 10 else None


def restore_revision(request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    """Publishes an old text as the newest revision. It is checked first, because labs and other
    lessons may have changed.
    """
    rights.require_publisher(request, lesson)
    wanted, base = (
        find_revision(lesson, request.POST.get("restore", "")),
        request.POST.get("published", ""),
    )
    back = redirect("admin:lessons_lesson_revisions", lesson.pk)
    if wanted is None or not base.isdecimal():
        messages.error(request, "This revision does not exist. Choose one from the list.")
        return back
    errors = checklist.sort_problems(checklist.find_errors(lesson, wanted.source))
    if errors:
        messages.error(
            request,
            f"Revision {wanted.n} cannot be published as it is: {errors[0]} Open it in the "
            "editor to correct it.",
        )
        return back
    if page_uses.describe_effects(wanted.source, request.user).token:
        messages.warning(request, "Not restored yet. Read what would change, then press Publish.")
        query = {"revision": wanted.n, "checked": 1}
        return redirect(reverse("admin:lessons_lesson_change", args=[lesson.pk], query=query))
    affected = quiz_changes.describe_effects(wanted.source, request.user)
    try:
        revision = revisions.publish_edit(
            lesson, wanted.source, author=request.user, base=int(base), note=f"r{wanted.n} restored"
        )
    except revisions.Stale:
        messages.error(request, "Somebody published another revision in the meantime. Look again.")
        return back
    message = f"Revision {wanted.n} is published again, as revision {revision.n}."
    announce_publication(request, message, affected)
    return back

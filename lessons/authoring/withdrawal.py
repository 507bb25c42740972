"""Take a published lesson from its readers, and bring it back. Nothing that anybody did in it is
lost.
"""

from typing import Any

from django.contrib import messages
from django.db.models import Count
from django.http import HttpResponse
from django.shortcuts import redirect
from django.template.response import TemplateResponse

from labs.users import LoggedInRequest
from lessons import hooks
from lessons.access import rights
from lessons.authoring import checklist
from lessons.authoring.admin_pages import announce_publication, build_lesson_context
from lessons.content.links import LessonLink
from lessons.content.text import parse
from lessons.item_bank import quiz_changes
from lessons.models import Lesson
from lessons.publishing import importing, revisions

PLANNED = "Somebody else's class plans this lesson, so only an administrator can withdraw it."


def show_withdrawal(admin: Any, request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    rights.require_publisher(request, lesson)
    if request.method == "POST":
        return withdraw_or_republish(request, lesson)
    if lesson.published is None:
        messages.info(request, "Readers do not see this lesson.")
        return redirect("admin:lessons_lesson_change", lesson.pk)
    quizzes = (
        lesson.quizzes.filter(is_asked=True).annotate(classes=Count("schedules")).exclude(classes=0)
    )
    context = build_lesson_context(admin, request, lesson, f"Withdraw {lesson}") | {
        "linked": find_linking_lessons(lesson),
        "scheduled": quizzes,
        "planners": hooks.count_other_planners(lesson, request.user),
    }
    return TemplateResponse(request, "admin/lessons/withdraw.html", context)


def find_linking_lessons(lesson: Lesson) -> list[Lesson]:
    """Finds the published lessons that link to this one."""
    texts = (
        (other, parse(other.published.source))
        for other in importing.list_published()
        if other.published and other.pk != lesson.pk
    )
    return [
        other
        for other, text in texts
        if any(isinstance(link, LessonLink) and link.number == lesson.number for link in text.links)
    ]


def withdraw_or_republish(request: LoggedInRequest, lesson: Lesson) -> HttpResponse:
    back = redirect("admin:lessons_lesson_change", lesson.pk)
    base = request.POST.get("base", "")
    revision_number = int(base) if base.isdecimal() and len(base) < 10 else 0
    try:
        is_again = "again" in request.POST
        is_checked = not (is_again or request.user.is_superuser)
        if is_checked and hooks.count_other_planners(lesson, request.user):
            messages.error(request, PLANNED)
        elif not is_again:
            rights.take_hold(request.user, lesson)
            revisions.withdraw_lesson(
                lesson, revision_number, " ".join(request.POST.get("farewell", "").split())
            )
            messages.success(
                request, "The lesson is withdrawn. Readers who open its page are told so."
            )
        elif (
            errors := checklist.sort_problems(
                checklist.find_errors(lesson, lesson.withdrawn.source)
            )
            if lesson.withdrawn
            else ()
        ):
            messages.error(
                request,
                f"It cannot be published as it is: {errors[0]} Correct it below, then press "
                f"Publish.",
            )
        else:
            text = lesson.withdrawn
            affected = quiz_changes.describe_effects(text.source, request.user) if text else []
            revision = revisions.publish_again(lesson, revision_number)
            announce_publication(
                request, f"Readers see the lesson again, revision {revision.n}.", affected
            )
    except revisions.Stale:
        messages.error(
            request, "Somebody published or withdrew this lesson in the meantime. Look again."
        )
    return back

"""Shared parts of the admin's pages about lessons."""

import difflib
from typing import Any

from django.contrib import messages
from django.http import HttpRequest
from django.shortcuts import get_object_or_404

from labs.users import LoggedInRequest
from lessons.access import rights
from lessons.models import Lesson

DIFF_LINES_MAX = 4000
KINDS = {" ": "same", "-": "gone", "+": "new", "@": "place"}


def build_lesson_context(
    admin: Any, request: LoggedInRequest, lesson: Lesson, title: str
) -> dict[str, Any]:
    return build_site_context(admin, request, title) | {
        "original": lesson,
        "lesson": lesson,
        "may_publish": rights.may_publish(request.user, lesson),
        "holder": lesson.held_by if rights.is_held_from(request.user, lesson) else None,
    }


def build_site_context(admin: Any, request: LoggedInRequest, title: str) -> dict[str, Any]:
    """Builds the context of an admin page that is not about one lesson."""
    return admin.admin_site.each_context(request) | {
        "opts": Lesson._meta,
        "title": title,
        "has_view_permission": True,
        "may_edit": rights.may_write(request.user),
        "may_publish": rights.may_publish(request.user),
    }


def get_lesson_or_404(pk: Any) -> Lesson:
    return get_object_or_404(
        Lesson.objects.select_related("published", "pending", "common", "withdrawn"), pk=pk
    )


def diff_lines(old: str, new: str) -> list[tuple[str, str]]:
    """Returns the lines of a unified diff, each with its kind: same, gone, new or place."""
    lines = difflib.unified_diff(old.splitlines(), new.splitlines(), lineterm="", n=3)
    return [(KINDS.get(line[:1], "same"), line) for line in list(lines)[2:DIFF_LINES_MAX]]


def announce_publication(request: HttpRequest, message: str, affected: list[str]) -> None:
    """Shows the message and the warnings that `quiz_changes` gave before the text was published."""
    messages.success(request, message)
    for text in affected:
        messages.warning(request, text)

"""Decides who may read a lesson. Everything that shows a lesson or a part of one asks here.

A lesson is for everyone, or only for the classes that have it in their plan, in which case it can
also be held back until the plan opens it. Authors read every lesson. Lessons know no classes, so
the function that `LESSONS_OPENINGS` names says what the plans contain. It is called at most once in
a request, and only after a limited lesson has come up, so a public course costs no query.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.conf import settings
from django.contrib.auth.models import AnonymousUser
from django.db.models import QuerySet
from django.utils import timezone
from django.utils.module_loading import import_string

from labs.queries import compile_once, take_first
from lessons.access.rights import may_write
from lessons.models import Audience, Lesson

VISITOR = AnonymousUser()


@dataclass(frozen=True, slots=True, kw_only=True)
class Opening:
    """When a class's plan opens a lesson for one member."""

    at: datetime | None  # None for its staff, who never wait
    school_class: Any


def list_openings(user: Any) -> Mapping[str, Opening]:
    """The earliest for each limited lesson, by its number. Like permissions, they are cached on the
    user object, which lasts for one request.
    """
    if not user.is_authenticated:
        return {}
    if not hasattr(user, "lesson_openings"):
        user.lesson_openings = import_string(settings.LESSONS_OPENINGS)(user)
    return user.lesson_openings


def may_read(user: Any, lesson: Lesson) -> bool:
    """Whether the user is in its audience now. It may still be unpublished or withdrawn."""
    if not lesson.is_limited or may_write(user):
        return True
    opening = list_openings(user).get(lesson.number)
    if opening is None:
        return False
    return lesson.audience != Audience.DATED or opening.at is None or opening.at <= timezone.now()


def keep_readable(user: Any, lessons: Iterable[Lesson]) -> list[Lesson]:
    return [lesson for lesson in lessons if may_read(user, lesson)]


@compile_once
def list_published() -> QuerySet[Lesson]:
    """Whoever may read them, in order and without their texts."""
    published = Lesson.objects.exclude(published=None).select_related("published")
    return published.defer("published__source")


def list_readable(user: Any) -> list[Lesson]:
    """The published lessons that the user may read, in order and without their texts."""
    return keep_readable(user, list_published())


def list_numbers(user: Any) -> frozenset[str]:
    """The same as numbers, from a lighter query."""
    return frozenset(lesson.number for lesson in keep_readable(user, _list_audiences()))


@compile_once
def _list_audiences() -> QuerySet[Lesson]:
    return Lesson.objects.exclude(published=None).only("number", "audience")


@compile_once
def _list_numbered(number: str) -> QuerySet[Lesson]:
    return Lesson.objects.exclude(published=None).select_related("published").filter(number=number)


def find_readable(user: Any, number: str) -> Lesson | None:
    lesson = take_first(_list_numbered(number))
    return lesson if lesson and may_read(user, lesson) else None

"""Decides who may read a lesson. Everything that shows a lesson or a part of one asks here.

A lesson is for everyone, or only for the classes that have it in their plan, in which case it can
also be held back, page by page, until the plan opens it. Authors read every lesson. Lessons know no
classes, so the hook `load_openings` says what the plans contain. It is called at most once in a
request, and only after a limited lesson has come up, so a public course costs no query.

Copies of a class share the lesson that stores their added pages, so each of those pages is only for
the classes that plan it.
"""

from collections import defaultdict
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.contrib.auth.models import AnonymousUser
from django.db.models import QuerySet

from labs import clock
from labs.hooks import Hook
from labs.queries import compile_once
from labs.users import AnyUser, User
from lessons.access import shared_rows
from lessons.access.rights import may_write
from lessons.content.pages import Page
from lessons.models import Audience, Lesson

VISITOR = AnonymousUser()
COURSE_VERSION = shared_rows.write_version_query(
    [
        "lessons_lesson",
        "lessons_lessonrevision WHERE id IN (SELECT published_id FROM lessons_lesson)",
    ]
)


@dataclass(frozen=True, slots=True, kw_only=True)
class Opening:
    """When a class's plan opens a lesson for one member."""

    at: datetime | None  # None for its staff, who never wait
    school_class: Any
    anchor: str = ""  # on the page that it opens, or "" for the whole lesson
    withheld: tuple[str, ...] = ()  # anchors on the pages that left the plan before they opened
    parts: tuple[Opening, ...] = ()  # in a lesson's earliest opening, all that it has

    @property
    def has_come(self) -> bool:
        return self.at is None or self.at <= clock.now()


def find_earliest(openings: Iterable[Opening]) -> Opening:
    return min(openings, key=lambda opening: opening.at.timestamp() if opening.at else 0)


@Hook
def load_openings(user: User) -> Mapping[str, Opening]:
    """What the plans of the user's classes contain."""
    raise NotImplementedError


def list_openings(user: AnyUser) -> Mapping[str, Opening]:
    """The earliest for each limited lesson, by its number. Like permissions, they are cached on the
    user object, which lasts for one request.
    """
    if not hasattr(user, "lesson_openings"):
        if not user.is_authenticated:
            return {}
        user.lesson_openings = load_openings(user)  # type: ignore[attr-defined]
    return user.lesson_openings  # type: ignore[union-attr]


def may_read(user: AnyUser, lesson: Lesson) -> bool:
    """Whether the user is in its audience now. It may still be unpublished or withdrawn."""
    if not lesson.is_limited or may_write(user):
        return True
    opening = list_openings(user).get(lesson.number)
    if opening is None:
        return False
    if lesson.stores_added_pages:
        return bool(list_added_anchors(user, lesson))
    return lesson.audience != Audience.DATED or opening.has_come


def list_added_anchors(user: AnyUser, lesson: Lesson) -> set[str]:
    """The ids of the added pages that are open to the user, with "" if all are. A page waits for
    its date if its host does.
    """
    opening, hosts = list_openings(user).get(lesson.number), lesson.hosts
    dated = {other.number for other in list_published() if other.audience == Audience.DATED}
    return {
        part.anchor
        for part in (opening.parts if opening else ())
        if part.anchor not in lesson.forwards  # a plan keeps the item of a deleted page
        if part.has_come or dated.isdisjoint([lesson.number, hosts.get(part.anchor)])
    }


def is_waiting(user: AnyUser, lesson: Lesson) -> bool:
    """Whether the user's plans may keep some pages of the lesson from them."""
    if lesson.stores_added_pages:
        return lesson.is_limited and not may_write(user)
    if lesson.audience != Audience.DATED or may_write(user):
        return False
    opening = list_openings(user).get(lesson.number)
    return opening is not None and any(part.withheld or not part.has_come for part in opening.parts)


def find_held_pages(
    user: AnyUser, lesson: Lesson, pages: Sequence[Page]
) -> Mapping[Page, Opening | None]:
    """Those of a lesson's pages that none of the user's classes has opened yet. A withheld page has
    no opening, and neither has an added page, because it may be another class's.
    """
    if not is_waiting(user, lesson):
        return {}
    if lesson.stores_added_pages:
        anchors = list_added_anchors(user, lesson)
        return {page: None for page in pages if anchors.isdisjoint(["", *page.anchors])}
    by_class = defaultdict(list)
    for part in list_openings(user)[lesson.number].parts:
        by_class[part.school_class].append(part)
    plans = [open_pages(parts, pages) for parts in by_class.values()]
    openings = {page: [plan[page] for plan in plans if page in plan] for page in pages}
    return {
        page: find_earliest(own) if own else None
        for page, own in openings.items()
        if not any(opening.has_come for opening in own)
    }


def open_pages(parts: Sequence[Opening], pages: Sequence[Page]) -> dict[Page, Opening]:
    """When one plan opens each page. A page that it lacks opens with the whole lesson if the plan
    has that, or else with the page before it. The first pages then open with the earliest one.
    A withheld page does not open, and so is missing from the result.
    """
    whole = next((part for part in parts if not part.anchor), None)
    withheld = {anchor for part in parts for anchor in part.withheld}
    previous: Opening | None = find_earliest(parts)
    found = {}
    for page in pages:
        own = [part for part in parts if part.anchor and part.anchor in page.anchors]
        if not withheld.isdisjoint(page.anchors):
            previous = None
        if previous := find_earliest(own) if own else whole or previous:
            found[page] = previous
    return found


def list_anchors(held: Iterable[Page], pages: Sequence[Page]) -> frozenset[str]:
    """Those that only the `held` pages have. The text before the first section has ""."""
    places = {page: {*page.anchors, *([""] if page == pages[0] else ())} for page in pages}
    hidden = {anchor for page in held for anchor in places.pop(page)}
    return frozenset(hidden.difference(*places.values()))


def keep_readable(user: AnyUser, lessons: Iterable[Lesson]) -> list[Lesson]:
    return [lesson for lesson in lessons if may_read(user, lesson)]


def list_published() -> list[Lesson]:
    """Whoever may read them, in order. A text is loaded when it is first needed."""
    return list(shared_rows.load_shared("course", _list_published, COURSE_VERSION, {}))


@compile_once
def _list_published() -> QuerySet[Lesson]:
    published = Lesson.objects.exclude(published=None).select_related("published")
    return published.defer("published__source")


def list_readable(user: AnyUser) -> list[Lesson]:
    """The published lessons that the user may read, in order and without their texts."""
    return keep_readable(user, list_published())


def list_numbers(user: AnyUser) -> frozenset[str]:
    return frozenset(lesson.number for lesson in list_readable(user))


def find_listing_lesson(user: AnyUser, lesson: Lesson, page: Page | None) -> Lesson:
    """The host of an added page if the user may read it, or else the lesson itself."""
    host = lesson.hosts.get(page.id) if page else None
    return (find_readable(user, host) if host else None) or lesson


def find_readable(user: AnyUser, number: str) -> Lesson | None:
    lesson = next((lesson for lesson in list_published() if lesson.number == number), None)
    return lesson if lesson and may_read(user, lesson) else None

"""Tells an author whom an edit reaches. It names only the classes that they teach."""

from typing import Any, NamedTuple

from academy.accounts.models import User
from academy.classes.access import STAFF
from academy.classes.models import Membership, SchoolClass
from academy.planning.catalogue import find_material, load_course
from academy.planning.openings import select_items
from labs.engine.faults import words
from labs.users import AnyUser
from lessons.authoring import drafts
from lessons.content.pages import Page
from lessons.content.text import parse
from lessons.course.outlines import load_shape
from lessons.models import Lesson

NOBODY = "No class plans it, so your changes reach no students."
EVERYONE = "Your changes reach every class on this site, and every visitor."


class PublishedPage(NamedTuple):
    title: str
    url: str
    readers: str


class AddedPages(NamedTuple):
    published: list[PublishedPage]
    drafted: list[tuple[str, str]]  # the readers of each, and the title of the page before it


def describe_reach(author: AnyUser, lesson: Lesson, page: Page | None = None) -> str:
    if lesson.published_id is None:
        return ""
    if not lesson.is_limited:
        return EVERYONE
    classes = find_classes(list_items(lesson), lesson, page if lesson.stores_added_pages else None)
    if not classes:
        return NOBODY
    return f"Your changes reach only {name_readers(classes, list_taught_ids(author))}."


def list_added_pages(author: User, lesson: Lesson) -> AddedPages:
    taught, items, pages = list_taught_ids(author), list_items(lesson), AddedPages([], [])
    if lesson.published_id:
        shape = load_shape(lesson)
        for page in shape.pages:
            readers = name_readers(find_classes(items, lesson, page), taught)
            url = shape.page_address(lesson.number, page)
            pages.published.append(PublishedPage(page.title, url, readers))
    draft, course = drafts.find_draft(lesson, author), load_course()
    ids = {heading.id for heading in parse(draft.source).sections} if draft else set()
    for plan in lesson.plans.select_related("school_class"):
        for id, after in plan.drafted_pages.items():
            if id in ids and (before := find_material("page", after, course)):
                title = f"{before.host or before.lesson} {before.title}"
                pages.drafted.append((name_readers([plan.school_class], taught), title))
    return pages


def list_items(lesson: Lesson) -> list[Any]:
    items = select_items().filter(number=lesson.number).select_related("plan__school_class")
    return list(items.order_by("plan"))


def find_classes(items: list[Any], lesson: Lesson, page: Page | None) -> list[SchoolClass]:
    """Archived classes count, because their students can still read."""
    if page:
        items = [
            item for item in items if item.name in (lesson.number, f"{lesson.number}/{page.id}")
        ]
    return list(dict.fromkeys(item.plan.school_class for item in items))


def list_taught_ids(author: AnyUser) -> set[int]:
    staff = Membership.objects.agreed().filter(user=author.pk, role__in=STAFF)
    return set(staff.values_list("school_class", flat=True))


def name_readers(classes: list[SchoolClass], taught: set[int]) -> str:
    names = [school_class.name for school_class in classes if school_class.pk in taught]
    if others := len(classes) - len(names):
        names.append(f"{others} {'class' if others == 1 else 'classes'} that you do not teach")
    return words(names)

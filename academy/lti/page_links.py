"""Remembers the pages of lessons that a course links to, so that their authors can be told.

LTI offers no list of a course's links, so the site knows those that were picked or opened.
"""

import re
from collections.abc import Iterable, Iterator

from academy.accounts.models import User
from academy.classes.access import name_classes
from academy.lti.models import Course

ADDRESS = re.compile(r"/lessons/([\d.]+)/page/([\w-]+)/")
LINKS_MAX = 1_000


def record_links(course: Course | None, addresses: Iterable[str]) -> None:
    names = {"/".join(found.groups()) for found in map(ADDRESS.fullmatch, addresses) if found}
    if course and (new := sorted(names.difference(course.linked_pages))):
        course.linked_pages = [*course.linked_pages, *new][-LINKS_MAX:]
        Course.objects.filter(pk=course.pk).update(linked_pages=course.linked_pages)


def list_uses(number: str, asker: User | None) -> Iterator[tuple[str, str]]:
    """It lists every lesson's, since a page may have moved to this one."""
    classes = name_classes(asker)
    for course in Course.objects.exclude(linked_pages=[]).filter(school_class__archived_at=None):
        owner = classes.get(course.school_class_id or 0, "a course without a class")
        yield from ((name, f"an LMS link of {owner}") for name in course.linked_pages)

"""The tabs of a class, and the pages under each of them.

A page belongs to a tab by the first segment of its address below `/classes/ID/`, so a new page in
an existing area needs no entry. The tabs only hide links: every view checks access itself.
"""

from dataclasses import dataclass

from django.conf import settings
from django.urls import reverse

from academy.classes.access import Access
from academy.classes.models import SchoolClass


@dataclass(frozen=True, slots=True)
class Page:
    label: str
    url_name: str
    segments: tuple[str, ...]
    requires: str = "see"  # a key of `find_conditions`


@dataclass(frozen=True, slots=True, kw_only=True)
class Link:
    label: str
    url: str
    is_current: bool


OVERVIEW = Page("Overview", "classes:class", ("", "lecture"))
GALLERY = Page("Gallery", "studio:galleries", ("gallery",))
ANNOUNCEMENTS = Page("Announcements", "mail:announcements", ("announcements",), "mail")

STAFF_TABS = {
    "Overview": [OVERVIEW],
    "Plan": [Page("Plan", "planning:plan", ("plan",))],
    "Progress": [
        Page("Students", "class_progress:class", ("progress",)),
        Page("Lecture topics", "class_progress:topics", ("topics",)),
        Page("Statistics", "insight:class", ("insight",)),
        GALLERY,
    ],
    "Assessments": [
        Page("Assessments", "quiz_management:quizzes", ("quizzes", "exams", "regrades"))
    ],
    "Grades": [Page("Grades", "gradebook:grid", ("gradebook",))],
    "People": [
        Page("Members", "classes:people", ("people", "members", "roster", "invitations")),
        Page("Sections", "classes:sections", ("sections",), "change"),
        Page("Exceptions", "grants:list", ("exceptions",), "change"),
        ANNOUNCEMENTS,
        Page("Inbox", "help_requests:inbox", ("inbox",)),
    ],
    "Settings": [
        Page("General", "classes:settings", ("settings",), "manage"),
        Page("LMS", "lti:courses", ("lms",), "manage"),
        Page("Copy for next term", "planning:copy", ("copy",), "manage"),
    ],
}
STUDENT_TABS = {
    "Overview": [OVERVIEW],
    "Grades": [Page("Grades", "gradebook:marks", ("marks",))],
    "Gallery": [GALLERY],
    "Announcements": [ANNOUNCEMENTS],
    "Inbox": [Page("Inbox", "help_requests:own", ("asked",))],
}


def find_conditions(school_class: SchoolClass, may: Access) -> dict[str, bool]:
    return {
        "see": may.see,
        "manage": may.manage,
        "change": may.manage and not school_class.archived,
        "mail": bool(settings.MAIL_HOST),
    }


def find_segment(school_class: SchoolClass, path: str) -> str | None:
    """The first segment of `path` below the class's address, or None if it is not below it."""
    root = reverse("classes:class", args=[school_class.pk])
    return path.removeprefix(root).partition("/")[0] if path.startswith(root) else None


def build_links(
    school_class: SchoolClass, may: Access, segment: str
) -> tuple[list[Link], list[Link]]:
    """The tabs that this member can open, and the pages of the current tab."""
    holds = find_conditions(school_class, may)
    tabs: list[Link] = []
    current_pages: list[Link] = []
    for label, pages in (STAFF_TABS if may.roster else STUDENT_TABS).items():
        links = [
            Link(
                label=page.label,
                url=reverse(page.url_name, args=[school_class.pk]),
                is_current=segment in page.segments,
            )
            for page in pages
            if holds[page.requires]
        ]
        is_current = any(link.is_current for link in links)
        if links:
            tabs.append(Link(label=label, url=links[0].url, is_current=is_current))
        if is_current:
            current_pages = links
    return tabs, current_pages

"""The sidebar of the admin, and the links on the page Site administration.

The sidebar holds what authors use every week. These tables only hide links: every view checks
access itself.
"""

from typing import Any, NamedTuple

from django.http import HttpRequest
from django.urls import reverse

from labs.users import AnyUser

WRITE = "lessons.change_lesson"


class Tool(NamedTuple):
    title: str
    url_name: str
    purpose: str
    permission: str = ""  # without one, it is for administrators


TOOLS = (
    Tool("Name and logo", "brand", "Give the site your school’s name and logo."),
    Tool(
        "Users",
        "admin:accounts_user_changelist",
        "Find an account, or help somebody log in.",
        "accounts.view_user",
    ),
    Tool(
        "Groups",
        "admin:auth_group_changelist",
        "Decide what authors and instructors may do.",
        "auth.view_group",
    ),
    Tool(
        "Audit trail",
        "admin:audit_entry_changelist",
        "See who changed what, and when.",
        "audit.view_entry",
    ),
    Tool("Runs", "admin:labs_run_changelist", "List the stored runs of labs.", "labs.view_run"),
    Tool(
        "Lab faults",
        "admin:labs_labfault_changelist",
        "See where the code of a lab has failed.",
        "labs.view_labfault",
    ),
    Tool("Monitoring", "monitoring:page", "Watch the site’s load, queues and response times."),
    Tool(
        "LMS platforms", "admin:lti_platform_changelist", "Connect Moodle, Canvas or another LMS."
    ),
    Tool("LMS identities", "admin:lti_identity_changelist", "See which account an LMS user has."),
    Tool("Outgoing mail", "admin:mail_message_changelist", "Check which messages were sent."),
)


def list_tools(user: AnyUser) -> list[Tool]:
    return [tool for tool in TOOLS if user.is_superuser or user.has_perm(tool.permission)]


def build_sidebar(request: HttpRequest) -> list[dict[str, Any]]:
    """For UNFOLD["SIDEBAR"]. A page without an entry marks the entry that leads to it."""
    may = request.user.has_perm
    entries = (
        ("Lessons", "menu_book", "admin:index", True),
        ("Modules", "reorder", "admin:lessons_lesson_course", may("lessons.publish_lesson")),
        ("Pictures and files", "image", "admin:lessons_mediafile_changelist", may(WRITE)),
        ("Reported mistakes", "flag", "help_requests:reports", may(WRITE)),
        ("Site administration", "settings", "administration", bool(list_tools(request.user))),
    )
    items = [
        {"title": title, "icon": icon, "link": reverse(url_name)}
        for title, icon, url_name, is_allowed in entries
        if is_allowed
    ]
    path, index = request.path, reverse("admin:index")
    if path != index and not path.startswith(f"{index}lessons/"):
        path = reverse("administration")
    current = max((item["link"] for item in items if path.startswith(item["link"])), key=len)
    return [{"items": [{**item, "active": item["link"] == current} for item in items]}]

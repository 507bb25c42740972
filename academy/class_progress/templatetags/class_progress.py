"""Progress on a class's overview, the cells of its table, and what students are told."""

from datetime import date
from functools import lru_cache
from typing import Any

from django import template
from django.db.models import QuerySet
from django.utils.html import format_html
from django.utils.safestring import SafeString, mark_safe

from academy.class_progress import sharing, standings
from academy.class_progress.standings import Standing
from academy.class_progress.views import choose_section
from academy.classes.access import is_somebody
from academy.classes.models import Membership, SchoolClass
from academy.help_requests import status
from academy.mail.models import Recipient
from labs.queries import compile_once

register = template.Library()
PANEL_STUDENTS = 5
PANEL_WEEKS = 3
MESSAGES_MAX = 3


@register.simple_tag(takes_context=True)
def load_progress(context: template.Context, school_class: SchoolClass) -> dict[str, Any]:
    """For the staff's overview: the students who are furthest behind, in the latest weeks."""
    _, section = choose_section(context["request"], school_class)
    progress = standings.load_section(school_class, section)
    if progress is None:
        return {}
    begun = max(PANEL_WEEKS, sum(week.starts_at <= progress.at for week in progress.weeks))
    return {
        "progress": progress,
        "section": section,
        "rows": progress.sort("")[:PANEL_STUDENTS],
        "span": f"{begun - PANEL_WEEKS}:{begun}",
    }


@register.simple_tag
def week_cells(standing: Standing, span: str = ":") -> SafeString:
    """Built here because a class has thousands of cells, but few different ones."""
    first, last = (int(part) if part else None for part in span.split(":"))
    tallies = standing.tallies[first:last]
    return mark_safe("".join(draw_cell(one.done, one.total, one.overdue) for one in tallies))  # noqa: S308


@lru_cache(maxsize=4096)
def draw_cell(done: int, total: int, overdue: int) -> SafeString:
    if not total:
        return SafeString('<td class="standing-week"><span>none</span></td>')
    return format_html(
        '<td class="standing-week{}"><progress max="{total}" value="{done}" aria-hidden="true">'
        "</progress><span>{done}/{total}{late}</span></td>",
        " late" if overdue else "",
        done=done,
        total=total,
        late=format_html('<span class="visually-hidden">, {} overdue</span>', overdue)
        if overdue
        else "",
    )


@register.filter
def days_before(day: date | None, today: date) -> str:
    if day is None:
        return "not yet"
    days = (today - day).days
    return "today" if days < 1 else "yesterday" if days == 1 else f"{days} days ago"


@register.inclusion_tag("class_progress/notices.html", takes_context=True)
def class_notices(context: template.Context, with_messages: bool = True) -> dict[str, Any]:
    """The notice about progress, and the messages and replies that the student has not opened."""
    request = context["request"]
    replies = status.list_unread(status.load_requests(request))[:MESSAGES_MAX]
    if not is_somebody(request.user):
        return {"replies": replies}
    # The student view cannot confirm the notice, so it shows it only on the class's own page.
    skips_notice = getattr(request, "student_view", None) and "class" not in context
    return {
        "request": request,
        "csrf_token": context.get("csrf_token"),
        "enrolments": () if skips_notice else sharing.list_uninformed(request),
        "replies": replies,
        "shows_reports": with_messages and request.user.is_staff and "class" not in context,
        "unread": _list_unread(request.user.pk) if with_messages else (),
    }


@compile_once
def _list_unread(user: int) -> QuerySet[Recipient]:
    classes = Membership.objects.agreed().filter(user=user).values("school_class")
    unread = Recipient.objects.filter(
        user=user, read_at=None, announcement__school_class__in=classes
    )
    return unread.select_related("announcement__school_class").order_by("-pk")[:MESSAGES_MAX]

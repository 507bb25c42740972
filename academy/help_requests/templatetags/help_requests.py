"""Ask or report, for pages whose own code may not import this folder."""

from typing import Any
from urllib.parse import urlencode

from django import template
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.html import format_html

from academy.classes.models import SchoolClass
from academy.gradebook import section_filter
from academy.help_requests import inbox, status
from academy.quizzes.models import Attempt, State
from lessons.access import rights

register = template.Library()
# Without the script, a new tab keeps the unsaved answers in this one.
LINK = '<a class="ask-link ui" href="{}" target="_blank" data-ask="{}" data-state="{}">{}</a>'


def may_ask(context: template.Context) -> bool:
    request, attempt = context.get("request"), context.get("attempt")
    if not request or context.get("draft") or (attempt and attempt.user_id != request.user.pk):
        return False
    classes = {enrolment.school_class_id for enrolment in status.load_enrolments(request)}
    if attempt and not attempt.practice:
        return attempt.school_class_id in classes
    return bool(classes) or status.reports_to_authors(request)


@register.simple_tag(takes_context=True)
def label_asking(context: template.Context) -> str:
    return "Report a mistake" if status.reports_to_authors(context["request"]) else "Ask or report"


@register.simple_tag(takes_context=True)
def link_to_staff(
    context: template.Context, kind: str, parent: Any, name: Any, **query: str
) -> str:
    """The arguments are the parts of a key of `places`."""
    if not (parent and may_ask(context)):
        return ""
    if LINK not in context.render_context:  # once for all the links of a template
        context.render_context[LINK] = reverse("help_requests:thread"), label_asking(context)
    path, label = context.render_context[LINK]
    place = f"{kind}:{parent}:{name}"
    thread = [asked for asked in status.load_requests(context["request"]) if asked.place == place]
    url = f"{path}?{urlencode({'place': place, **query})}"
    return format_html(LINK, url, place, status.describe_thread(thread), label)


@register.simple_tag(takes_context=True)
def include_ask_dialog(context: template.Context, attempt: Attempt | None = None) -> str:
    """Once on a page with links, outside its forms."""
    if not may_ask(context):
        return ""
    page: dict[str, Any] = {"title": label_asking(context)}
    if attempt and attempt.state == State.IN_PROGRESS:
        page |= {"attempt": attempt, **status.summarise_attempt(context["request"], attempt.pk)}
    return render_to_string("help_requests/dialog.html", page)


@register.simple_tag(takes_context=True)
def count_open_requests(context: template.Context, school_class: SchoolClass) -> int:
    """An assistant's own sections, without what was passed on."""
    if not inbox.select_open(school_class).exists():
        return 0
    filters = section_filter.list_filters(school_class, context["request"].user)
    section = section_filter.find_filter(filters, inbox.choose_default_section(context["may"]))
    waiting = inbox.select_open(school_class, section)
    return (waiting if context["may"].manage else waiting.filter(passed_on_at=None)).count()


@register.simple_tag
def count_passed_on(school_class: SchoolClass) -> int:
    return inbox.select_open(school_class).exclude(passed_on_at=None).count()


@register.simple_tag(takes_context=True)
def count_open_reports(context: template.Context) -> int:
    is_author = rights.may_write(context["request"].user)
    return inbox.select_reports().filter(closed_at=None).count() if is_author else 0

"""The ways to the form for exceptions, from pages of lower layers."""

from typing import Any

from django import template
from django.urls import reverse
from django.utils.html import format_html

from academy.classes.models import Membership
from academy.grants.missed_work import list_late_joiners
from academy.grants.rights import may_grant
from academy.planning.terms import Term
from academy.quiz_management.scheduling import is_different
from academy.quizzes.models import QuizSchedule
from academy.quizzes.schedules import policy

register = template.Library()


@register.simple_tag(takes_context=True)
def link_to_grant(
    context: template.Context,
    student: Membership,
    schedule: QuizSchedule | None = None,
    style: str = "",
) -> str:
    """The page must have `class` and `may`. The form returns to it."""
    school_class, request = context["class"], context["request"]
    if not may_grant(context["may"], school_class, schedule):
        return ""
    query = {"for": schedule.pk if schedule else "", "next": request.path}
    url = reverse("grants:student", args=[school_class.pk, student.pk], query=query)
    return format_html('<a class="{}" href="{}">Grant an exception</a>', style, url)


@register.inclusion_tag("grants/granted.html")
def show_granted(student: Membership, schedule: QuizSchedule) -> dict[str, Any]:
    newest = policy.override_of(schedule, student.user_id)
    return {"class": schedule.school_class, "override": newest if is_different(newest) else None}


@register.inclusion_tag("grants/late_joiners.html")
def show_late_joiners(term: Term) -> dict[str, Any]:
    return {"class": term.school_class, "students": list_late_joiners(term)}

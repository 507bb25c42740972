"""Template tags for staff: the door, join requests, roster conflicts and deleted accounts."""

from typing import Any

from django import template
from django.db.models import Q

from academy.classes import door, join_requests, matching
from academy.classes.access import Access
from academy.classes.models import SchoolClass
from labs import clock

register = template.Library()
APPLICANTS_MAX = 500  # shown, and let in, at once


@register.inclusion_tag("classes/door.html", takes_context=True)
def offer_door(
    context: Any, school_class: SchoolClass, is_projected: bool = False
) -> dict[str, Any]:
    shown = school_class if door.is_guarded(school_class) else None
    return {"class": shown, "is_projected": is_projected, "request": context["request"]}


def load_guesses(context: Any, school_class: SchoolClass, may: Access) -> matching.Guesses:
    """Only instructors see them, and a page that has them already passes them on."""
    if school_class.archived or not may.manage:
        return matching.Guesses(())
    return context.get("guesses") or matching.guess_lines(school_class)


@register.inclusion_tag("classes/applicants.html", takes_context=True)
def show_applicants(context: Any, school_class: SchoolClass, may: Access) -> dict[str, Any]:
    guesses = load_guesses(context, school_class, may)
    applicants = join_requests.list_applicants(school_class, guesses)
    shown = applicants[:APPLICANTS_MAX]
    return {
        "conflicts": list(guesses.conflicts.items())[:APPLICANTS_MAX],
        "class": school_class,
        "may": may,
        "request": context["request"],
        "applicants": shown,
        "more": len(applicants) - len(shown),
        "together": [applicant for applicant in shown if applicant.is_ordinary],
    }


@register.inclusion_tag("classes/door_needs.html", takes_context=True)
def list_door_needs(context: Any, school_class: SchoolClass, may: Access) -> dict[str, Any]:
    """Renders the entries of "Needs you" that are about joining the class."""
    is_ahead = Q(closes_at=None) | Q(closes_at__gt=clock.now())
    exams = school_class.quiz_schedules.filter(is_ahead, is_homework=False, ungraded_at=None)
    return {
        "class": school_class,
        "waiting": school_class.join_requests.filter(user__is_active=True).count(),
        "conflicts": len(load_guesses(context, school_class, may).conflicts),
        "deleted": may.manage and school_class.vacancies.filter(is_news=True).count(),
        "accommodations": may.manage
        and exams.exists()
        and matching.select_accommodated(school_class).count(),
    }

"""A class's quizzes in words for its staff, and on the class's own page."""

from typing import Any

from django import template

from academy.classes.access import Access
from academy.classes.models import SchoolClass
from academy.gradebook import cautions, lifting
from academy.quiz_management import overview, scheduling, waiting
from academy.quizzes.models import PolicyOverride

register = template.Library()
register.filter(cautions.name_decision)


@register.filter
def is_different(override: PolicyOverride) -> bool:
    return scheduling.is_different(override)


@register.filter
def as_written(answer: Any) -> str:
    return overview.written(answer)


@register.simple_tag(takes_context=True)
def offer_lifting(context: Any, decisions: Any) -> str:
    """Takes a decision, or a list of them."""
    listed = decisions if isinstance(decisions, list) else [decisions]
    return lifting.render_offer(context["class"], listed, context.request.get_full_path())


@register.inclusion_tag("quizzes/staff/needs.html")
def quiz_needs(school_class: SchoolClass, may: Access) -> dict[str, Any]:
    """Entries of "Needs you". All staff mark, but only instructors decide about time."""
    finders = (waiting.find_lost_time, waiting.find_late) if may.manage else ()
    late = [one for find in finders for one in find(school_class)]
    return {
        "class": school_class,
        "waiting": [*waiting.find_unmarked(school_class), *late],
        "doubts": list(waiting.list_doubts(school_class)) if may.manage else [],
        "is_instructor": may.manage,
        "unreadable": waiting.count_unreadable(school_class) if may.manage else [],
    }


@register.inclusion_tag("quizzes/staff/coming.html")
def coming_quizzes(school_class: SchoolClass) -> dict[str, Any]:
    return {"class": school_class, "schedules": waiting.list_coming(school_class)}

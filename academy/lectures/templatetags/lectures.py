"""The way to a lecture from the pages of classes."""

import uuid
from typing import Any

from django import template
from django.db.models import Q

from academy.accounts.models import User
from academy.classes.access import access
from academy.classes.models import Membership, SchoolClass
from academy.lectures import poll_store
from academy.lectures.presenting import ongoing

register = template.Library()


@register.inclusion_tag("lectures/ongoing.html")
def ongoing_lectures(user: User, school_class: SchoolClass | None = None) -> dict[str, Any]:
    enrolments = Membership.objects.agreed().filter(user=user)
    if school_class is not None:
        enrolments = enrolments.filter(school_class=school_class)
    presented = Q(school_class__in=ongoing().values("school_class"))
    polled = Q(school_class__in=poll_store.select_voting().values("school_class"))
    shown = enrolments.filter(presented | polled).select_related("school_class")
    return {"classes": [enrolment.school_class for enrolment in shown]}


@register.inclusion_tag("lectures/night.html", takes_context=True)
def night_in_lecture(context: Any, shift: uuid.UUID) -> dict[str, Any]:
    """The bar above a night on call, if it is being presented."""
    lecture, user = ongoing().filter(shift=shift).first(), context.request.user
    if lecture is None:
        return {}
    may = access(user, lecture.school_class)
    return {"lecture": lecture, "may": may, "presents": context["is_own"]}

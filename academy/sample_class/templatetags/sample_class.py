from typing import Any

from django import template

from academy.accounts.models import User
from academy.classes.access import may_open_classes
from academy.classes.models import SchoolClass
from academy.quizzes.models import State
from academy.quizzes.models.regrades import IN_FORCE
from academy.sample_class import building, midterm
from labs.users import AnyUser

register = template.Library()


@register.filter
def lacks_sample(user: User) -> bool:
    return may_open_classes(user) and building.find_sample(user) is None


@register.filter
def is_new_instructor(user: AnyUser) -> bool:
    """Costs a student no query."""
    return user.is_staff and may_open_classes(user) and not user.memberships.exists()


@register.inclusion_tag("sample_class/tour.html")
def suggest_steps(sample: SchoolClass) -> dict[str, Any]:
    schedule = midterm.find_midterm(sample)
    if schedule is None or building.count_students(sample) < building.STUDENTS:
        return {"class": sample}
    doubtful = sample.sample_prefix + midterm.DOUBTFUL
    return {
        "class": sample,
        "schedule": schedule,
        "essay": sample.sample_prefix + midterm.ESSAY,
        "is_corrected": schedule.rules.filter(question__uid=doubtful, state__in=IN_FORCE).exists(),
        "is_marked": not sample.attempts.filter(state=State.NEEDS_REVIEW).exists(),
    }

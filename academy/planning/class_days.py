"""A class's first and last day come from its plan."""

from datetime import timedelta

from academy.classes.models import SchoolClass
from academy.planning.models import Plan


def follow_plan(school_class: SchoolClass) -> None:
    """Call it after the plan's weeks have changed, with the class locked."""
    plan = Plan.objects.get(school_class=school_class)
    school_class.opens_on = plan.first_day
    school_class.closes_on = plan.first_day + timedelta(weeks=plan.weeks.count(), days=-1)
    school_class.save(update_fields=["opens_on", "closes_on"])

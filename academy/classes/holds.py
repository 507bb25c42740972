"""What classes have to do with a lesson that an instructor is holding back.

Whoever teaches a class together with the holder may publish it too. A lesson that opens by its date
reaches only the holder's classes, because another class could open it at once. So do added pages.
"""

from typing import Any

from django.db.models import Q, QuerySet

from academy.accounts.models import User
from academy.classes.models import Membership, Role, SchoolClass
from academy.site.refusals import Refused
from lessons.models import Audience, Lesson


def select_instructors() -> QuerySet[Membership]:
    return Membership.objects.agreed().filter(role=Role.INSTRUCTOR)


def teach_together(user: User, other: Any) -> bool:
    own = select_instructors().filter(user=user, school_class__archived_at=None)
    return (
        select_instructors()
        .filter(user=other, school_class__in=own.values("school_class"))
        .exists()
    )


def select_withheld(school_class: SchoolClass) -> QuerySet[Lesson]:
    """The lessons that this class can neither plan nor set. An author who teaches no class writes
    for all of them.
    """
    instructors = select_instructors().filter(user__is_active=True, user__is_staff=True)
    teaching = instructors.filter(school_class__is_sample=False).values("user")
    is_reserved = Q(audience=Audience.DATED) | Q(
        audience=Audience.CLASSES, added_after__isnull=False
    )
    held = Lesson.objects.filter(is_reserved, held_by__in=teaching)
    held = held.exclude(plans__school_class=school_class)
    return held.exclude(held_by__in=instructors.filter(school_class=school_class).values("user"))


def check_available(school_class: SchoolClass, numbers: list[str]) -> None:
    """Raises Refused if one of these lessons is withheld from the class."""
    if lesson := select_withheld(school_class).filter(number__in=numbers).first():
        raise Refused(
            f"{lesson.held_by} is holding back lesson {lesson.number}, so only their classes can "
            "have it."
        )

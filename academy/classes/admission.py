"""Students who come into a class, or back into it, and what the rest of the site makes of that."""

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any

from academy.classes.models import JoinMethod, Membership, Role, SchoolClass
from academy.classes.signals import enrolled
from labs.users import User


@contextmanager
def enrolling(school_class: SchoolClass, users: Iterable[Any]) -> Iterator[None]:
    """Around what makes these accounts students of the class, inside its transaction; `enrolled`
    follows.

    Attempts that they made there before are held meanwhile. Whoever marks one was either faster,
    and `enrolled` finds the mark, or waits and finds the enrolment. Attempts come before
    enrolments, as they do for everybody who takes both.
    """
    ids = [user.pk for user in users]
    hold_attempts(school_class, ids)
    yield
    rows = Membership.objects.filter(school_class=school_class, user__in=ids, role=Role.STUDENT)
    for membership in rows.select_related("user"):
        enrolled.send(sender=Membership, membership=membership)


def hold_attempts(school_class: SchoolClass, user_ids: Iterable[int]) -> None:
    """Before their enrolments are written, which is the order in which marking takes both."""
    own = school_class.attempts.filter(user__in=list(user_ids)).order_by("pk")
    list(own.select_for_update(no_key=True).values_list("pk"))


def new_enrolment(
    school_class: SchoolClass,
    user: User,
    how: JoinMethod,
    listed_as: str,
    agreed_at: datetime | None,
    **details: Any,
) -> Membership:
    """For somebody who is not in the class, inside `enrolling`. A dropped student gets the old
    enrolment and its name, and stays dropped until they agree.
    """
    found = Membership.with_dropped.filter(school_class=school_class, user=user).first()
    enrolment = found or Membership(school_class=school_class, user=user)
    enrolment.how, enrolment.listed_as, enrolment.agreed_at = (
        how,
        listed_as[:150] or enrolment.listed_as,
        agreed_at,
    )
    for name, value in details.items():
        setattr(enrolment, name, value)
    enrolment.dropped_at = None if agreed_at else enrolment.dropped_at
    enrolment.is_asked_back = enrolment.dropped_at is not None
    enrolment.save()
    return enrolment

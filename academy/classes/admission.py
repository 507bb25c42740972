"""Students who come into a class, or back into it, and what the rest of the site makes of that."""

from __future__ import annotations

from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from datetime import datetime
from typing import Any

from academy.classes.models import How, Membership, Role, SchoolClass
from academy.classes.signals import seated


@contextmanager
def seating(school_class: SchoolClass, users: Iterable[Any]) -> Iterator[None]:
    """Around what makes these accounts students of the class, inside its transaction; `seated`
    follows.

    Attempts that they made there before are held meanwhile. Whoever marks one was either faster,
    and `seated` finds the mark, or waits and finds the seat. Attempts come before seats, as they do
    for everybody who takes both.
    """
    ids = [user.pk for user in users]
    own = school_class.attempts.filter(user__in=ids).order_by("pk")
    list(own.select_for_update(no_key=True).values_list("pk"))
    yield
    rows = Membership.objects.filter(school_class=school_class, user__in=ids, role=Role.STUDENT)
    for membership in rows.select_related("user"):
        seated.send(sender=Membership, membership=membership)


def new_seat(
    school_class: SchoolClass, user: Any, how: How, listed_as: str, agreed_at: datetime | None
) -> Membership:
    """For somebody who is not in the class, inside `seating`. A dropped student gets the old seat
    and its name, and stays dropped until they agree.
    """
    found = Membership.with_dropped.filter(school_class=school_class, user=user).first()
    seat = found or Membership(school_class=school_class, user=user)
    seat.how, seat.listed_as, seat.agreed_at = how, listed_as[:150] or seat.listed_as, agreed_at
    seat.dropped_at = None if agreed_at else seat.dropped_at
    seat.is_asked_back = seat.dropped_at is not None
    seat.save()
    return seat

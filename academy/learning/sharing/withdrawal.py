"""Ending a link also deletes the runs that its viewers have started, which hold what it showed."""

import uuid

from django.urls import reverse

from academy.accounts.models import User
from academy.learning.models import SharedReport
from academy.studio.models import Design
from labs.models import Run
from labs.places import Kind, Place
from labs.runs import copies


def derive_design_id(link: SharedReport) -> uuid.UUID:
    """A shared shop is never stored as a design. This id only groups the viewers' runs of it."""
    return uuid.uuid5(uuid.NAMESPACE_URL, reverse("learning:shared", args=[link.key]))


def withdraw_shop(link: SharedReport) -> None:
    copies.withdraw([Place.at(Kind.DESIGN, derive_design_id(link))], link.user_id)


def withdraw_all(user: User) -> None:
    """Deletes the runs that viewers have started from any of this user's links."""
    designs = [
        *Design.objects.filter(user=user).exclude(share_key=None).values_list("pk", flat=True)
    ]
    designs += map(derive_design_id, SharedReport.objects.filter(user=user))
    shared = Run.objects.filter(owner=user).exclude(share_key=None).only("pk")
    places = [*(Place.at(Kind.DESIGN, pk) for pk in designs), *map(copies.place_of_link, shared)]
    copies.withdraw(places, user.pk)

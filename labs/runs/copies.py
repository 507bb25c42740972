"""Copies of runs: one's own to go on with, and the shared ones behind a link.

A share link is a capability: who holds it sees the copy behind it and nothing else. The copy is
made when the link is, so what its maker does afterwards changes nothing for those who follow it;
deleting the copy ends the link.

What viewers start from a link has the link's place, which their copies and branches inherit. So
ending a link can withdraw all of those.

The link's key has 128 bits. `Referrer-Policy: same-origin` keeps it from leaking, whereas
`no-referrer` would send forms with `Origin: null`, which Django rejects.
"""

import secrets
from collections.abc import Iterable
from typing import Any

from django.db import transaction

from labs import runs
from labs.models import Run
from labs.places import OF_LINKS, Kind, Place
from labs.runs import RunRequestRefused, recordings
from labs.runs.rights import rights, why_no_sharing
from labs.users import User

KEY_BYTES = 16
ORIGINS_THAT_COUNT = (Run.Origin.NEW, Run.Origin.BRANCH)


@transaction.atomic
def copy(
    user: User, run: Run, *, key: str = "", at_us: int | None = None, seed: int | None = None
) -> Run:
    """A run of the user's own with the same log, up to `at_us`, or under another seed. The owner
    of a run on real servers gets a copy of its recording. Raises
    RunRequestRefused.
    """
    if not rights(user, run, key).view:
        raise RunRequestRefused("denied", "This run is not yours. Ask its owner for a link.")
    if run.host == Run.Host.REAL and run.owner_id == user.pk and at_us is None and seed is None:
        runs.check_room(user)
        made = runs.copy_of(run, user, Run.Origin.COPY, host=run.host, parent=None)
        recordings.duplicate(run, made)
        return made
    runs.check_computable(run, "copied")
    runs.lab_of(run)  # a copy of what cannot be played is of no use
    runs.check_room(user)
    changes: dict[str, Any] = {} if seed is None else {"seed": runs.check_seed(seed)}
    if run.shared and run.owner_id != user.pk:
        changes["place"] = place_of_link(run)
    elif run.shared:
        changes["place"] = run.place or Place.at(Kind.LAB, run.lab)
    return runs.copy_of(run, user, Run.Origin.COPY, at_us, **changes)


@transaction.atomic
def share(user: User, run: Run) -> Run:
    """The shared copy of the run as it is now; the same one again where nothing was done since.
    Raises RunRequestRefused.
    """
    if not rights(user, run).manage:
        raise RunRequestRefused("denied", "Only the owner of a run can share it.")
    runs.check_computable(run, "shared")
    if why := why_no_sharing(run):
        raise RunRequestRefused("denied", why)
    if run.shared:
        return run
    held = Run.objects.select_for_update().get(pk=run.pk)
    before = Run.objects.filter(
        owner=user, parent=held, origin=Run.Origin.SHARED, revision=held.revision
    ).first()
    if before is not None:
        return before
    runs.check_room(user)
    return runs.copy_of(
        held,
        user,
        Run.Origin.SHARED,
        name=held.name,
        place=held.place if held.place.kind in OF_LINKS else "",
        share_key=secrets.token_urlsafe(KEY_BYTES),
    )


def place_of_link(shared: Run) -> Place:
    return Place.at(Kind.SHARED, shared.pk)


@transaction.atomic
def withdraw(places: Iterable[Place], owner_id: int) -> None:
    """Deletes the runs that others have started at these places of the owner's, and in turn what
    was started from their links to those runs.
    """
    while places := list(places):
        started = Run.objects.filter(place__in=places).exclude(owner=owner_id)
        places = [place_of_link(run) for run in started.exclude(share_key=None).only("pk")]
        started.delete()


def counts(run: Run) -> bool:
    """Whether what this run shows was done here, step by step, by its owner."""
    return run.origin in ORIGINS_THAT_COUNT

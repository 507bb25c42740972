"""The queue for real clusters, and who may join it.

The queue is the recordings that no worker has begun, oldest first, so it does not need Redis.
A place in it lasts only while its owner's page renews it. A user has one cluster at a time, waiting
or running, and a new one ends the earlier one.
"""

import uuid
from dataclasses import astuple
from datetime import timedelta

from django.conf import settings
from django.contrib.auth import get_user_model
from django.core.cache import cache
from django.db.models import Max, QuerySet

from labs import clock
from labs.models import Recording, Run
from labs.real import limits
from labs.runs import recordings
from labs.runs.checks import RunRequestRefused
from labs.sandbox.jail import Availability
from labs.users import AnyUser

WAITING_MAX = 100
PLACE_KEPT_S = 60  # after the page has last renewed it
ANNOUNCED_S = 60  # a worker that is started again within this time is not missed
TYPICAL_RUN_S, LEFT_AFTER_S, WAKING_S = 300, 60, 10  # for the estimate of a wait
READY_KEY, REFUSING_KEY = "real:ready", "real:refusing"

REPLACED = "The cluster has stopped, because you started another one."
NO_WORKER = Availability(None, "This site cannot start real clusters at the moment.")
NOT_FOR_GUESTS = "On this site, only signed-in users can start a real cluster."


def announce(found: Availability) -> None:
    """A web process cannot ask its own machine, so each worker repeats what its probes found."""
    cache.set(READY_KEY if found else REFUSING_KEY, astuple(found), ANNOUNCED_S)


def status() -> Availability:
    announced = cache.get(READY_KEY) or cache.get(REFUSING_KEY)
    return Availability(*announced) if announced else NO_WORKER


def why_not(user: AnyUser) -> str:
    """Why this user cannot start a cluster now. Empty if they can."""
    if not (found := status()):
        return found.reason
    is_guest = not user.is_authenticated or user.is_guest
    return NOT_FOR_GUESTS if is_guest and not settings.REAL_LABS_FOR_GUESTS else ""


def check_allowed(user: AnyUser) -> None:
    if why := why_not(user):
        raise RunRequestRefused("no_sandbox", why)


def join(run: Run) -> None:
    """Call it in the transaction that creates the run. Raises RunRequestRefused."""
    check_allowed(run.owner)
    # The user's row is held, so that two requests at once do not get two clusters.
    list(get_user_model().objects.select_for_update(no_key=True).filter(pk=run.owner_id))
    _unfinished().filter(run__owner=run.owner_id).update(ending=REPLACED)
    if waiting().count() >= WAITING_MAX:
        raise RunRequestRefused(
            "limit", f"{WAITING_MAX} people are already waiting for a cluster. Try again later."
        )
    recordings.begin(run, PLACE_KEPT_S)


def waiting() -> QuerySet[Recording]:
    return _unfinished().filter(begun=False).order_by("run__created_at")


def estimate_wait_s(position: int) -> float:
    """The running clusters free their processes in turn, and each run ahead takes the typical
    time. If none runs, a worker is only waking up.
    """
    running = _unfinished().filter(begun=True)
    times = running.annotate(used_at=Max("run__commands__created_at"))
    now = clock.now()
    free_in_s = sorted(
        estimate_rest_s((now - begun).total_seconds(), (now - (used or begun)).total_seconds())
        for begun, used in times.values_list("begun_at", "used_at")
        if begun
    ) or [WAKING_S]
    rounds, turn = divmod(position - 1, len(free_in_s))
    return free_in_s[turn] + rounds * TYPICAL_RUN_S


def estimate_rest_s(age_s: float, silence_s: float) -> float:
    """Until a running cluster stops. One that has long had no command has probably been left."""
    rest_s = limits.IDLE_S - silence_s
    if silence_s < LEFT_AFTER_S:
        rest_s = max(rest_s, TYPICAL_RUN_S - age_s)
    return max(0, min(rest_s, limits.RUN_S - age_s))


def keep_place(run_id: uuid.UUID) -> int | None:
    """The run's position, counted from 1. None if it no longer waits."""
    until = clock.now() + timedelta(seconds=PLACE_KEPT_S)
    Recording.objects.filter(pk=run_id, ending="", begun=False, deadline__gt=clock.now()).update(
        deadline=until
    )
    ids = list(waiting().values_list("pk", flat=True))
    return ids.index(run_id) + 1 if run_id in ids else None


def _unfinished() -> QuerySet[Recording]:
    return recordings.unfinished().filter(run__host=Run.Host.REAL)

"""How a run comes to be: from a scenario, or with the log of another run."""

import uuid
from collections.abc import Mapping
from typing import Any

from django.db import connection, transaction

from labs import releases
from labs.engine.definition import Lab
from labs.models import Run, RunCommand
from labs.real.definition import RealLab
from labs.runs import progress, real_queue
from labs.runs.checks import RunRequestRefused, check_room, check_seed, resolve, resolve_in
from labs.runs.versions import is_current
from labs.users import AnyUser, User


def create(
    user: User,
    slug: str,
    scenario: str | None = None,
    parameters: Mapping[str, Any] | None = None,
    seed: int | None = None,
    place: str = "",
    host: str = Run.Host.SIMULATOR,
    version: Lab | None = None,
    *,
    challenge: str = "",
) -> Run:
    """A new run of a lab, the scenario's script in its log. `version` is the lab in another version
    than the installed one. A run of a real lab joins the queue for a cluster.
    Raises RunRequestRefused.
    """
    found, chosen, settings = (
        resolve_in(version, scenario, parameters)
        if version
        else resolve(slug, scenario, parameters)
    )
    seed = chosen.seed if seed is None else check_seed(seed)
    if not isinstance(place, str) or len(place) > 120 or not place.isprintable():
        raise RunRequestRefused(
            "bad_args", "The place must be a text of at most 120 characters that can be printed."
        )
    if challenge not in ["", *(one.name for one in found.challenges)]:
        raise RunRequestRefused(
            "bad_args", f"{found.title} has no challenge {str(challenge)[:60]!r}."
        )
    check_room(user)
    with transaction.atomic():
        run = Run.objects.create(
            owner=user,
            lab=slug,
            lab_version=found.version,
            engine_version=releases.engine_version_of(found),
            scenario=chosen.name,
            parameters=settings,
            seed=seed,
            place=place,
            host=Run.Host.REAL if isinstance(found, RealLab) else host,
            challenge=challenge,
            revision=len(chosen.script),
        )
        if run.recorded:
            real_queue.join(run)
        RunCommand.objects.bulk_create(
            RunCommand(run=run, seq=i + 1, at_us=at_us, action=action, args=args)
            for i, (at_us, action, args) in enumerate(chosen.script)
        )
        progress.tried(user, slug, place)
    return run


def copy_of(run: Run, owner: User, origin: str, at_us: int | None = None, **changes: Any) -> Run:
    """A new run with the log of this one (up to and with `at_us`), this one untouched. `changes`
    are fields that differ.
    """
    kept = list(run.commands.all() if at_us is None else run.commands.filter(at_us__lte=at_us))
    same = {
        field: getattr(run, field)
        for field in (
            "lab",
            "lab_version",
            "engine_version",
            "scenario",
            "parameters",
            "seed",
            "place",
            "challenge",
        )
    }
    lineage = {"parent": run, "branched_at_us": at_us} if run.owner_id == owner.pk else {}
    copy = Run.objects.create(
        owner=owner, origin=origin, revision=len(kept), **(same | lineage | changes)
    )
    RunCommand.objects.bulk_create(
        RunCommand(run=copy, seq=c.seq, at_us=c.at_us, action=c.action, args=c.args) for c in kept
    )
    return copy


def latest(user: AnyUser, place: str, slug: str) -> Run | None:
    """The run this user left here last, where its version is still current."""
    if not user.is_authenticated:
        return None
    here = Run.objects.filter(owner=user, place=place, lab=slug, share_key=None)
    run = here.exclude(origin=Run.Origin.RECORDED).exclude(host=Run.Host.REAL).first()
    return run if run is not None and is_current(run) else None


def exists(id: uuid.UUID) -> bool:
    """Asked so often, for so little, that Django's way to it would cost more than the answer."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT 1 FROM labs_run WHERE id = %s", [id])
        return cursor.fetchone() is not None

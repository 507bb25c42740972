"""What the player asks about real processes: whether there are any, to start and to end a run."""

import uuid
from typing import Any

from django.contrib.auth.decorators import login_required
from django.http import HttpRequest, JsonResponse
from django.views.decorators.cache import never_cache
from django.views.decorators.http import require_GET, require_POST
from kombu.exceptions import OperationalError

from labs import runs, tasks
from labs.live import processes, quotas, wall_clock
from labs.models import Run
from labs.pages.json_api import json_view
from labs.pages.runs import mine
from labs.runs import known_labs, real_queue, recordings
from labs.users import AnyUser, LoggedInRequest, User


@never_cache
@require_GET
def offer(request: HttpRequest, slug: str) -> JsonResponse:
    """Public, as the lab is."""
    return JsonResponse({"why_not": processes.why_not(slug), "wall_clock_s": wall_clock.RUN_S})


def check_host(user: AnyUser, slug: str, host: Any) -> None:
    """Raises RunRequestRefused if the lab cannot run there now."""
    offered = [one for one in Run.Host.values if (one == Run.Host.REAL) == known_labs.is_real(slug)]
    if host not in offered:
        raise runs.RunRequestRefused("bad_args", f"The host must be one of {', '.join(offered)}.")
    if host == Run.Host.REAL:
        real_queue.check_allowed(user)
    elif host != Run.Host.SIMULATOR and (why := processes.why_not(slug)):
        raise runs.RunRequestRefused("no_sandbox", why)


def start(user: User, slug: str, host: str, asked: dict[str, Any]) -> Run:
    """A new run on a host that was checked. Raises RunRequestRefused."""
    given = asked.get("scenario"), asked.get("parameters"), asked.get("seed")
    if host != Run.Host.WALL_CLOCK:
        place, challenge = asked.get("place") or "", asked.get("challenge") or ""
        return runs.create(user, slug, *given, place, host, challenge=challenge)
    quotas.take_command(user.pk)
    run = wall_clock.create(user, slug, *given)
    try:
        tasks.record_wall_clock.delay(str(run.pk))
    except OperationalError as error:
        run.delete()
        raise runs.RunRequestRefused(
            "no_sandbox", "The workers cannot be reached. Try again."
        ) from error
    return run


@login_required
@require_POST
@json_view
def end(request: LoggedInRequest, run_id: uuid.UUID) -> JsonResponse:
    if mine(request, run_id).host not in (Run.Host.WALL_CLOCK, Run.Host.REAL):
        raise runs.RunRequestRefused("unavailable", "Only a run in real time can be ended.")
    recordings.end(run_id, wall_clock.ENDED_BY_OWNER)
    return JsonResponse({"ended": True})

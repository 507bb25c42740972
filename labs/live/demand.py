"""From what one socket asks for to work for the workers: quotas, admission, schedule."""

import time
import uuid
from collections.abc import Callable
from functools import cache, partial
from typing import Any

from labs.live import costs, processes, quotas, rush, schedule, telemetry
from labs.live.admission import Admission, Ticket
from labs.live.batches import Batch
from labs.live.hub import Hub, hub
from labs.live.schedule import Request
from labs.live.threads import in_a_thread
from labs.models import Run
from labs.runs import faults

GATHER_SECONDS = 0.05  # requests that have time go to Redis together
LOOK_UP_SECONDS = 2  # how soon a player hears that its run was deleted, or ended by a fault
BUSY_MS = 1_000
DELETED = "This run was deleted."
LIVE_AGAIN_SECONDS = quotas.LIVE_SECONDS * 2 / 3  # how often a run is said to be played


class Demand:
    """`tell` sends a frame to the socket. `gone` is called with the reason if the run is over.
    `to_sandbox` sends the task for a run on real processes.
    """

    def __init__(
        self,
        run: Run,
        tell: Callable[[dict[str, Any]], None],
        gone: Callable[[str], None],
        to_sandbox: Callable[..., None],
    ) -> None:
        self.run, self.gone, self.to_sandbox = run, gone, to_sandbox
        self.shared = _shared(hub())
        self.ticket = Ticket(str(run.owner_id), costs.kind_of(run), run.pk.hex, tell, speed=0)
        self.live_until = 0.0  # until when this run is known to be played

    async def admitted(self) -> bool:
        return await self.shared.admission.admits(self.ticket)

    async def keep_seat(self) -> None:
        """A player who comes back to stored chunks may ask for nothing until the next command."""
        await self.shared.admission.keep(self.ticket)

    async def ask(self, request: Request) -> None:
        """Have the run computed, unless its owner waits for admission or the site has more urgent
        work. A player asks again by itself. Raises RunRequestRefused, and the errors of Redis and
        the broker.
        """
        self.shared.look_ups.add(self)
        if time.monotonic() >= self.live_until:
            await in_a_thread(partial(quotas.keep_live, self.run.owner_id, self.run.pk))
            self.live_until = time.monotonic() + LIVE_AGAIN_SECONDS
        self.ticket.speed = request.speed
        if not await self.admitted():
            return
        if rush.must_yield(self.run):
            self.ticket.tell({"kind": "busy", "eta_ms": BUSY_MS})
        elif processes.host_of(self.run) == Run.Host.PROCESSES:
            await in_a_thread(partial(self._ask_sandbox, request))
        elif request.ready_us <= request.at_us:  # the player waits
            await self.shared.requests.flush(request)
        else:
            self.shared.requests.add(request)

    def _ask_sandbox(self, request: Request) -> None:
        processes.check_ready(self.run)
        self.to_sandbox(request.run, request.until_us, request.cursor, request.revision)

    def end(self) -> None:
        self.shared.admission.leave(self.ticket)


class _Shared:
    """By all sockets of an event loop."""

    def __init__(self, of: Hub) -> None:
        self.admission = Admission(of.redis)
        self.requests = Batch[Request](partial(schedule.ask, of.redis), GATHER_SECONDS)
        self.look_ups = Batch(_tell_gone, LOOK_UP_SECONDS)
        telemetry.gauge("waiting_players", self.admission.waiting)


@cache
def _shared(of: Hub) -> _Shared:
    return _Shared(of)


async def _tell_gone(demands: list[Demand]) -> None:
    reasons = await in_a_thread(partial(find_gone, {demand.run for demand in demands}))
    for demand in set(demands):
        if reason := reasons.get(demand.run.pk):
            demand.gone(reason)


def find_gone(runs: set[Run]) -> dict[uuid.UUID, str]:
    """Maps those that were deleted, or ended by a fault, to the reason."""
    ids = {run.pk for run in runs}
    existing = Run.objects.filter(pk__in=ids).order_by().values_list("pk", flat=True)
    return faults.find_ended(runs) | dict.fromkeys(ids.difference(existing), DELETED)

"""Servers that publish what each worker holds and what waits in their queue, for figures."""

from typing import Any, NamedTuple

from labs.parts.calls.rpc_client import GIVE_UP
from labs.parts.servers.watched import WatchedServer

QUEUED_MAX = 32  # no figure draws a longer queue


class Slot(NamedTuple):
    """The request that a worker holds."""

    kind: str
    began_us: int
    callee: str = ""  # the server that it waits for
    timeout_us: int = 0  # when it stops waiting


class Queued(NamedTuple):
    kind: str
    came_us: int


OCCUPANCY_ROWS = {"slots": list[Slot | None], "queued": list[Queued]}  # for `Lab.rows`


class Occupancy(WatchedServer):
    """Also a mixin for subclasses of `Server`."""

    def slots(self) -> list[Slot | None]:
        """Return one slot for each worker, None while it is idle. After a resize, the workers that
        are still finishing take idle slots or come last.
        """
        memory, calls = self.memory, self.calls()
        timeouts = {(id, attempt): at for at, id, attempt, what in memory.due if what == GIVE_UP}
        waits = {
            call.job: (calls[call.call].servers[0], timeouts.get((id, len(call.sent)), 0))
            for id, call in memory.pending.items()
        }
        held: dict[str, Slot] = {}
        for worker, id in memory.station.busy.items():
            job = memory.jobs[id]
            held[worker] = Slot(job.request.kind, job.came_us + job.waited_us, *waits.get(id, ()))
        slots = [held.pop(worker, None) for worker in self.workers()]
        extra = list(held.values())
        slots = [slot or (extra.pop() if extra else None) for slot in slots]
        return [*slots, *extra]

    def snapshot(self) -> dict[str, Any]:
        queued = [self.memory.jobs[id] for id in self.memory.station.queue[:QUEUED_MAX]]
        return super().snapshot() | {
            "slots": self.slots(),
            "queued": [Queued(job.request.kind, job.came_us) for job in queued],
            "queue_max": self.queue_max(),
        }

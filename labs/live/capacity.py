"""How many players the workers can serve, counted in seats.

Each worker announces its machine and what its labs cost. A machine gives seats for each core that
a worker can use. A player takes one seat, or more if the lab is expensive at its speed.
"""

from __future__ import annotations

import os
import socket
import time
from functools import cache
from pathlib import Path

import msgspec

from labs.live.scripts import NOW, Script
from labs.models import Run
from labs.runs.spec import Played

SEATS_PER_CORE = 250
# A player takes a part of a seat for commands and for the way to the browser, and a seat for so
# many milliseconds of the engine in each second. Both are from `manage.py bench stream --together`.
BASE_SEATS, SEAT_MS = 0.6, 1.6
WORKERS, COSTS = "live:workers", "live:costs"
SILENT_MS = 15_000  # a worker that is started again within this time is not missed
KEEP_MS = 24 * 3600 * 1000
AVERAGE_US = 200_000_000  # a cost is the mean over about so much virtual time

# Lua: the seats of all machines. Without any worker, those of one core.
SEATS = f"""
local function seats_of_workers()
  local used, cores = {{}}, 0
  for _, worker in ipairs(redis.call('ZRANGEBYSCORE', '{WORKERS}', now - {SILENT_MS}, '+inf')) do
    local machine, most = string.match(worker, '^(%S+) (%d+)')
    used[machine] = (used[machine] or 0) + 1
    if used[machine] <= tonumber(most) then cores = cores + 1 end
  end
  return math.max(cores, 1) * {SEATS_PER_CORE}
end
"""

_ANNOUNCE = Script(f"""{NOW}
for kind, spent in pairs(cjson.decode(ARGV[2])) do
  local cost = spent[1] * 1e9 / spent[2]
  local before = redis.call('HGET', '{COSTS}', kind) or cost
  redis.call('HSET', '{COSTS}', kind,
    before + (cost - before) * math.min(1, spent[2] / {AVERAGE_US}))
end
redis.call('PEXPIRE', '{COSTS}', {KEEP_MS})
local new = redis.call('ZADD', '{WORKERS}', now, ARGV[1])
redis.call('ZREMRANGEBYSCORE', '{WORKERS}', '-inf', now - {SILENT_MS})
redis.call('PEXPIRE', '{WORKERS}', {KEEP_MS})
return 1 - new
""")
_ANNOUNCED = Script(
    f"{NOW} return redis.call('ZRANGEBYSCORE', '{WORKERS}', now - {SILENT_MS}, '+inf')"
)


def kind_of(run: Run) -> str:
    """Runs of one kind cost about the same."""
    return f"{run.lab} {run.scenario}"


class Costs(dict[str, tuple[float, int]]):
    """For each kind of run: processor seconds, and the virtual microseconds computed in them."""

    def of(self, run: Run, made: Played) -> Played:
        """The same chunks, counted."""
        kind, began = kind_of(run), time.thread_time()
        for chunk, events in made:
            seconds, computed_us = self.get(kind, (0, 0))
            seconds += time.thread_time() - began
            self[kind] = seconds, computed_us + chunk.to_us - chunk.from_us
            yield chunk, events
            began = time.thread_time()


def announce(worker: str, costs: Costs) -> bool:
    """Tells Redis of a worker and empties `costs`. False if Redis did not know the worker."""
    known = _ANNOUNCE(args=[f"{machine()} {worker}", msgspec.json.encode(costs)])
    costs.clear()
    return bool(known)


def announced() -> list[str]:
    """The machine and name of each worker that announced itself within `SILENT_MS`."""
    return [name.decode() for name in _ANNOUNCED()]


@cache
def machine() -> str:
    """Its name and its cores. Containers have host names of their own, but share the kernel."""
    boot = Path("/proc/sys/kernel/random/boot_id")
    name = boot.read_text().strip() if boot.exists() else socket.gethostname()
    cores = len(os.sched_getaffinity(0)) if hasattr(os, "sched_getaffinity") else os.cpu_count()
    return f"{name} {cores or 1}"

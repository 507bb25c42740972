"""How much processor time the site has for live runs, in milliseconds per second.

Every second, unless it rests, each worker process reports its cores, how busy they are, and how
much of that was its own work. What other programs leave is the site's capacity. It is measured
in time and not in players, so a slower machine admits fewer players without any setting.
The same reports tell the headroom, which is the part of that time that nothing uses at present.
"""

import math
import os
import socket
import time
from collections import Counter, defaultdict
from collections.abc import Sequence
from functools import cache
from pathlib import Path
from statistics import fmean

import msgspec
import psutil

from labs.live.redis_client import NOW, Script, connection

# The site's processor time for each second of a slice, and for each second of a worker process. The
# rest goes to scheduling, the web processes, Redis and PostgreSQL (`manage.py bench stream`).
OVERHEAD, SITE_PER_WORKER = 2.5, 1.6
# That rest grows with a run's chunks more than with their cost. So beyond this many milliseconds
# of slices in each second, a smaller factor applies (`manage.py bench reading`).
LIGHT_MS, HEAVY_OVERHEAD = 10, 1.4
UTILISATION_MAX = 0.8  # closer to full, queueing delay rises steeply
# Of a machine that pages fill. The kernel still gives the workers half, and the sockets their turn.
SHARE_MIN = 0.75
SMOOTHING_SECONDS = 3
SILENT_MS = 15_000  # a worker that is started again within this time is not missed
REPORTS, CAPACITY, HEADROOM = "live:reports", "live:capacity", "live:headroom"
CPU_MAX = Path("/sys/fs/cgroup/cpu.max")

# Lua. Without any worker, the capacity is that of one core.
CAPACITY_MS = f"tonumber(redis.call('GET', '{CAPACITY}') or {1000 * UTILISATION_MAX})"
HEADROOM_MS = f"tonumber(redis.call('GET', '{HEADROOM}') or 0)"

_RECENT = f"""{NOW}
local function recent()
  local all, kept = redis.call('HGETALL', '{REPORTS}'), {{}}
  for at = 1, #all, 2 do
    local at_ms, report = string.match(all[at + 1], '^(%d+) (.*)')
    if now - at_ms > {SILENT_MS} then redis.call('HDEL', '{REPORTS}', all[at])
    else table.insert(kept, report) end
  end
  return '[' .. table.concat(kept, ',') .. ']'
end
"""
_READ = Script(f"{_RECENT} return recent()")
_REPORT = Script(f"""{_RECENT}
local new = redis.call('HSET', '{REPORTS}', ARGV[1], string.format('%d ', now) .. ARGV[2])
redis.call('PEXPIRE', '{REPORTS}', {SILENT_MS})
return {{1 - new, recent()}}
""")


class Report(msgspec.Struct, frozen=True, kw_only=True):
    """Of one worker process. Loads are in cores."""

    worker: str
    machine: str  # containers have host names of their own, but share the kernel
    cores: int  # that the process may run on
    container: str
    quota: float  # of its container
    busy: float = 0  # all load on these cores
    own: float = 0  # this process's work on runs


_decode = msgspec.json.Decoder(list[Report]).decode


def capacity_ms(reports: Sequence[Report]) -> float:
    return 1000 * UTILISATION_MAX * sum(map(_usable_cores, _group_by_machine(reports)))


def measure_headroom_ms(reports: Sequence[Report]) -> float:
    return 1000 * max(sum(map(_count_spare_cores, _group_by_machine(reports))), 0)


def _group_by_machine(reports: Sequence[Report]) -> list[list[Report]]:
    machines: dict[tuple[str, int], list[Report]] = defaultdict(list)
    for one in reports:
        machines[one.machine, one.cores].append(one)
    return list(machines.values())


def _count_worker_cores(reports: Sequence[Report]) -> float:
    """A process uses one core at most, and a container its quota."""
    containers = Counter((one.container, one.quota) for one in reports)
    return sum(min(quota, processes) for (_, quota), processes in containers.items())


def _count_spare_cores(reports: Sequence[Report]) -> float:
    """Both the machine and its workers must have them."""
    busy = fmean(report.busy for report in reports)
    own = HEAVY_OVERHEAD * sum(report.own for report in reports)
    return min(
        UTILISATION_MAX * reports[0].cores - busy,
        UTILISATION_MAX * _count_worker_cores(reports) - own,
    )


def _usable_cores(reports: Sequence[Report]) -> float:
    """Of one machine."""
    cores, for_workers = reports[0].cores, _count_worker_cores(reports)
    foreign = fmean(one.busy for one in reports) - OVERHEAD * sum(one.own for one in reports)
    return min(SITE_PER_WORKER * for_workers, max(cores - max(foreign, 0), SHARE_MIN * cores))


class Meter:
    """Measures the load for a worker process."""

    def __init__(self) -> None:
        self.at, self.busy_s = time.monotonic(), _busy_seconds()
        self.busy = self.own = 0.0

    def report(self, worker: str, own_seconds: float) -> Report:
        """`own_seconds` were spent on runs since the last report."""
        now, busy_s = time.monotonic(), _busy_seconds()
        passed = max(now - self.at, 1e-3)
        weight = 1 - math.exp(-passed / SMOOTHING_SECONDS)
        self.busy += weight * ((busy_s - self.busy_s) / passed - self.busy)
        self.own += weight * (own_seconds / passed - self.own)
        self.at, self.busy_s = now, busy_s
        return Report(
            worker=worker,
            machine=_machine(),
            cores=len(list_cores()),
            container=socket.gethostname(),
            quota=_quota(),
            busy=self.busy,
            own=self.own,
        )


def announce(report: Report) -> bool:
    """Tells Redis of a worker, and of the capacity of all. False if Redis did not know it."""
    known, encoded = _REPORT(args=[report.worker, msgspec.json.encode(report)])
    reports = _decode(encoded)
    connection().set(CAPACITY, capacity_ms(reports), px=SILENT_MS)
    connection().set(HEADROOM, measure_headroom_ms(reports), px=SILENT_MS)
    return bool(known)


def announced() -> list[str]:
    """The name of each worker that announced itself within `SILENT_MS`."""
    return [one.worker for one in _decode(_READ())]


def _busy_seconds() -> float:
    """Of the cores that this process may use. Time that a hypervisor withheld counts as busy, and
    that of programs with a lower priority does not.
    """
    every = psutil.cpu_times(percpu=True)
    fields = ("user", "system", "irq", "softirq", "steal")
    usable = [every[core] for core in list_cores() if core < len(every)]
    return float(sum(getattr(times, field, 0) for times in usable for field in fields))


def list_cores() -> Sequence[int]:
    if hasattr(os, "sched_getaffinity"):
        return list(os.sched_getaffinity(0))
    return range(os.cpu_count() or 1)


def _quota() -> float:
    try:
        allowed, period = CPU_MAX.read_text().split()
        return int(allowed) / int(period)
    except OSError, ValueError:  # no control group, or "max"
        return len(list_cores())


@cache
def _machine() -> str:
    boot = Path("/proc/sys/kernel/random/boot_id")
    return boot.read_text().strip() if boot.exists() else socket.gethostname()

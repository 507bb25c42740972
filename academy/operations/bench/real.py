"""Starts clusters of each real lab through the site, as a student does. Prints JSON; called by
`academy.operations.bench.main`.

The first cluster of a lab is not counted, since it may have to download its program.
"""

import json
import os
import sys
import time
import uuid
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from statistics import median, quantiles
from typing import Any

import django
import psutil
from websockets.sync.client import ClientConnection, connect

from academy.operations.bench.enrolment import instructor_cookie
from labs.real import limits, registry
from labs.real.definition import RealLab
from labs.sandbox.server.usage import usage_of

COMMANDS = 20  # of each cluster
PAUSE_S = 0.17  # between two commands, so that they meet the polls at all phases
IDLE_S = 5
USABLE = 0.7  # of the machine; the rest is for the site and for clusters that are busy


def main() -> int:
    options = json.loads(sys.argv[1])
    django.setup()
    from labs.runs import real_queue

    deadline = time.monotonic() + 10  # for the worker's first heartbeat
    while not (found := real_queue.status()) and time.monotonic() < deadline:
        time.sleep(0.2)
    if not found:
        print(f"{found.reason} {found.remedy}", file=sys.stderr)
        return 1
    bench = Bench(options["address"], options["processes"]["worker-real"])
    labs = [lab for slug, lab in registry.labs().items() if options["lab"] in (None, slug)]
    print(json.dumps({lab.slug: bench.measure(lab, options["times"]) for lab in labs}, indent=2))
    return 0


class Bench:
    def __init__(self, address: str, worker: int) -> None:
        self.address, self.worker, self.cookie = address, worker, instructor_cookie()

    def measure(self, lab: RealLab, times: int) -> dict[str, Any]:
        with self.cluster(lab) as (_, version):
            pass
        starts, added = [], []
        for number in range(times):
            began = time.monotonic()
            with self.cluster(lab) as (socket, _):
                starts.append(time.monotonic() - began)
                if number == 0:
                    memory_mb, cores = self.idle_cost()
                added += [added_ms(lab, socket, n) for n in range(COMMANDS if lab.consoles else 0)]
        by_memory = USABLE * psutil.virtual_memory().total / 2**20 / memory_mb
        by_processor = USABLE * len(os.sched_getaffinity(0)) / cores
        return {
            "version": version,
            "healthy_s": {"median": round(median(starts), 2), "max": round(max(starts), 2)},
            "console_adds_ms": added
            and {"median": round(median(added)), "p95": round(quantiles(added, n=20)[-1])},
            "memory_mb": round(memory_mb),
            "idle_percent_of_a_core": round(100 * cores, 1),
            "clusters_that_fit": {"by_memory": int(by_memory), "by_processor": int(by_processor)},
        }

    @contextmanager
    def cluster(self, lab: RealLab) -> Iterator[tuple[ClientConnection, str]]:
        """The socket of a healthy cluster, and the versions that it runs."""
        from academy.insight.simulation.demonstration import instructor
        from labs import runs
        from labs.runs import recordings

        figure = lab.figures[0]
        run = runs.create(instructor(), lab.slug, figure.scenario, figure.parameters)
        url = f"{self.address.replace('http', 'ws', 1)}/ws/runs/{run.pk}/"
        headers = {"Cookie": self.cookie, "Origin": self.address}
        try:
            with connect(url, proxy=None, additional_headers=headers, max_queue=None) as socket:
                socket.send('{"kind": "hello"}')
                yield socket, next_note(socket, "healthy")["versions"]
        finally:
            recordings.end(run.pk, recordings.COMPLETE)

    def idle_cost(self) -> tuple[float, float]:
        """The memory in MB and the cores that the one running cluster takes: its servers, their
        disks, and the worker's process with the proxy.
        """
        time.sleep(1)  # for the cluster before it to end
        holder = next(one for one in psutil.Process(self.worker).children() if one.children())
        before = usage_of(holder.pid)
        time.sleep(IDLE_S)
        after = usage_of(holder.pid)
        disks_mb = sum(
            disk_mb(agent.pid) for jail in holder.children() for agent in jail.children()
        )
        return after.memory_mb + disks_mb, (after.processor_s - before.processor_s) / IDLE_S


def disk_mb(agent: int) -> float:
    with suppress(OSError):
        return float(psutil.disk_usage(f"/proc/{agent}/root/data").used / 2**20)
    return 0


def added_ms(lab: RealLab, socket: ClientConnection, revision: int) -> float:
    """The time from sending a line to receiving its answer, without what the server took."""
    console = lab.consoles[0]
    node = (console.nodes or list(lab.setup(lab.fill_parameters({})).nodes))[0]
    args = {"node": node, "line": next((one for one in console.examples if one != "help"), "help")}
    frame = {"kind": "command", "id": str(uuid.uuid4()), "revision": revision, "at_us": 0}
    time.sleep(PAUSE_S)
    began = time.monotonic()
    socket.send(json.dumps(frame | {"action": "console", "args": args}))
    took_ms: float = next_note(socket, "answered")["ms"]
    return 1000 * (time.monotonic() - began) - took_ms


def next_note(socket: ClientConnection, name: str) -> dict[str, Any]:
    while True:
        frame = json.loads(socket.recv(limits.START_S))
        if frame["kind"] in ("ended", "refused"):
            sys.exit(frame["text"])
        for kind, _, _, *fields in frame.get("events", ()):
            if kind == "note" and fields[1] == name:
                return dict(fields[2])


if __name__ == "__main__":
    sys.exit(main())

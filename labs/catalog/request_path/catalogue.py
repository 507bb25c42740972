"""One first visit to a catalogue, whose script then asks for the stock of each tea.

A load is a list of stages. The requests of a stage are sent together, and the next stage begins
when all are answered. The page is loaded once, and again after each change to the site, so that its
waterfall stands still while it is read.
"""

from typing import Any, NamedTuple

from labs.catalog.request_path.site import LAYERS, STOCK
from labs.catalog.request_path.visitor import FIRST_US, PAUSE_US, Visitor
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk, find_nodes
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.clients.browsers import NAMES, PAGE, RESOLVE, SITE, list_steps
from labs.parts.messages import DEGRADED, OK, Request
from labs.parts.servers.actions import STATE
from labs.parts.servers.regional import Regional
from labs.parts.servers.server import Job

TEAS = 12
SEQUENTIAL, PARALLEL, BATCHED = "sequential", "parallel", "batched"
WAYS = {SEQUENTIAL: "One by one", PARALLEL: "At once", BATCHED: "Batched"}
PATH, ALL_TEAS = "/teas", "all teas"
BATCH_WORK_PERMILLE = 1_500  # most of a request's work does not depend on how many rows it reads
UPGRADE_TIMES = 10


class Trip(NamedTuple):
    """A request as one node saw it. `to_us` is 0 until it is answered."""

    kind: str
    key: str
    from_us: int
    to_us: int = 0


def plan_stock(way: str) -> list[list[tuple[str, str]]]:
    each = [(STOCK, f"tea {number}") for number in range(1, TEAS + 1)]
    if way == SEQUENTIAL:
        return [[request] for request in each]
    return [each] if way == PARALLEL else [[(STOCK, ALL_TEAS)]]


class Shopper(Visitor):
    """The job of each request is its index in `trips`. It is silent if its rate is 0."""

    class Disk(Visitor.Disk):
        way: str = SEQUENTIAL

    class Memory(Visitor.Memory):
        operation: int | None = None  # of the load that is under way
        stages: list[list[tuple[str, str]]] = []  # kinds and keys that are still to be asked for
        trips: list[Trip] = []
        took_us: int = 0  # 0 until this load is complete
        first_us: int = 0  # what the first complete load took

    disk: Disk
    memory: Memory

    def come(self, ctx: Context) -> None:
        if self.config.rate_per_s and not self.memory.trips:
            ctx.set_timer("visitor", FIRST_US)

    def reconnect(self, ctx: Context) -> None:
        if self.config.rate_per_s:
            self.begin("", ctx)

    def begin(self, person: str, ctx: Context) -> None:
        """Load the page from the start. A load that is under way keeps its operation."""
        memory, disk = self.memory, self.disk
        ctx.cancel_timer("visitor")
        self.abandon_requests()
        if memory.operation is None:
            memory.arrived += 1
            memory.operation = ctx.invoke(PAGE, PATH, None)
        steps = (RESOLVE, *list_steps(PAGE, disk.page_bytes, disk.images_bytes))
        memory.stages = [[(step, PATH)] for step in steps] + plan_stock(disk.way)
        memory.trips, memory.took_us = [], 0
        self.send_stage(memory.operation, ctx)

    def send_stage(self, operation: int, ctx: Context) -> None:
        trips = self.memory.trips
        for kind, key in self.memory.stages.pop(0):
            work = BATCH_WORK_PERMILLE if key == ALL_TEAS else 0
            request = Request(operation, 0, 0, kind, key, work_permille=work)
            trips.append(Trip(kind, key, ctx.monotonic_us))
            self.ask(len(trips) - 1, NAMES if kind == RESOLVE else SITE, request, FOREVER_US, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory, operation = self.memory, self.memory.operation
        if operation is None:
            return
        memory.trips[job] = memory.trips[job]._replace(to_us=ctx.monotonic_us)
        if status not in (OK, DEGRADED):
            self.fail(operation, why, ctx)
            return
        if call == NAMES:
            memory.address = why
        if not all(trip.to_us for trip in memory.trips):
            return
        if memory.stages:
            self.send_stage(operation, ctx)
        else:
            self.show_page(operation, ctx)

    def fail(self, operation: int, why: str, ctx: Context) -> None:
        self.abandon_requests()
        self.memory.operation = None
        ctx.complete(operation, "fail", why)
        ctx.set_timer("visitor", PAUSE_US)

    def show_page(self, operation: int, ctx: Context) -> None:
        memory = self.memory
        memory.operation, memory.took_us = None, ctx.monotonic_us - memory.trips[0].from_us
        memory.first_us = memory.first_us or memory.took_us
        memory.done += 1
        ctx.measure(f"{PAGE}_{self.config.country}_us", memory.took_us)
        ctx.complete(operation, "ok", None)
        ctx.note("page_shown", ms=memory.took_us // 1000)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "waiting": int(memory.operation is not None),
            "trips": tuple(memory.trips),
            "took_us": memory.took_us,
            "first_us": memory.first_us,
        }


class TimingBalancer(Regional):
    """Records how long each request spent behind it, as a server's dashboard would."""

    class Memory(Regional.Memory):
        served_trips: dict[str, Trip] = {}  # the latest for each kind and key

    memory: Memory

    def finish(self, id: int, job: Job, ctx: Context) -> None:
        kind, key = job.request.kind, job.request.key
        self.memory.served_trips[f"{kind} {key}"] = Trip(kind, key, job.came_us, ctx.monotonic_us)
        super().finish(id, job, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"trips": tuple(self.memory.served_trips.values())}


def reload_page(simulation: Simulation, **disk: object) -> None:
    for id, shopper in find_nodes(simulation, Shopper).items():
        if simulation.processes[id].status == UP:
            change_disk(simulation, id, shopper.reconnect, **disk)


def ask_for_stock(simulation: Simulation, args: dict[str, Any]) -> str:
    if not find_nodes(simulation, Shopper):
        return "Nothing done: nobody opens the catalogue in this run"
    reload_page(simulation, way=args["way"])
    return f"The page asks for the stock: {WAYS[args['way']].lower()}"


def upgrade_servers(simulation: Simulation, args: dict[str, Any]) -> str:
    is_on = args["state"] == "on"
    for id in find_nodes(simulation, Regional):
        if id.rpartition("-")[0] in LAYERS and simulation.processes[id].status == UP:
            change_disk(simulation, id, slower_percent=100 // UPGRADE_TIMES if is_on else 100)
    reload_page(simulation)
    speed = f"{UPGRADE_TIMES} times as fast" if is_on else "at their usual speed"
    return f"The servers work {speed}"


ACTIONS = (
    Action(
        name="ask_for_stock",
        title="Change how the page asks for the stock",
        apply=ask_for_stock,
        args=(choice_arg("way", "Requests", tuple(WAYS), BATCHED),),
        fault=False,
    ),
    Action(
        name="upgrade_servers",
        title="Rent faster servers",
        apply=upgrade_servers,
        args=(STATE,),
        fault=False,
    ),
)

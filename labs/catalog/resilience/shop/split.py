"""The reader divides the shop's four modules into processes, and crashes one of them.

Each module is a node. Those in one process call each other without delay and crash together, while
a call to another process crosses the network and can fail. Every change replays the customers.
"""

from collections.abc import Mapping
from functools import partial
from typing import Any, ClassVar, NamedTuple

from msgspec.structs import replace

from labs.catalog.resilience.services import ORDER, PAGE
from labs.engine import faults
from labs.engine.arguments import choice_arg
from labs.engine.definition import Setup
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk, get_node
from labs.parts.calls.policy import Policy
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import PEOPLE, Arrow, Component, Graph
from labs.parts.messages import DEGRADED, OK
from labs.parts.servers.actions import STATE
from labs.parts.servers.server import Server

TOPIC = "split"
REVIEWS, CATALOG, CHECKOUT, STOCK = MODULES = ("reviews", "catalog", "checkout", "stock")
CUSTOMERS, GAP_MS = 8, 200  # so many browse, and as many buy
WORK_US, ROUND_TRIP_US = 25_000, 200_000
BETWEEN_MODULES, OF_CUSTOMERS = Policy(timeout_us=325_000), Policy(timeout_us=2_000_000)


class Dependency(NamedTuple):
    caller: str
    callee: str
    kind: str  # of the requests that need it
    calls: int  # one after the other
    fallback: str = ""


DEPENDENCIES = (  # one between each module and the next
    Dependency(CATALOG, REVIEWS, PAGE, 1, "Skip reviews"),
    Dependency(CHECKOUT, CATALOG, ORDER, 1, "Cached price"),
    Dependency(CHECKOUT, STOCK, ORDER, 6),
)
FALLBACKS = {link.callee: link.fallback for link in DEPENDENCIES if link.fallback}


class OpenCall(NamedTuple):
    callee: str
    number: int  # among the calls of one request to this callee
    sent_us: int


class Module(Server):
    """Also publishes the calls that it waits for."""

    def snapshot(self) -> dict[str, Any]:
        callees = [call.servers[0] for call in self.calls()]
        return super().snapshot() | {
            "open_calls": [
                OpenCall(callee, pending.call - callees.index(callee), sent_us)
                for pending in self.memory.pending.values()
                for callee, sent_us in pending.sent
            ]
        }


class Customers(rounds.RoundUsers):
    """They alternate between a page and an order."""

    visits = tuple(
        rounds.Visit(GAP_MS * number, number % 2, kind)
        for number, kind in enumerate((PAGE, ORDER) * CUSTOMERS)
    )
    defaults: ClassVar = {"remote": [], "crashed": ""}  # `remote` names dependencies by callee
    limits: ClassVar = {"orders": 0, "slowest": 600, "untested": 0}

    class Memory(rounds.RoundUsers.Memory):
        degraded: list[int] = []  # the visits that were served with a fallback

    memory: Memory

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        if status == DEGRADED:
            self.memory.degraded = [*self.memory.degraded, self.memory.scored[job]]
            status = OK
        super().answered(job, call, status, why, ctx)

    def count_scores(self) -> dict[str, int]:
        pages, orders = self.memory.latencies_ms[::2], self.memory.latencies_ms[1::2]
        return {
            "pages": pages.count(rounds.LOST),
            "orders": orders.count(rounds.LOST),
            "slowest": max([0, *orders]),
            "untested": int(self.choices["crashed"] != CATALOG),
        }

    def end_round(self, ctx: Context) -> None:
        super().end_round(ctx)
        if self.choices["crashed"]:
            has_losses = rounds.LOST in self.memory.latencies_ms
            ctx.note("crash_noticed" if has_losses else "crash_contained")

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "degraded": self.memory.degraded,
            "processes": list_processes(self.choices["remote"]),
        }


def list_arrows(module: str) -> tuple[Arrow, ...]:
    links = [link for link in DEPENDENCIES if link.caller == module for _ in range(link.calls)]
    return tuple(
        Arrow(to=link.callee, kinds=(link.kind,), stage=stage, policy=BETWEEN_MODULES)
        for stage, link in enumerate(links)
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    part = partial(Component, role="service", node=Module, workers=CUSTOMERS, service_us=WORK_US)
    parts = tuple(part(name=module, asks=list_arrows(module)) for module in MODULES)
    entrances = (Arrow(to=module, policy=OF_CUSTOMERS) for module in (CATALOG, CHECKOUT))
    graph = Graph(parts=parts, people={PEOPLE: (UsersConfig(), *entrances)}, users=Customers)
    return rounds.build_round_setup(graph)


def list_processes(remote: list[str]) -> list[list[str]]:
    """Group the modules, beginning a new process at each remote dependency."""
    processes = [[MODULES[0]]]
    for link, module in zip(DEPENDENCIES, MODULES[1:], strict=True):
        if link.callee in remote:
            processes.append([])
        processes[-1].append(module)
    return processes


def replay_customers(simulation: Simulation, **changes: Any) -> None:
    choices = rounds.begin_round(simulation, **changes)
    for link in DEPENDENCIES:
        is_remote = link.callee in choices["remote"]
        simulation.worsen(
            faults.both_ways([link.caller], [link.callee]),
            latency_us=ROUND_TRIP_US // 2 if is_remote else rounds.NEARBY.latency_us,
        )
    for modules in list_processes(choices["remote"]):
        if choices["crashed"] in modules:
            faults.crash(simulation, {"node": modules})


def toggle_boundary(simulation: Simulation, callee: str) -> str:
    remote = rounds.choose(simulation)["remote"]
    replay_customers(simulation, remote=sorted({*remote} ^ {callee}))
    return f"Calls to {callee} {'stay in one process' if callee in remote else 'cross the network'}"


def set_fallback(simulation: Simulation, callee: str, state: str) -> str:
    faults.restart_all(simulation, {})  # since the caller may be down
    caller = next(link.caller for link in DEPENDENCIES if link.callee == callee)
    calls = tuple(
        replace(call, optional=state == "on") if callee in call.servers else call
        for call in get_node(simulation, caller, Module).calls()
    )
    change_disk(simulation, caller, calls=calls)
    replay_customers(simulation)
    return f"The fallback for {callee} is {state}"


def crash_module(simulation: Simulation, module: str) -> str:
    replay_customers(simulation, crashed=module)
    return f"A bug in {module} crashed its process"


def end_experiment(simulation: Simulation) -> str:
    replay_customers(simulation, crashed="")
    return "All processes are running"


CALLEE = choice_arg("callee", "Calls to", tuple(link.callee for link in DEPENDENCIES))
MOVES = (
    rounds.make_move(TOPIC, "Split or join modules", toggle_boundary, CALLEE),
    rounds.make_move(
        TOPIC, "Set a fallback", set_fallback, choice_arg("callee", "For", tuple(FALLBACKS)), STATE
    ),
    rounds.make_move(
        TOPIC, "Crash a module", crash_module, choice_arg("module", "Module", MODULES)
    ),
    rounds.make_move(TOPIC, "End the experiment", end_experiment),
)
CONSTANTS = {
    "customers": CUSTOMERS,
    "modules": MODULES,
    "dependencies": [link._asdict() for link in DEPENDENCIES],
    "work_us": WORK_US,
    "round_trip_us": ROUND_TRIP_US,
}

"""Four transfers between three accounts, whose locks the student takes one at a time.

The student also chooses which account each worker locks first, and tests that choice in a rush. A
rush has the worst timing: if the orders allow a cycle, the workers of that cycle begin first.
"""

from typing import Any

from labs.catalog.locks import messages as m
from labs.catalog.locks.lock_server import LockServer
from labs.catalog.locks.shop import Job
from labs.catalog.locks.single_sale import IDLE_US
from labs.catalog.locks.store import Store
from labs.catalog.locks.wait_for import cycle_through
from labs.catalog.locks.worker import Worker
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.measures import listed
from labs.engine.node import Context
from labs.engine.process import UP, Process
from labs.engine.simulation import Simulation

JOBS = {
    "Ana": Job("transfer", ("A", "B"), (-10, 10)),
    "Ben": Job("transfer", ("B", "C"), (-20, 20)),
    "Eva": Job("transfer", ("C", "A"), (-30, 30)),
    "Tom": Job("transfer", ("B", "A"), (-40, 40)),
}
RUSH_GAP_US = 150_000  # between the starts of two workers
NOT_BY_HAND = "Nothing done: only a running worker of a transfer by hand can do that"


class HandStore(Store):
    def on_timer(self, timer: str, ctx: Context) -> None:
        """It calls nobody, because the student starts the transfers."""
        ctx.set_timer("round", IDLE_US)


class HandLockServer(LockServer):
    class Memory(LockServer.Memory):
        renewals: dict[str, int] = {}  # key -> how often its present holder has renewed the lease

    memory: Memory

    def on_renew(self, src: str, ctx: Context) -> None:
        super().on_renew(src, ctx)
        for key, lock in self.disk.locks.items():
            if lock.holder == src:
                self.memory.renewals[key] = self.memory.renewals.get(key, 0) + 1

    def hand_over(self, key: str, ctx: Context) -> None:
        self.memory.renewals.pop(key, None)
        super().hand_over(key, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"renewals": tuple(sorted(self.memory.renewals.items()))}


class HandWorker(Worker):
    class Disk(Worker.Disk):
        order: tuple[str, ...] = ()  # in which its next attempt takes the locks

    class Memory(Worker.Memory):
        is_rushing: bool = False
        was_aborted: bool = False

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.disk.order = self.disk.order or self.config.jobs[ctx.me].keys
        ctx.sync()
        super().on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Aborted) and body.serial == self.disk.serial and self.memory.claim:
            self.memory.was_aborted = True
        super().on_message(src, body, ctx)

    def order_keys(self, job: Job) -> tuple[str, ...]:
        return super().order_keys(job) if self.follows("ordering") else self.disk.order

    def locked(self, ctx: Context) -> None:
        """Between its two locks, it waits for the student, except in a rush or a retry."""
        memory = self.memory
        if len(memory.held) < len(memory.needs) and not (memory.is_rushing or memory.was_aborted):
            memory.phase = "holding"
        else:
            super().locked(ctx)

    def take_next_lock(self, ctx: Context) -> None:
        if self.memory.phase == "holding":
            self.go_on(ctx)
        else:
            self.memory.result, self.memory.is_rushing, self.memory.was_aborted = "", False, False
            self.begin(ctx)

    def swap_order(self, ctx: Context) -> None:
        self.disk.order = self.disk.order[::-1]
        ctx.sync()

    def rush(self, delay_us: int, ctx: Context) -> None:
        """It gives up the transfer that is under way, whose write may already have been sent."""
        if self.disk.operation:
            self.finish("info" if self.memory.phase == "writing" else "fail", "given up", ctx)
        ctx.cancel_timer("work")
        ctx.cancel_timer("wake")
        memory = self.memory
        memory.phase, memory.result, memory.is_rushing = "ready", "", True
        memory.was_aborted = False
        ctx.set_timer("begin", delay_us)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "order": self.disk.order,
            "is_rushing": memory.is_rushing,
            "was_aborted": memory.was_aborted,
            "is_done": memory.result.startswith("sent"),
        }


def find_workers(simulation: Simulation) -> dict[str, Process]:
    return {
        id: process
        for id, process in simulation.processes.items()
        if isinstance(process.node, HandWorker) and process.status == UP
    }


def get_worker(process: Process) -> HandWorker:
    assert isinstance(process.node, HandWorker)
    return process.node


def take_lock(simulation: Simulation, args: dict[str, Any]) -> str:
    if (process := find_workers(simulation).get(args["worker"])) is None:
        return NOT_BY_HAND
    if process.node.memory.phase not in ("idle", "holding"):
        return f"Nothing done: {process.id} is {process.node.memory.phase}"
    simulation.call(process, get_worker(process).take_next_lock, process.context)
    claim = process.node.memory.claim
    return f"{process.id} asks for the lock of {claim.key}" if claim else f"{process.id} begins"


def swap_order(simulation: Simulation, args: dict[str, Any]) -> str:
    if (process := find_workers(simulation).get(args["worker"])) is None:
        return NOT_BY_HAND
    simulation.call(process, get_worker(process).swap_order, process.context)
    first, second = process.node.disk.order
    return f"{process.id}'s next transfer locks {first} before {second}"


def rush(simulation: Simulation, args: dict[str, Any]) -> str:
    if not (workers := find_workers(simulation)):
        return NOT_BY_HAND
    orders = {id: process.node.disk.order for id, process in workers.items()}
    # The waits that arise if a worker wants the lock that another has taken first.
    edges = tuple(
        (waiter, holder, wanted)
        for waiter, (_, wanted) in orders.items()
        for holder, (taken, _) in orders.items()
        if wanted == taken
    )
    cycle = min(filter(None, (cycle_through(id, edges) for id in JOBS)), key=len, default=())
    starters = [id for id in dict.fromkeys((*cycle, *JOBS)) if id in workers]
    for place, id in enumerate(starters, 1):
        simulation.call(
            workers[id], get_worker(workers[id]).rush, place * RUSH_GAP_US, workers[id].context
        )
    return f"{listed(starters)} begin their transfers, in this order"


WORKER = choice_arg("worker", "Worker", tuple(JOBS), "Ana")
ACTIONS = (
    Action(
        name="take_lock",
        title="Take the next lock",
        apply=take_lock,
        args=(WORKER,),
        fault=False,
        help="The worker asks for one lock. With both, it makes its transfer and releases them.",
    ),
    Action(
        name="swap_order",
        title="Swap a worker's locks",
        apply=swap_order,
        args=(WORKER,),
        fault=False,
        help="The worker's next transfer takes its two locks in the other order.",
    ),
    Action(
        name="rush",
        title="Start all transfers",
        apply=rush,
        fault=False,
        help="All workers begin again, with the worst timing that their orders allow.",
    ),
)

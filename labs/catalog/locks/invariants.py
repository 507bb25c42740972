"""What the shop guarantees. Safety is judged at the store, not by what workers believe."""

import msgspec

from labs.catalog.locks import messages as m
from labs.catalog.locks.cluster import links_are_healthy, runs, store_of
from labs.catalog.locks.lock_server import LockServer
from labs.catalog.locks.shop import JACKET, OPENING_BALANCE, STORE
from labs.catalog.locks.wait_for import cycle_through
from labs.engine.checkers import Invariant, Violation
from labs.engine.measures import listed
from labs.engine.process import Process
from labs.engine.simulation import Simulation

JACKETS_MAX = 256  # more than ten minutes of the shortest rounds bring
CIRCLE_US = 3_000_000
SLACK_US = 5_000_000

Request = m.Read | m.Write


class AtTheStore(Invariant):
    """Looks at each request that the store served."""

    watches = frozenset({"served"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        last = store_of(simulation).memory.last
        return self.served(*last, process) if last else None

    def served(self, worker: str, request: Request, store: Process) -> Violation | None:
        raise NotImplementedError


class OneBuyer(AtTheStore):
    name = "one-buyer"
    title = "One buyer for each jacket"
    failure = "A jacket was sold twice"
    text = "no jacket is sold twice"

    class State(msgspec.Struct):
        buyers: dict[int, tuple[str, int]] = {}  # jacket -> its buyer, and the event of the sale

    state: State

    def served(self, worker: str, request: Request, store: Process) -> Violation | None:
        if isinstance(request, m.Read) or JACKET not in request.keys:
            return None
        self.state.buyers.pop(request.jacket - JACKETS_MAX, None)
        buyer, seq = self.state.buyers.setdefault(request.jacket, (worker, store.state_seq))
        if seq == store.state_seq:
            return None
        text = f"Jacket {request.jacket} was sold twice: to {buyer} and to {worker}."
        return Violation(text, [buyer, worker], [seq, store.state_seq])


class OneAtATime(AtTheStore):
    name = "one-at-a-time"
    title = "Mutual exclusion"
    failure = "One lock had two holders"
    text = "between the read and the write of a lock holder, no other holder uses the row"

    class State(msgspec.Struct):
        users: dict[str, tuple[str, int]] = {}  # key -> who used it last, and the event

    state: State

    def served(self, worker: str, request: Request, store: Process) -> Violation | None:
        for key in request.keys if request.tokens else ():
            other, seq = self.state.users.get(key, (worker, 0))
            if isinstance(request, m.Write) and other != worker:
                text = f"The store let {other} use “{key}” between {worker}'s read and write."
                return Violation(text, [worker, other], [seq, store.state_seq])
            self.state.users[key] = (worker, store.state_seq)
        return None


class BooksBalance(AtTheStore):
    name = "books-balance"
    title = "No transfer is lost"
    failure = "A transfer was lost"
    text = "each account has what the acknowledged transfers add up to"

    class State(msgspec.Struct):
        balances: dict[str, int] = {}

    state: State

    def served(self, worker: str, request: Request, store: Process) -> Violation | None:
        if isinstance(request, m.Read) or JACKET in request.keys:
            return None
        job, balances = store.node.config.jobs[worker], self.state.balances
        for key, change in zip(job.keys, job.changes, strict=True):
            balances[key] = balances.get(key, OPENING_BALANCE) + change
            found = store.node.disk.rows[key].value
            if found != balances[key]:
                text = f"Account {key} has {found} euros, but should have {balances[key]}."
                return Violation(text, [worker, STORE], [store.state_seq])
        return None


class NoDeadlock(Invariant):
    """A timeout is given its time. A circle with a worker that does not run is left to leases."""

    name = "no-deadlock"
    title = "No deadlock"
    failure = "Deadlock"
    text = "workers do not go on waiting for each other in a cycle"
    watches = frozenset()
    every_us = 500_000

    class State(msgspec.Struct):
        serials: tuple[int, ...] = ()  # of the attempts that are in the circle
        since_us: int = 0

    state: State

    def tick(self, simulation: Simulation) -> Violation | None:
        circle, store = self.circle(simulation), store_of(simulation)
        members = [simulation.processes[id] for id in circle]
        serials = tuple(one.node.disk.serial for one in members)
        if not circle or serials != self.state.serials or not links_are_healthy(simulation):
            self.state = self.State(serials, simulation.now_us)
        timeout_us = CIRCLE_US + (store.config.wait_us if store.follows("time_outs") else 0)
        if simulation.now_us - self.state.since_us < timeout_us:
            return None
        waits = [f"{a} waits for {b}" for a, b in zip(circle, circle[1:] + circle[:1], strict=True)]
        return Violation(f"{listed(waits)}.", list(circle), [one.state_seq for one in members])

    def circle(self, simulation: Simulation) -> tuple[str, ...]:
        for id, process in simulation.processes.items():
            if isinstance(process.node, LockServer) and runs(id, simulation):
                edges = tuple(edge for edge in process.node.waits() if runs(edge[0], simulation))
                for waiter, _, _ in sorted(edges):
                    if circle := cycle_through(waiter, edges):
                        return circle
        return ()


class WorkGoesOn(AtTheStore):
    name = "work-goes-on"
    title = "Jobs make progress"
    failure = "No job gets done"
    text = "jobs get done while the network, the store, a worker and most lock servers work"
    every_us = 1_000_000

    class State(msgspec.Struct):
        since_us: int = 0
        written: bool = False  # since the last tick

    state: State

    def served(self, worker: str, request: Request, store: Process) -> Violation | None:
        self.state.written |= isinstance(request, m.Write)
        return None

    def tick(self, simulation: Simulation) -> Violation | None:
        config = store_of(simulation).config
        workers = [id for id in config.jobs if runs(id, simulation)]
        votes = sum(runs(id, simulation) for id in config.lock_servers)
        able = workers and votes >= config.majority and runs(STORE, simulation)
        able = able and not (config.pause_us or config.is_by_hand)  # which have no more rounds
        if self.state.written or not able or not links_are_healthy(simulation):
            self.state = self.State(simulation.now_us)
        lease_us = max(config.lease_us, store_of(simulation).lease_us)
        turns_us = len(config.jobs) * (lease_us + config.work_us)
        waited_us = simulation.now_us - self.state.since_us
        if waited_us < config.round_us + config.gap_us + turns_us + SLACK_US:
            return None
        text = f"For {waited_us // 1_000_000} s, {listed(workers)} could not finish a job."
        return Violation(text, workers, [simulation.processes[id].state_seq for id in workers])


INVARIANTS = (OneBuyer, OneAtATime, BooksBalance, NoDeadlock, WorkGoesOn)

"""Two-phase commit in which the student is the coordinator, and may crash between any two steps.

The coordinator takes each step of a payment only when it is told to, and recovers by itself. A
person is slower than any timeout, so it sends heartbeats, and a shard times out only once they
stop. Meanwhile other customers need the same two rows, and queue for as long as these are locked.
Each payment begins with fresh balances, so that its result can be compared with the earlier ones.
"""

from typing import Any, NamedTuple

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.coordinator import Coordinator
from labs.catalog.transactions.server import COMMITTED, Server
from labs.catalog.transactions.shard import OWNERS, Shard
from labs.catalog.transactions.shop import Shop
from labs.catalog.transactions.stories import BALANCE
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation

WRITE = "write commit"
MOVES = (*(f"prepare {id}" for id in OWNERS), WRITE, *(f"commit {id}" for id in OWNERS))
WRITTEN = "after writing COMMIT"
HEARTBEAT_LATENCIES = 2  # half of a shard's timeout
VISIT_LATENCIES = 4  # from one customer of a row to the next
QUEUE_MAX = 6
PAYMENTS_KEPT = 4
NOT_BY_HAND = "Nothing done: this needs two shards and the setting “Coordinate by hand”"


class Crash(NamedTuple):
    round: int
    moment: str


class Ending(NamedTuple):
    round: int
    outcome: str
    by: str  # the node from which the shard learned it, or "timeout"


class ManualCoordinator(Coordinator):
    class Memory(Coordinator.Memory):
        start: m.Start | None = None  # of the payment that the student leads
        taken: tuple[str, ...] = ()  # the moves made in it

    memory: Memory

    def list_moves(self) -> tuple[str, ...]:
        """What the protocol allows now. A message may be sent again until it is answered."""
        if self.memory.start is None or self.memory.hangs:
            return ()
        round = self.memory.start.round
        voters = self.memory.voters.get(f"payment {round}")
        if voters is None:
            return tuple(f"commit {id}" for one, id in self.disk.unacknowledged if one == round)
        return tuple(f"prepare {id}" for id in voters) or (WRITE,)

    def name_moment(self) -> str:
        taken = self.memory.taken
        asked, told = (
            [id for id in OWNERS if f"{verb} {id}" in taken] for verb in ("prepare", "commit")
        )
        if told:
            return f"after telling {'both' if told[1:] else told[0].replace('-', ' ')}"
        if WRITE in taken:
            return WRITTEN
        return ("before any prepare", "after one prepare", "after both prepares")[len(asked)]

    def make_move(self, move: str, ctx: Context) -> None:
        start, (verb, shard) = self.memory.start, move.split()
        assert start is not None
        self.memory.taken = tuple(dict.fromkeys((*self.memory.taken, move)))
        if move == WRITE:
            super().commit(start.round, ctx)
        elif verb == "prepare":
            self.request_vote(start, shard, ctx)
        else:
            ctx.send(shard, m.Decision(start.round, COMMITTED))

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        was_owed = bool(self.disk.unacknowledged)
        super().on_received(src, body, ctx)
        if was_owed and not self.disk.unacknowledged:
            ctx.sync()
            ctx.note("acknowledged", round=body.round)

    def request_votes(self, start: m.Start, ctx: Context) -> None:
        """A payment that the student has left unfinished goes on by itself."""
        left, self.memory.start, self.memory.taken = self.memory.start, start, ()
        if left:
            super().on_due(f"payment {left.round}", ctx)
        self.on_due("heartbeat", ctx)

    def commit(self, round: int, ctx: Context) -> None:
        """The last vote decides nothing, because the student writes the decision."""

    def tell_commit(self, round: int, ctx: Context) -> None:
        if self.memory.start is None or round != self.memory.start.round:
            super().tell_commit(round, ctx)

    def on_due(self, timer: str, ctx: Context) -> None:
        if timer != "heartbeat":
            super().on_due(timer, ctx)
        elif self.memory.start and self.list_moves():
            for id in OWNERS:
                if f"prepare {id}" in self.memory.taken:
                    ctx.send(id, m.Heartbeat(self.memory.start.round))
            ctx.set_timer(timer, HEARTBEAT_LATENCIES * self.config.latency_us)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"moves": self.list_moves(), "written": self.disk.committed}


class BusyShard(Shard):
    class Memory(Shard.Memory):
        waiting: int = 0
        served: int = 0
        turned_away: int = 0  # by a full queue
        endings: tuple[Ending, ...] = ()

    memory: Memory

    def reset_account(self, ctx: Context) -> None:
        self.disk.balance, self.disk.booked = BALANCE, 0
        self.memory.served = self.memory.turned_away = 0
        ctx.sync()

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case m.Visit() if self.memory.waiting == QUEUE_MAX:
                self.memory.turned_away += 1
            case m.Visit():
                self.memory.waiting += 1
            case m.Heartbeat() if self.promise(body.round):
                ctx.set_timer("inquiry", self.config.retry_us)
            case _:
                super().on_received(src, body, ctx)
        self.catch_up(src)

    def on_due(self, timer: str, ctx: Context) -> None:
        super().on_due(timer, ctx)
        self.catch_up("timeout")

    def catch_up(self, cause: str) -> None:
        """Records what has ended the newest payment, and serves the queue if the row is free."""
        memory = self.memory
        for round, outcome in self.disk.outcomes[-1:]:
            if all(ending.round != round for ending in memory.endings):
                memory.endings = (*memory.endings, Ending(round, outcome, cause))[-PAYMENTS_KEPT:]
        if not self.disk.prepared:
            memory.served, memory.waiting = memory.served + memory.waiting, 0

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "waiting": memory.waiting,
            "served": memory.served,
            "turned_away": memory.turned_away,
            "endings": memory.endings,
        }


class BusyShop(Shop):
    class Memory(Shop.Memory):
        crashes: tuple[Crash, ...] = ()

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        for place, id in enumerate(OWNERS, 1):
            ctx.set_timer(id, place * VISIT_LATENCIES * self.config.latency_us // len(OWNERS))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer in OWNERS:
            ctx.send(timer, m.Visit())
            ctx.set_timer(timer, VISIT_LATENCIES * self.config.latency_us)
        elif self.memory.waits_for or not self.memory.start.round:
            super().on_timer(timer, ctx)

    def basket(self, story: str, ctx: Context) -> m.Basket:
        return m.Basket()

    def record_crash(self, crash: Crash, ctx: Context) -> None:
        self.memory.crashes = (*self.memory.crashes, crash)[-PAYMENTS_KEPT:]
        if crash.moment == WRITTEN:
            ctx.note("commit_untold", round=crash.round)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {"round": memory.start.round, "crashes": memory.crashes}


MANUAL_SERVERS: dict[str, type[Server]] = {
    "coordinator": ManualCoordinator,
    **dict.fromkeys(OWNERS, BusyShard),
}


def is_manual(simulation: Simulation) -> bool:
    return isinstance(simulation.processes["shop"].node, BusyShop)


def coordinate(simulation: Simulation, args: dict[str, Any]) -> str:
    if not is_manual(simulation):
        return NOT_BY_HAND
    process = simulation.processes["coordinator"]
    assert isinstance(process.node, ManualCoordinator)
    if process.status != UP or args["move"] not in process.node.list_moves():
        return "Nothing done: the coordinator cannot take this step now"
    simulation.call(process, process.node.make_move, args["move"], process.context)
    return f"The coordinator takes its next step: {args['move']}"


def crash_coordinator(simulation: Simulation, args: dict[str, Any]) -> str:
    if not is_manual(simulation):
        return NOT_BY_HAND
    process, shop = simulation.processes["coordinator"], simulation.processes["shop"]
    assert isinstance(process.node, ManualCoordinator) and isinstance(shop.node, BusyShop)
    if process.status != UP:
        return "Nothing done: the coordinator does not run"
    if process.node.list_moves() and process.node.memory.start:
        crash = Crash(process.node.memory.start.round, process.node.name_moment())
        simulation.call(shop, shop.node.record_crash, crash, shop.context)
    simulation.power_loss(process)
    return "The coordinator crashes, and keeps only what is on its disk"


def next_payment(simulation: Simulation, args: dict[str, Any]) -> str:
    if not is_manual(simulation):
        return NOT_BY_HAND
    shards, shop = [simulation.processes[id] for id in OWNERS], simulation.processes["shop"]
    if any(shard.status != UP or shard.node.disk.prepared for shard in shards):
        return "Nothing done: both shards must be running, with their rows unlocked"
    for shard in shards:
        assert isinstance(shard.node, BusyShard)
        simulation.call(shard, shard.node.reset_account, shard.context)
    assert isinstance(shop.node, BusyShop)
    start = shop.node.memory.start
    simulation.call(shop, shop.node.begin, start.story, start.level, shop.context)
    return f"A new payment begins, with {BALANCE} euros in each account"


MANUAL_ACTIONS = (
    Action(
        name="coordinate",
        title="Take the coordinator's next step",
        apply=coordinate,
        fault=False,
        args=(choice_arg("move", "Step", MOVES),),
        help="Prepare both shards, write the decision to disk, and tell each shard to commit.",
    ),
    Action(
        name="crash_coordinator",
        title="Crash the coordinator",
        apply=crash_coordinator,
        help="Cut its power between two of your steps. The shop records how far you had come.",
    ),
    Action(
        name="next_payment",
        title="Begin the next payment",
        apply=next_payment,
        fault=False,
        help="Ben pays Ana again, with fresh balances.",
    ),
)

"""Free play: the bank on ordinary Raft servers, with spares and three customers."""

from bisect import bisect_right
from typing import Any, NamedTuple

from msgspec.structs import replace

from labs.catalog.raft.bank.customers import FIRST_EUROS
from labs.catalog.raft.client import RaftClient
from labs.catalog.raft.node import RaftNode
from labs.engine.definition import Action, Objective, Scenario
from labs.engine.figures import Figure
from labs.engine.node import Context, Node
from labs.engine.simulation import Simulation
from labs.engine.workload import ClientConfig, Operation
from labs.parts.access import act, find_nodes

TOPIC = "free-play"
ATTEMPTS_MAX = 12


class TermStart(NamedTuple):
    first: int  # the index of its first entry
    term: int


class OutlinedServer(RaftNode):
    """Publishes where each term begins, so that logs can be compared beyond their shown ends."""

    def snapshot(self) -> dict[str, Any]:
        log, first = self.disk.log, self.disk.snapshot.last_included_index + 1
        starts, offset = [], 0
        while offset < len(log):
            starts.append(TermStart(first + offset, log[offset].term))
            offset = bisect_right(log, log[offset].term, offset + 1, key=lambda entry: entry.term)
        return super().snapshot() | {"term_starts": tuple(starts)}


class Receipt(NamedTuple):
    key: str
    value: str | None
    is_read: bool
    server: str  # that confirmed it; empty if the customer gave up
    wait_ms: int


class Payer(RaftClient):
    """Keeps paying, and remembers what the servers answered."""

    class Memory(RaftClient.Memory):
        payments: int = 0
        joined: tuple[str, ...] = ()  # later members, which a redirect has named
        began_us: int = 0
        setback: str = ""  # the latest one of the current request
        receipts: tuple[Receipt, ...] = ()  # only the latest

    memory: Memory

    def draw(self, ctx: Context) -> Operation:
        euros = FIRST_EUROS[ctx.me] + self.memory.payments % 6 * 10
        self.memory.payments += 1
        return Operation("write", ctx.me, str(euros))

    def begin(self, ctx: Context) -> None:
        self.memory.began_us, self.memory.setback = ctx.monotonic_us, ""
        super().begin(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "timeout":
            self.memory.setback = f"{self.memory.server} is silent"
        super().on_timer(timer, ctx)

    def refused(self, hint: str | None, ctx: Context) -> None:
        self.memory.setback = f"told to ask {hint}" if hint else "told: no leader"
        if hint and hint not in (*self.config.servers, *self.memory.joined):
            self.memory.joined = (*self.memory.joined, hint)
        super().refused(hint, ctx)

    def try_another(self, ctx: Context) -> None:
        servers = (*self.config.servers, *self.memory.joined)
        self.memory.server = servers[(servers.index(self.memory.server) + 1) % len(servers)]

    def finish(self, outcome: str, value: Any, ctx: Context) -> None:
        memory, operation = self.memory, self.memory.operation
        assert operation is not None
        is_read = operation.f == "read"
        receipt = Receipt(
            key=operation.key,
            value=value if is_read else operation.value,
            is_read=is_read,
            server=memory.server if outcome == "ok" else "",
            wait_ms=(ctx.monotonic_us - memory.began_us) // 1000,
        )
        memory.receipts = (receipt,)
        super().finish(outcome, value, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {"setback": memory.setback, "receipts": memory.receipts}


class OnDemandPayer(Payer):
    """Sends only what the player asks for, so that the player's writes stand out in the logs."""

    def think(self, ctx: Context) -> None:
        if self.memory.queue:
            super().think(ctx)

    def pay(self, ctx: Context) -> None:
        self.enqueue(self.draw(ctx), ctx)


def make_customers(
    usual: ClientConfig, members: tuple[str, ...], latency_us: int
) -> dict[str, Node]:
    """They retry sooner than other clients, because their waits are watched in slow motion."""
    config = replace(
        usual,
        servers=members,
        timeout_us=7 * latency_us + 20_000,
        retry_us=latency_us,
        attempts_max=ATTEMPTS_MAX,
    )
    return {"Ana": OnDemandPayer(config), "Ben": Payer(config), "Eve": Payer(config)}


def write_payment(simulation: Simulation, args: dict[str, Any]) -> str:
    for name, payer in find_nodes(simulation, OnDemandPayer).items():
        if act(simulation, name, "pay"):
            when = " as soon as her last request has ended" if payer.memory.operation else ""
            return f"{name} sends a payment of {payer.memory.queue[-1].value} euros{when}"
    return "Nothing done: this action belongs to free play"


WRITE_PAYMENT = Action(
    name="write_payment",
    title="Write a payment",
    help="Ana sends a payment to the server that she takes for the leader.",
    apply=write_payment,
    fault=False,
    topic=TOPIC,
)
SCENARIO = Scenario(
    name=TOPIC,
    title="Free play",
    why="Five servers keep a bank's payments, and two more can join. The first election is clean.",
    seed=7,
    speed=0.1,
    opens_at_us=1_000_000,
    parameters={
        "topic": TOPIC,
        "spares": 2,
        "latency_ms": 30,
        "jitter_ms": 3,
        "heartbeat_ms": 100,
        "election_ms_min": 300,
        "election_ms_max": 600,
        "think_ms": 1000,
    },
    objective=Objective(p99_ms=3000, failures_percent=1),
    panel="Space-time",
    steps=("write-payment", "stop-leader", "split", "heal"),
)
FIGURE = Figure(
    name=TOPIC,
    title="Free play",
    task="A payment needs a majority. Stop a server, or drag a line to split the cluster.",
    alt="The servers form a ring, with a link between each two. Each has a log, and three "
    "customers show what they were told.",
    scenario=TOPIC,
    parameters={"topic": TOPIC},
)

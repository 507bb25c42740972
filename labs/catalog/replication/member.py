"""A user of the site writes and reads. No value is written twice, so each names its write.

A member never repeats a request. After a timeout the member uses the next server, until the
nearest one answers again.
"""

from typing import Any

from labs.catalog.replication.messages import Ping, Reply, Request
from labs.catalog.replication.rows import (
    EMPTY,
    KEYS,
    Row,
    Store,
    Version,
    newest,
    row_of,
    versions,
    with_row,
)
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.engine.workload import ClientConfig, ClosedLoopClient, Operation
from labs.parts.access import get_node

MEMBERS = ("Ana", "Ben", "Eva")
WRITE, READ = ("write", "picture"), ("read", "picture")
EVERYTHING = tuple((f, key) for key in KEYS for f in ("write", "read"))
# What each of the members does, again and again.
WORKLOADS: dict[str, tuple[tuple[tuple[str, str], ...], ...]] = {
    "one writer": ((WRITE, READ), (READ,), (READ,)),
    "reloads": ((WRITE, READ, READ, READ), (), ()),
    "two writers": ((WRITE, READ), (READ, WRITE), (READ,)),
    "only writes": ((WRITE,),) * 3,
    "conversation": (
        (("write", "post"), ("read", "reply")),
        (("read", "post"), ("write", "reply")),
        (("read", "reply"), ("read", "post")),
    ),
    "all keys": (EVERYTHING, EVERYTHING[::-1], EVERYTHING[1::2]),
    "by hand": ((),) * 3,
}
OUTCOMES = {"done": "ok", "refused": "fail", "unconfirmed": "info"}
ALBUMS = {
    "Ana": ("cat", "poster", "fish", "star", "heart"),
    "Ben": ("house", "tree", "boat"),
    "Eva": ("kite", "flag"),
}


def new_value(who: str, key: str, number: int) -> str:
    """The value of a user's write, counted from 1. A picture that comes again gets a number."""
    if key != "picture":
        return f"{who} #{number}"
    again, place = divmod(number - 1, len(ALBUMS[who]))
    return ALBUMS[who][place] + (f" {again + 1}" if again else "")


class MemberConfig(ClientConfig, frozen=True, kw_only=True):
    nearest: str
    roams: bool  # each request goes to a random server
    sessions: bool
    workload: str


class Member(ClosedLoopClient):
    class Memory(ClosedLoopClient.Memory):
        workload: str = ""
        sessions: bool = False
        orders: tuple[tuple[str, str, str], ...] = ()  # by hand: read or write, key, server
        usual: str = ""  # the server that the member asks without an order
        writes: int = 0
        began_us: int = 0
        seen: Store = EMPTY  # the newest rows that the member has written or read
        session: tuple[Version, ...] = versions(EMPTY)  # of all such rows and of their causes
        row: Row = EMPTY[0]  # of the last answer
        says: str = "ready"

    config: MemberConfig
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.memory.usual, self.memory.workload = self.config.nearest, self.config.workload
        self.memory.sessions = self.config.sessions
        ctx.set_timer("think", 300_000 + 500_000 * MEMBERS.index(ctx.me))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, Ping):
            memory.usual = src
        elif isinstance(body, Reply) and memory.operation and body.id == memory.id:
            memory.row = row = body.row
            memory.seen = with_row(memory.seen, newest((row, row_of(memory.seen, row.key))))
            seen = versions(memory.seen)
            memory.session = tuple(map(max, memory.session, seen, row.causes or seen))
            self.finish(OUTCOMES[body.result], row.value, ctx)

    def order(self, f: str, key: str, server: str, ctx: Context) -> None:
        self.memory.orders += ((f, key, server),)
        self.begin(ctx)

    def change_workload(self, workload: str, ctx: Context) -> None:
        self.memory.workload = workload
        self.think(ctx)

    def habits(self, ctx: Context) -> tuple[tuple[str, str], ...]:
        return WORKLOADS[self.memory.workload][MEMBERS.index(ctx.me)]

    def begin(self, ctx: Context) -> None:
        if not self.memory.operation and (self.memory.orders or self.habits(ctx)):
            self.memory.began_us = ctx.monotonic_us
            super().begin(ctx)

    def draw(self, ctx: Context) -> Operation:
        memory, habits = self.memory, self.habits(ctx)
        if memory.orders:
            (f, key, memory.server), memory.orders = memory.orders[0], memory.orders[1:]
        else:
            f, key = habits[memory.serial % len(habits)]
            memory.server = self.choose_server(ctx)
        if f == "read":
            return Operation(f, key, None)
        memory.writes += 1
        value = new_value(ctx.me, key, memory.writes)
        memory.says = f"writes {value}"
        return Operation(f, key, value)

    def choose_server(self, ctx: Context) -> str:
        config = self.config
        if config.roams:
            return config.servers[ctx.random(0, len(config.servers) - 1)]
        if self.memory.usual != config.nearest:
            ctx.send(config.nearest, Ping())
        return self.memory.usual

    def try_another(self, ctx: Context) -> None:
        servers, memory = self.config.servers, self.memory
        if memory.server == memory.usual:
            memory.usual = servers[(servers.index(memory.usual) + 1) % len(servers)]

    def request(self, operation: Operation, ctx: Context) -> Request:
        seen = self.memory.session if self.memory.sessions else ()
        return Request(self.memory.id, operation.f, operation.key, operation.value, seen)

    def finish(self, outcome: str, value: Any, ctx: Context) -> None:
        memory, operation = self.memory, self.memory.operation
        assert operation is not None
        if outcome != "ok":
            memory.says = f"no ack for {operation.value}" if operation.value else "cannot read"
            ctx.note("unavailable", operation=operation.f, server=memory.server)
        elif operation.f == "write":
            memory.says = f"saved {value}"
            ms = (ctx.monotonic_us - memory.began_us) // 1000
            ctx.note("saved", key=operation.key, value=value, server=memory.server, ms=ms)
        else:
            memory.says = f"sees {value or 'nothing'}"
            ctx.note("saw", key=operation.key, value=value, server=memory.server)
        super().finish(outcome, value, ctx)
        if memory.orders:
            ctx.set_timer("think", 1)

    def snapshot(self) -> dict[str, Any]:
        return {"says": self.memory.says, "done": self.memory.done}


def member(simulation: Simulation, name: str) -> Member:
    return get_node(simulation, name, Member)

"""Data locality: a page goes to the nearest code, which queries the nearest copy of the data.

The queries are sent one after the other. A caller skips a server that failed to answer, and probes
it with every later page until it is back.
"""

from typing import Any

import msgspec

from labs.catalog.geo import messages as m
from labs.catalog.geo.placement import EDGE, FREE, LAYOUTS, REPLICA, VOTER, slot_of, slots
from labs.engine.node import Context
from labs.engine.regions import one_way_us
from labs.engine.tunable import Tunable
from labs.parts.clients.steady_client import SteadyClient

CHANGE_US = 400_000
GRACE_US = 50_000  # a query times out after two round trips and this


def row(node: Tunable, kind: str) -> list[str]:
    return slots(kind, node.disk.changed, node.config)


def nearest(servers: list[str], silent: tuple[str, ...], ctx: Context) -> str:
    """The nearest that is not silent, or the nearest of all if they all are."""
    ordered = sorted((id for id in servers if id != FREE), key=lambda id: way_us(ctx.me, id))
    for id in ordered:
        if id not in silent:
            return id
        ctx.send(id, m.Probe())
    return ordered[0]


def way_us(src: str, dst: str) -> int:
    return one_way_us(m.region_of(src), m.region_of(dst))


def without(ids: tuple[str, ...], id: str) -> tuple[str, ...]:
    return tuple(one for one in ids if one != id)


def answer(src: str, body: m.Query | m.Probe, has_data: bool, ctx: Context) -> None:
    """What every copy of the data does."""
    if isinstance(body, m.Query):
        ctx.send(src, m.Rows(body.id, body.left) if has_data else m.NoData(body.id))
    elif has_data:
        ctx.send(src, m.Ready())


class User(SteadyClient):
    """It loads the next page a moment after the last one has come, or has timed out."""

    operation = "page"
    timeout_us = 2_500_000
    first_us = 1_000
    think_us = 100_000

    class Memory(SteadyClient.Memory):
        server: str = ""
        silent: tuple[str, ...] = ()
        asked_us: int = 0
        page_us: int = 0
        timed_out: bool = False

    memory: Memory

    def gap_us(self, ctx: Context) -> int:
        return self.timeout_us + self.think_us

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("send", self.first_us)

    def ask(self, id: int, ctx: Context) -> None:
        memory, origin = self.memory, f"origin-{LAYOUTS[self.config['system']].origin}"
        memory.asked_us = ctx.now_us
        memory.server = nearest([*row(self, EDGE), origin], memory.silent, ctx)
        ctx.send(memory.server, m.Request(id))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        memory.silent = without(memory.silent, src)
        if isinstance(body, m.Response) and self.finish(body.id, "ok", ctx):
            memory.page_us, memory.timed_out = ctx.now_us - memory.asked_us, False
            ctx.note("loaded", ms=round(memory.page_us / 1000), queries=self.setting("queries"))
            ctx.set_timer("send", self.think_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        memory = self.memory
        if timer != "send":
            memory.silent = (*without(memory.silent, memory.server), memory.server)
            memory.page_us, memory.timed_out = self.timeout_us, True
        super().on_timer(timer, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {"page_us": memory.page_us, "timed_out": memory.timed_out, "server": memory.server}


class Customer(User):
    """One of the users in several cities. It begins once the voters have a leader."""

    timeout_us = 1_200_000
    first_us = 700_000
    think_us = 200_000


class Page(msgspec.Struct, frozen=True, array_like=True):
    query: m.Query  # the one that is under way
    source: str


class App(Tunable):
    """The page's code. It has a timer for each user whose page waits for a query."""

    class Memory(msgspec.Struct):
        pages: dict[str, Page] = {}
        silent: tuple[str, ...] = ()
        source: str = ""  # of the last rows

    memory: Memory

    def __init__(self, config: Any, id: str) -> None:
        super().__init__(config)
        self.id = id

    @property
    def sources(self) -> list[str]:
        layout = LAYOUTS[self.config["system"]]
        originals = row(self, VOTER) if layout.has_voters else [f"database-{layout.database}"]
        return [*row(self, REPLICA), *originals]

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, m.Probe):
            ctx.send(src, m.Ready())
        elif isinstance(body, m.Request):
            source = nearest(self.sources, memory.silent, ctx)
            self.go_on(src, body.id, self.setting("queries"), source, ctx)
        elif isinstance(body, m.Ready):
            memory.silent = without(memory.silent, src)
        else:
            self.on_result(src, body, ctx)

    def on_result(self, src: str, body: m.Rows | m.NoData, ctx: Context) -> None:
        memory = self.memory
        user = next((id for id, page in memory.pages.items() if page.query.id == body.id), None)
        if user is None or memory.pages[user].source != src:
            return
        if isinstance(body, m.NoData):
            self.on_timer(user, ctx)
        else:
            memory.source, memory.silent = src, without(memory.silent, src)
            self.go_on(user, body.id, body.left, src, ctx)

    def go_on(self, user: str, id: int, left: int, source: str, ctx: Context) -> None:
        if left:
            self.memory.pages[user] = page = Page(m.Query(id, left - 1), source)
            ctx.send(source, page.query)
            ctx.set_timer(user, 4 * way_us(ctx.me, source) + GRACE_US)
        else:
            self.memory.pages.pop(user, None)
            ctx.cancel_timer(user)
            ctx.send(user, m.Response(id, True))

    def on_timer(self, timer: str, ctx: Context) -> None:
        """The query goes to the next copy. If there is none, the page keeps waiting."""
        memory, page = self.memory, self.memory.pages[timer]
        memory.silent = (*without(memory.silent, page.source), page.source)
        source = nearest(self.sources, memory.silent, ctx)
        if source not in memory.silent:
            self.go_on(timer, page.query.id, page.query.left + 1, source, ctx)

    def snapshot(self) -> dict[str, Any]:
        slot = slot_of(self.id, row(self, EDGE))
        role = "spare" if self.id.startswith(EDGE) and not slot else "code"
        return {"role": role, "says": "", "slot": slot, "source": self.memory.source}


class Database(Tunable):
    """It changes all the time, and sends each change to the read replicas."""

    def on_start(self, ctx: Context) -> None:
        for id in row(self, REPLICA):
            if id != FREE:
                ctx.send(id, m.Change(ctx.now_us))
        ctx.set_timer("change", CHANGE_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        answer(src, body, True, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.on_start(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        if name.startswith(REPLICA):
            self.on_start(ctx)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "data", "says": "", "stores": True}


class Replica(Tunable):
    """It has data from the first change that it gets, and erases it when it loses its slot."""

    class Disk(Tunable.Disk):
        stores: bool = False
        lag_ms: int = 0

    disk: Disk

    def __init__(self, config: Any, id: str) -> None:
        super().__init__(config)
        self.id = id

    @property
    def slot(self) -> int:
        return slot_of(self.id, row(self, REPLICA))

    def on_start(self, ctx: Context) -> None:
        if not self.slot:
            self.disk.stores = False
            ctx.sync()

    def on_setting(self, name: str, ctx: Context) -> None:
        self.on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, m.Change):
            answer(src, body, self.disk.stores, ctx)
        elif self.slot:
            self.disk.stores, self.disk.lag_ms = True, (ctx.now_us - body.made_us) // 1000
            ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        disk, slot = self.disk, self.slot
        role = "data" if slot or disk.stores else "spare"
        return {
            "role": role,
            "says": "",
            "slot": slot,
            "stores": disk.stores,
            "lag_ms": disk.lag_ms,
        }

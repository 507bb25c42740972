"""What all nodes share: network rules, passing requests on, and stepping through a login."""

from typing import Any, ClassVar, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.access import messages as m
from labs.catalog.access import network
from labs.catalog.access.shop import S
from labs.engine.node import Context
from labs.engine.tunable import Tunable

KEPT_MAX = 60  # entries of a table whose answers may never come


def with_entry[K, V](table: dict[K, V], key: K, value: V) -> dict[K, V]:
    return dict([*table.items(), (key, value)][-KEPT_MAX:])


def new_id(ctx: Context) -> int:
    return ctx.random(1, 2**48)


def new_secret(ctx: Context) -> str:
    return f"{ctx.random_bits():016x}{ctx.random_bits():016x}"


def now_s(ctx: Context) -> int:
    return ctx.now_us // S


class FlowStep(NamedTuple):
    flow: int
    step: int
    dst: str
    words: str


class SessionRow(NamedTuple):
    id: str
    user: str


class ShopNode(Tunable):
    role: ClassVar[str]

    class Memory(msgspec.Struct):
        callers: dict[int, tuple[str, m.Request]] = {}  # who waits for the response with this id
        held: tuple[str, m.OAuth, str] | None = None  # waits for the student's next step
        credit: int = 0  # steps that the student took while a message was on its way here
        flow: tuple[FlowStep, ...] = ()  # sent in the latest login

    @property
    def blocked(self) -> list[str]:
        preset = network.BLOCKED[self.config["network"]]
        return str(dict(self.disk.changed).get("blocked", preset)).split()

    @property
    def granted(self) -> list[str]:
        preset = network.GRANTED[self.config["scopes"]]
        return str(dict(self.disk.changed).get("granted", preset)).split()

    def is_blocked(self, src: str, dst: str) -> bool:
        return f"{src}-{dst}" in self.blocked

    def drops(self, src: str, ctx: Context) -> bool:
        """Whether this node's security group drops a new connection, which it does silently."""
        if dropped := self.is_blocked(src, ctx.me):
            ctx.note("firewalled", caller=src)
        return dropped

    def forward(self, src: str, request: m.Request, dst: str, body: Any, ctx: Context) -> None:
        self.memory.callers = with_entry(self.memory.callers, request.id, (src, request))
        ctx.send(dst, body)

    def refuse(self, src: str, request: m.Request, status: int, text: str, ctx: Context) -> None:
        self.respond(src, request, m.Response(request.id, status, text, ctx.me), ctx)

    def respond(self, dst: str, request: m.Request, response: m.Response, ctx: Context) -> None:
        ctx.send(dst, response)

    def on_response(self, response: m.Response, ctx: Context) -> None:
        if caller := self.memory.callers.pop(response.id, None):
            self.respond(caller[0], caller[1], response, ctx)

    def relay(self, dst: str, body: m.OAuth, words: str, ctx: Context) -> None:
        """Send the next message of a login, or hold it until the student steps."""
        memory, flow = self.memory, body.flow
        credit, memory.credit = flow.credit + memory.credit, 0
        if not credit:
            memory.held = dst, body, words
            return
        flow = replace(flow, credit=credit - 1, step=flow.step + 1)
        earlier = tuple(row for row in memory.flow if row.flow >= flow.id)
        memory.flow = (*earlier, FlowStep(flow.id, flow.step, dst, words))
        ctx.send(dst, replace(body, flow=flow))

    def release(self, ctx: Context) -> None:
        (dst, body, words), self.memory.held = self.memory.held, None
        self.memory.credit = 1
        self.relay(dst, body, words, ctx)

    def snapshot(self) -> dict[str, Any]:
        return {"role": self.role}

"""The page "My tickets" needs the seat of each order, its concert's title and that concert's hall.

With REST, the browser follows the links between whole resources. With GraphQL, the server follows
them and returns the fields that the query names. The gRPC service has a method made for this page.
Only bodies are counted, and the connection is already open.
"""

import json
import re
from collections.abc import Iterator
from typing import Any, NamedTuple

import msgspec

from labs.catalog.protocols import messages as m
from labs.catalog.protocols import wire
from labs.catalog.protocols.loader import SERVER, Loader
from labs.engine.node import Context
from labs.engine.tunable import Tunable

QUERY = "{orders{seat concert{title hall{name}}}}"
GRAPHQL, GRPC = "POST /graphql", "ListTickets()"
ORDERS = tuple(
    {
        "id": 4711 + i,
        "seat": seat,
        "price_cents": 4500,
        "paid": True,
        "concert": f"/concerts/{i + 1}",
    }
    for i, seat in enumerate(("B12", "C7", "A3", "F20"))
)
RESOURCES: dict[str, dict[str, Any]] = {
    "/concerts/1": {"title": "Jazz Night", "date": "2027-03-05", "free": 212, "hall": "/halls/1"},
    "/concerts/2": {"title": "Requiem", "date": "2027-03-19", "free": 48, "hall": "/halls/2"},
    "/concerts/3": {"title": "Highlife", "date": "2027-04-02", "free": 530, "hall": "/halls/1"},
    "/concerts/4": {"title": "Tango", "date": "2027-04-23", "free": 97, "hall": "/halls/2"},
    "/halls/1": {"name": "Town Hall", "address": "1 Market Square", "seats": 800},
    "/halls/2": {"name": "Old Mill", "address": "14 River Road", "seats": 350},
}

type Selection = dict[str, "Selection"]


def parse(query: str) -> Selection:
    """The part of GraphQL that consists of nested field names."""

    def selection(tokens: Iterator[str]) -> Selection:
        fields: Selection = {}
        while (word := next(tokens)) != "}":
            if word == "{":
                fields[next(reversed(fields))] = selection(tokens)
            else:
                fields[word] = {}
        return fields

    return selection(iter(re.findall(r"\w+|[{}]", query)[1:]))


def resolve(value: Any, selection: Selection) -> Any:
    if not selection:
        return value
    if isinstance(value, tuple):
        return [resolve(one, selection) for one in value]
    resource = RESOURCES[value] if isinstance(value, str) else value
    return {name: resolve(resource[name], inner) for name, inner in selection.items()}


def ticket_of(order: dict[str, Any]) -> bytes:
    """message Ticket { string seat = 1; string concert = 2; string hall = 3; }"""
    concert = RESOURCES[order["concert"]]
    hall = RESOURCES[concert["hall"]]
    return wire.encode([(1, order["seat"]), (2, concert["title"]), (3, hall["name"])])


class ApiServer(Tunable):
    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.ApiRequest):
            ctx.send(src, m.ApiResponse(body.load, body.line, self.answer(body).hex()))

    def answer(self, request: m.ApiRequest) -> bytes:
        orders = ORDERS[: self.setting("order_count")]
        if request.line == GRPC:
            return wire.grpc_frame(wire.encode((1, ticket_of(order)) for order in orders))
        if request.line == GRAPHQL:
            query = json.loads(bytes.fromhex(request.body))["query"]
            return wire.to_json({"data": resolve({"orders": orders}, parse(query))})
        return wire.to_json(RESOURCES.get(request.line.removeprefix("GET "), orders))

    def snapshot(self) -> dict[str, Any]:
        return {"role": "server", "says": ""}


class Exchange(msgspec.Struct):
    trip: int
    sent_us: int
    request: str
    done_us: int | None = None
    response: str = ""


class ExchangeRow(NamedTuple):
    line: str
    sent_us: int
    done_us: int | None
    request: str
    response: str


class TicketsPage(Loader):
    class Memory(msgspec.Struct):
        began_us: int = 0
        result: dict[str, int] = {}
        exchanges: dict[str, Exchange] = {}  # by request line

    def request(self, ctx: Context) -> None:
        line, body = {
            "rest": ("GET /orders", b""),
            "graphql": (GRAPHQL, wire.to_json({"query": QUERY})),
            "grpc": (GRPC, wire.grpc_frame(b"")),
        }[self.setting("style")]
        self.call(line, body, 1, ctx)

    def call(self, line: str, body: bytes, trip: int, ctx: Context) -> None:
        if line not in self.memory.exchanges:
            self.memory.exchanges[line] = Exchange(trip, ctx.now_us, body.hex())
            ctx.send(SERVER, m.ApiRequest(self.disk.load, line, body.hex()))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, m.ApiResponse) or body.load != self.disk.load:
            return
        exchange = self.memory.exchanges[body.line]
        exchange.done_us, exchange.response = ctx.now_us, body.body
        if body.line.startswith("GET"):
            for link in re.findall(r'"(/\w+/\d+)"', bytes.fromhex(body.body).decode()):
                self.call(f"GET {link}", b"", exchange.trip + 1, ctx)
        exchanges = self.memory.exchanges.values()
        if all(one.done_us for one in exchanges):
            size = sum(len(one.request + one.response) // 2 for one in exchanges)
            trips = max(one.trip for one in exchanges)
            self.finish(ctx, round_trips=trips, requests=len(exchanges), body_bytes=size)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "role": "client",
            "says": f"{len(memory.exchanges)} requests",
            "began_us": memory.began_us,
            **{name: memory.result.get(name) for name in ("load_ms", "requests", "body_bytes")},
            "exchanges": tuple(
                ExchangeRow(line, one.sent_us, one.done_us, one.request, one.response)
                for line, one in memory.exchanges.items()
            ),
        }

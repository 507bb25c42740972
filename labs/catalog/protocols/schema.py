"""The order service changes the schema of its event, while the receipt service keeps the old one.

A reader of JSON finds a field by its name, and a reader of Protocol Buffers by its number. Both
ignore a field that they do not know, and give a missing field its default value.
"""

import json
from typing import Any, NamedTuple

import msgspec

from labs.catalog.protocols import messages as m
from labs.catalog.protocols import wire
from labs.engine.node import Context
from labs.engine.tunable import Tunable

WRITER, READER = "orders", "receipts"
SALE_US = 2_300_000
FIRST_TICKET, PRICE_CENTS = 184_711, 4500
OLD_SCHEMA = {1: "id", 2: "name", 3: "price_cents", 4: "paid", 5: "seat"}

Field = tuple[int, str, int | str]  # number, name, value
PRICE_FIELDS: dict[str, tuple[Field, ...]] = {
    "unchanged": ((3, "price_cents", PRICE_CENTS),),
    "add": ((3, "price_cents", PRICE_CENTS), (6, "euros", PRICE_CENTS // 100)),
    "rename": ((3, "amount", PRICE_CENTS),),
    "renumber": ((6, "price_cents", PRICE_CENTS),),
    "euros": ((3, "price_cents", PRICE_CENTS // 100),),
}


def fields_of(ticket: int, change: str) -> list[Field]:
    others: list[Field] = [
        (1, "id", ticket),
        (2, "name", "Ama Mensah"),
        (4, "paid", True),
        (5, "seat", "B12"),
    ]
    return sorted([*others, *PRICE_FIELDS[change]])


def serialize(fields: list[Field], format: str) -> bytes:
    if format == "json":
        return wire.to_json({name: value for _, name, value in fields})
    return wire.encode((number, value) for number, _, value in fields)


def deserialize(body: bytes, format: str) -> list[tuple[str, int | str]]:
    """Each field as the old schema reads it. An unknown field has no name."""
    if format == "json":
        found = json.loads(body).items()
        return [(name if name in OLD_SCHEMA.values() else "", value) for name, value in found]
    return [
        (OLD_SCHEMA.get(number, ""), value.decode() if isinstance(value, bytes) else value)
        for number, value in wire.decode(body)
    ]


class SentField(NamedTuple):
    number: int
    name: str
    encoding: str


class OrderService(Tunable):
    class Disk(Tunable.Disk):
        ticket: int = FIRST_TICKET - 1

    class Memory(msgspec.Struct):
        sent: tuple[SentField, ...] = ()
        size_bytes: int = 0

    def on_start(self, ctx: Context) -> None:
        self.sell(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.sell(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.sell(ctx)

    def sell(self, ctx: Context) -> None:
        self.disk.ticket += 1
        format, fields = self.setting("format"), fields_of(self.disk.ticket, self.setting("change"))
        body = serialize(fields, format)
        pieces = [serialize([field], format) for field in fields]
        shown = [one.decode()[1:-1] if format == "json" else one.hex(" ") for one in pieces]
        self.memory.sent = tuple(
            SentField(*field[:2], one) for field, one in zip(fields, shown, strict=True)
        )
        self.memory.size_bytes = len(body)
        ctx.note("ticket_sold", ticket=self.disk.ticket, change=self.setting("change"))
        ctx.send(READER, m.TicketSold(self.disk.ticket, format, body.hex()))
        ctx.set_timer("sale", SALE_US)

    def snapshot(self) -> dict[str, Any]:
        return {
            "role": "server",
            "says": f"{self.memory.size_bytes} bytes",
            "ticket": self.disk.ticket,
            "format": self.setting("format"),
            "change": self.setting("change"),
            "sent": self.memory.sent,
            "size_bytes": self.memory.size_bytes,
        }


class ReadField(NamedTuple):
    name: str
    value: int | str


class ReceiptService(Tunable):
    class Memory(msgspec.Struct):
        ticket: int = 0
        read: tuple[ReadField, ...] = ()
        receipt_cents: int | None = None

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.TicketSold):
            fields = deserialize(bytes.fromhex(body.body), body.format)
            read = tuple(
                ReadField(name, int(v) if isinstance(v, bool) else v) for name, v in fields
            )
            cents = int(dict(read).get("price_cents", 0))
            self.memory = self.Memory(body.ticket, read, cents)
            ctx.note("receipt", ticket=body.ticket, cents=cents, format=body.format)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "role": "client",
            "says": "old schema",
            "ticket": memory.ticket,
            "read": memory.read,
            "receipt_cents": memory.receipt_cents,
        }

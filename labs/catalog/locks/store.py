"""The store owns the data: the stock of jackets, or the accounts. It knows nothing of leases.

Rules:
- Fencing: it refuses a token that is lower than the highest that it has seen for the row.
- Reads raise that token too. Otherwise the old holder could still write between the read and the
  write of the new holder.
- Compare and set: it refuses a write if a row has changed since the worker read it.
- A repeated request gets the same answer and changes nothing.

At the start of each round it puts one jacket on the shelf if that is empty, and calls the workers.

Source: Kleppmann, "How to do distributed locking" (2016), "Making the lock safe with fencing".
"""

from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.locks import messages as m
from labs.catalog.locks.shop import JACKET, OPENING_BALANCE, ShopNode
from labs.catalog.locks.switches import TITLES
from labs.engine.node import Context

OPENS_US = 200_000
BADGE_ROWS_MAX = 2


class Row(msgspec.Struct, frozen=True):
    value: int
    version: int = 0
    token: int = 0  # the highest so far


class StoreRow(NamedTuple):
    key: str
    value: int
    version: int
    token: int


class Store(ShopNode):
    class Disk(ShopNode.Disk):
        rows: dict[str, Row] = {}
        answers: dict[str, m.Written | m.Refused] = {}  # worker -> how its last attempt ended
        round: int = 0
        jacket: int = 0  # the number of the last one delivered
        last_sold: int = 0  # the highest number of a jacket that has a buyer
        served: int = 0  # reads and writes that were not refused

    class Memory(msgspec.Struct):
        last: tuple[str, m.Read | m.Write] | None = None  # what was served last, for the checkers

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        for key in sorted({key for job in self.config.jobs.values() for key in job.keys}):
            if key not in self.disk.rows:
                self.put(key, Row(0 if key == JACKET else OPENING_BALANCE))
        ctx.sync()
        ctx.set_timer("round", OPENS_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        last = self.disk.answers.get(src)
        if last and body.serial <= last.serial:
            ctx.send(src, last)
            return
        is_read = isinstance(body, m.Read)
        answer = self.on_read(src, body, ctx) if is_read else self.on_write(src, body, ctx)
        if not isinstance(answer, m.Value):
            self.disk.answers = self.disk.answers | {src: answer}
        if not isinstance(answer, m.Refused):
            self.disk.served += 1
            self.memory.last = (src, body)
        ctx.sync()
        ctx.send(src, answer)

    def on_read(self, src: str, body: m.Read, ctx: Context) -> m.Value | m.Refused:
        if self.follows("fence_reads") and not self.passes_fence(src, body, ctx):
            return m.Refused(body.serial)
        rows = [self.disk.rows[key] for key in body.keys]
        values, versions = tuple(row.value for row in rows), tuple(row.version for row in rows)
        return m.Value(body.serial, values, versions, self.disk.jacket)

    def on_write(self, src: str, body: m.Write, ctx: Context) -> m.Written | m.Refused:
        if not self.passes_fence(src, body, ctx):
            return m.Refused(body.serial)
        versions = tuple(self.disk.rows[key].version for key in body.keys)
        if self.follows("compare_and_set") and versions != body.versions:
            ctx.note("changed", worker=src)
            return m.Refused(body.serial)
        for key, value in zip(body.keys, body.values, strict=True):
            self.change(key, value)
        self.record(src, body, ctx)
        return m.Written(body.serial)

    def on_timer(self, timer: str, ctx: Context) -> None:
        disk = self.disk
        disk.round += 1
        if JACKET in disk.rows and disk.rows[JACKET].value <= 0:
            disk.jacket += 1
            self.change(JACKET, 1)
            ctx.note("delivered", jacket=disk.jacket)
        ctx.sync()
        for worker in self.config.jobs:
            ctx.send(worker, m.Offer(disk.round))
        ctx.set_timer("round", self.config.round_us)

    def passes_fence(self, src: str, body: m.Read | m.Write, ctx: Context) -> bool:
        for key, token in zip(body.keys, body.tokens or (), strict=False):
            row = self.disk.rows[key]
            if token < row.token and self.follows("fencing"):
                ctx.note("fenced", worker=src, token=token, highest=row.token)
                return False
            self.put(key, replace(row, token=max(token, row.token)))
        return True

    def record(self, src: str, body: m.Write, ctx: Context) -> None:
        for key, token in zip(body.keys, body.tokens or (), strict=False):
            ctx.note("admitted", process=src, key=key, token=token)
        if JACKET not in body.keys:
            ctx.note("transferred", worker=src, source=body.keys[0], target=body.keys[1])
        elif body.jacket > self.disk.last_sold:
            self.disk.last_sold = body.jacket
            ctx.note("sold", worker=src, jacket=body.jacket)
        else:
            ctx.note("oversold", worker=src, jacket=body.jacket)

    def change(self, key: str, value: int) -> None:
        row = self.disk.rows[key]
        self.put(key, replace(row, value=value, version=row.version + 1))

    def put(self, key: str, row: Row) -> None:
        self.disk.rows = self.disk.rows | {key: row}

    def says(self) -> str:
        rows = self.disk.rows
        if len(rows) > BADGE_ROWS_MAX:
            return f"{len(rows)} accounts"
        if JACKET not in rows:
            return ", ".join(f"{key}: {row.value}" for key, row in rows.items())
        row = rows[JACKET]
        fence = f", token {row.token}" if row.token and self.follows("fencing") else ""
        return f"{row.value} left{fence}"

    def snapshot(self) -> dict[str, Any]:
        rows = self.disk.rows.items()
        return {
            "role": "store",
            "says": self.says(),
            "rows": tuple(StoreRow(key, row.value, row.version, row.token) for key, row in rows),
            "served": self.disk.served,
            "rules_off": tuple(one for one in TITLES if not self.follows(one)),
            "rules": tuple((TITLES[one], "on" if self.follows(one) else "off") for one in TITLES),
        }

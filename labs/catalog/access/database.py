"""The database, with its audit log."""

from typing import Any, NamedTuple

from labs.catalog.access import messages as m
from labs.catalog.access import sql
from labs.catalog.access.node import ShopNode
from labs.catalog.access.shop import CONCERT, ORDER_TABLE, RECORDS, SCAN_US, S
from labs.engine.node import Context

BATCH = 500  # addresses in one export
AUDIT_ROWS = 8
WORKERS = 4  # only a scan takes long enough to occupy one


class Review(NamedTuple):
    author: str
    text: str


class Load(NamedTuple):
    busy: int
    workers: int


class Read(NamedTuple):
    time: str
    caller: str
    customer: str
    rows: int


FIRST_REVIEW = Review("Bob", "Great show <3")


class Database(ShopNode):
    role = "database"

    class Disk(ShopNode.Disk):
        records: dict[str, str] = {}  # those that were written
        reviews: dict[str, Review] = {}  # the latest of each concert
        audit: tuple[Read, ...] = ()
        totals: dict[str, Read] = {}  # the same from the first read on

    class Memory(ShopNode.Memory):
        scans: dict[int, str] = {}  # request -> caller

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if self.drops(src, ctx):
            return
        if len(self.memory.scans) >= WORKERS:
            self.reply(src, m.Response(body.id, 503, "the database is overloaded", ctx.me), ctx)
        elif isinstance(body, m.Scan):
            self.memory.scans[body.id] = src
            ctx.set_timer(f"scan {body.id}", SCAN_US)
        elif isinstance(body, m.Select):
            self.reply(src, self.on_select(src, body, ctx), ctx)
        elif isinstance(body, m.Review):
            self.reply(src, self.on_review(body, ctx), ctx)
        elif isinstance(body, m.Export):
            self.log(src, "nobody", BATCH, ctx)
            export = m.Response(body.id, 200, f"{BATCH} addresses", ctx.me, addresses=BATCH)
            self.reply(src, export, ctx)
        elif isinstance(body, m.Update):
            old = self.records.get(body.record, "0")
            value = str(int(old) + int(body.value)) if body.add else body.value
            self.disk.records = self.disk.records | {body.record: value}
            self.reply(src, m.Response(body.id, 200, "saved", ctx.me), ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        id = int(timer.removeprefix("scan "))
        self.reply(self.memory.scans.pop(id), m.Response(id, 200, "nothing found", ctx.me), ctx)

    def reply(self, dst: str, response: m.Response, ctx: Context) -> None:
        ctx.send(dst, response)

    @property
    def records(self) -> dict[str, str]:
        return {**RECORDS, **self.disk.records}

    def on_select(self, src: str, body: m.Select, ctx: Context) -> m.Response:
        try:
            rows = sql.select(ORDER_TABLE, body.where, body.values)
        except sql.SqlError as error:
            return m.Response(body.id, 500, str(error), ctx.me, statement=body.where)
        self.log(src, body.user, len(rows), ctx)
        text = "1 order" if len(rows) == 1 else f"{len(rows)} orders"
        return m.Response(body.id, 200, text, ctx.me, rows, statement=body.where)

    def on_review(self, body: m.Review, ctx: Context) -> m.Response:
        if body.text:
            self.disk.reviews = self.disk.reviews | {body.concert: Review(body.author, body.text)}
            return m.Response(body.id, 200, "saved", ctx.me)
        author, text = self.disk.reviews.get(body.concert, FIRST_REVIEW)
        return m.Response(body.id, 200, "a review", ctx.me, headers={"author": author}, body=text)

    def log(self, caller: str, user: str, rows: int, ctx: Context) -> None:
        disk, when, key = self.disk, f"{ctx.now_us / S:.1f} s", f"{caller} {user}"
        disk.audit = (*disk.audit, Read(when, caller, user, rows))[-AUDIT_ROWS:]
        first, _, _, total = disk.totals.get(key, (when, caller, user, 0))
        disk.totals = disk.totals | {key: Read(first, caller, user, total + rows)}

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "orders": ORDER_TABLE,
            "records": tuple(self.records.items()),
            "review": self.disk.reviews.get(CONCERT, FIRST_REVIEW),
            "busy": Load(len(self.memory.scans), WORKERS),
            "audit": self.disk.audit,
            "totals": tuple(self.disk.totals.values()),
        }

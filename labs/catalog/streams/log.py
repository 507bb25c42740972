"""The log stores each payment once, in the order of arrival, and never changes or deletes one.

Readers keep their own positions. A fetch at the end of the log waits for the next event. A fetch
or its answer can be lost, so readers repeat it, and take only the page that follows their position.
"""

from dataclasses import dataclass
from functools import lru_cache
from typing import Any, NamedTuple

import msgspec

from labs.catalog.streams import messages as m
from labs.catalog.streams.ledger import LAST_WEEK
from labs.catalog.streams.windows import in_seconds
from labs.engine.node import Context, Node

EVENTS_MAX = 5000  # four times what ten minutes bring at the default pace
ROWS_MAX = 12
LISTED_MAX = 400  # more than ten minutes bring at a figure's pace
FETCH_RETRY_US = 2_000_000


def fetch(cursor: str, after: int, limit: int, ctx: Context) -> None:
    """For readers: ask for a page. The timer named `cursor` fires if no page comes."""
    ctx.send(m.LOG, m.Fetch(cursor, after, limit))
    ctx.set_timer(cursor, FETCH_RETRY_US)


@lru_cache(maxsize=256)
def row(number: int, payment: m.Payment) -> tuple[int, str, str, str]:
    when = "last week" if payment.happened_ms < 0 else f"{in_seconds(payment.happened_ms)} s"
    fee = f", fee {payment.fee} €" if payment.fee else ""
    return number, when, payment.account, f"{payment.kind} {payment.amount} €{fee}"


class Entry(NamedTuple):
    account: str
    euros: int  # the true change of its balance
    kind: str


def entry(payment: m.Payment) -> Entry:
    sign = -1 if payment.kind == m.PURCHASE else 1
    return Entry(payment.account, sign * payment.amount - payment.fee, payment.kind)


@dataclass(frozen=True, slots=True, kw_only=True)
class LogConfig:
    store_once: bool
    listed: int = 0  # the snapshot has an entry for so many of the first events


class Log(Node):
    class Disk(msgspec.Struct):
        events: tuple[m.Payment, ...] = LAST_WEEK

    class Memory(msgspec.Struct):
        waiting: dict[str, m.Fetch] = {}  # by reader
        complete_ms: dict[str, int] = {}  # by phone
        full: bool = False

    config: LogConfig
    disk: Disk
    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Append):
            self.on_append(src, body, ctx)
        else:
            self.on_fetch(src, body, ctx)

    def on_append(self, src: str, body: m.Append, ctx: Context) -> None:
        memory = self.memory
        if memory.full:
            return
        if len(self.disk.events) + len(body.payments) > EVENTS_MAX:
            memory.full = True
            ctx.note("log_full")
            return
        known = {one.serial for one in self.disk.events if one.account == src}
        self.disk.events += tuple(
            one for one in body.payments if one.serial not in known or not self.config.store_once
        )
        ctx.sync()
        memory.complete_ms[src] = max(memory.complete_ms.get(src, 0), body.complete_ms)
        ctx.send(src, m.Stored(tuple(one.serial for one in body.payments)))
        for reader in sorted(memory.waiting):
            self.on_fetch(reader, memory.waiting.pop(reader), ctx)

    def on_fetch(self, src: str, body: m.Fetch, ctx: Context) -> None:
        events = self.disk.events
        page = events[body.after : body.after + body.limit]
        if not page:
            self.memory.waiting[src] = body
            return
        complete_ms = min(self.memory.complete_ms.get(account, 0) for account in m.ACCOUNTS)
        ctx.send(src, m.Events(body.cursor, body.after, page, len(events), complete_ms))

    def snapshot(self) -> dict[str, Any]:
        events = self.disk.events
        end = len(events)
        return {
            "role": "log",
            "says": "full" if self.memory.full else f"{end} events",
            "stored": end,
            "entries": tuple(map(entry, events[: self.config.listed])),
            "newest": tuple(row(at, events[at - 1]) for at in range(end, end - ROWS_MAX, -1)),
        }

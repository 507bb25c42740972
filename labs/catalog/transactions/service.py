"""A service of the saga, with a database of its own. Each step commits at once, and holds no lock.

Steps and compensations may be repeated and may overtake each other. So a service remembers for each
order what it did, and also a compensation that found nothing to reverse.
"""

from collections.abc import Callable
from typing import Any, NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import DataRow, Server
from labs.engine.node import Context

ORDERS_MAX = 8  # older orders have ended (see `saga`), and are forgotten
CALENDARS_MAX, EUROS_MAX = 3, 100  # in one order


class Work(NamedTuple):
    step: str
    done: str
    compensation: str = ""  # empty: the step cannot be taken back
    undone: str = ""
    accepts: Callable[[m.Basket], bool] = lambda basket: True
    refusal: str = ""


WORK = {
    "stock": Work(
        "reserve stock",
        "reserved",
        "release stock",
        "released",
        lambda basket: basket.calendars <= CALENDARS_MAX,
        f"it has more than {CALENDARS_MAX} calendars",
    ),
    "payment": Work(
        "charge card",
        "charged",
        "refund card",
        "refunded",
        lambda basket: basket.euros <= EUROS_MAX,
        f"it costs more than {EUROS_MAX} euros",
    ),
    "shipping": Work(
        "book parcel",
        "booked",
        "cancel parcel",
        "cancelled",
        lambda basket: basket.good_address,
        "the address is wrong",
    ),
    "mail": Work("send e-mail", "mailed"),
}
SERVICES = tuple(WORK)


class Entry(msgspec.Struct, frozen=True, array_like=True):
    round: int
    done: int = 0  # how often the step took effect
    undone: int = 0
    closed: bool = False  # refused or compensated: the step is not done any more


class Service(Server):
    ROLE = "service"

    class Disk(msgspec.Struct):
        ledger: tuple[Entry, ...] = ()  # oldest order first

    disk: Disk

    @property
    def work(self) -> Work:
        return WORK[self.config.name]

    def entry(self, round: int) -> Entry:
        return next((one for one in self.disk.ledger if one.round == round), Entry(round))

    def store(self, entry: Entry, ctx: Context) -> None:
        entries = {one.round: one for one in (*self.disk.ledger, entry)}
        self.disk.ledger = tuple(entries[round] for round in sorted(entries)[-ORDERS_MAX:])
        ctx.sync()

    def on_received(self, src: str, body: Any, ctx: Context) -> None:
        ledger = self.disk.ledger
        if len(ledger) == ORDERS_MAX and body.round < ledger[0].round:
            return
        if isinstance(body, m.Perform):
            accepted = self.perform(self.entry(body.round), body.basket, ctx)
            ctx.send(src, m.Performed(body.round, accepted))
        else:
            self.compensate(self.entry(body.round), ctx)
            ctx.send(src, m.Compensated(body.round))

    def perform(self, entry: Entry, basket: m.Basket, ctx: Context) -> bool:
        if not self.work.accepts(basket):
            self.store(replace(entry, closed=True), ctx)
            ctx.note("refused", round=entry.round, why=self.work.refusal)
            return False
        if entry.closed:
            ctx.note("too_late", round=entry.round)
            return False
        if not (entry.done and self.follows("idempotent_steps")):
            self.store(replace(entry, done=entry.done + 1), ctx)
            ctx.note("performed", round=entry.round, step=self.work.step)
        return True

    def compensate(self, entry: Entry, ctx: Context) -> None:
        if entry.done and not entry.undone:
            self.store(replace(entry, undone=entry.undone + 1, closed=True), ctx)
            ctx.note("compensated", round=entry.round, step=self.work.compensation)
        elif self.follows("remember_compensations"):
            self.store(replace(entry, closed=True), ctx)

    def facts(self, entry: Entry) -> list[str]:
        return [self.work.done] * entry.done + [self.work.undone] * entry.undone or ["refused"]

    def snapshot(self) -> dict[str, Any]:
        last = self.disk.ledger[-2:]
        rows = tuple(
            DataRow(
                f"order {one.round}",
                ", ".join(self.facts(one)),
                "in effect" if one.done > one.undone else "not in effect",
            )
            for one in last
        )
        says = f"#{last[-1].round} {self.facts(last[-1])[-1]}" if last else "idle"
        return self.shown(says, rows=rows)

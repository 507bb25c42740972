"""The reader repairs Ana's balance, which a release on Thursday morning has damaged.

The projection saved a snapshot every night. Each replay begins with that damaged week, so that
attempts can be compared, and reads one event at a time.
"""

from collections.abc import Mapping
from typing import Any

from msgspec import convert

from labs.catalog.streams import messages as m
from labs.catalog.streams.ledger import CORRECT, FAULTY, TODAY, Ledger
from labs.catalog.streams.log import Log, LogConfig, entry
from labs.catalog.streams.mail import Mail
from labs.catalog.streams.phone import Phone, PhoneConfig
from labs.catalog.streams.projection import SNAPSHOT, Projection, ProjectionConfig
from labs.engine.node import Context, Node
from labs.parts.clients.rounds import announce_scores

TOPIC = "repair"
PAYMENTS = {
    "Monday": ((m.DEPOSIT, 60), (m.PURCHASE, 20), (m.REFUND, 20), (m.PURCHASE, 10)),
    "Tuesday": ((m.DEPOSIT, 40), (m.PURCHASE, 15), (m.PURCHASE, 25), (m.DEPOSIT, 20)),
    "Wednesday": ((m.PURCHASE, 15), (m.REFUND, 25), (m.PURCHASE, 20), (m.DEPOSIT, 25)),
    "Thursday": ((m.PURCHASE, 15), (m.REFUND, 20), (m.DEPOSIT, 20), (m.PURCHASE, 25)),
    "Friday": ((m.PURCHASE, 15), (m.DEPOSIT, 35), (m.PURCHASE, 20), (m.DEPOSIT, 10)),
    "Saturday": ((m.PURCHASE, 10), (m.REFUND, 15), (m.DEPOSIT, 15), (m.PURCHASE, 15)),
}
DAYS = tuple(PAYMENTS)
WEEK = tuple(
    m.Payment("Ana", serial, -1, kind, amount, 0)
    for serial, (kind, amount) in enumerate((p for day in DAYS for p in PAYMENTS[day]), -TODAY)
)
EVENTS_PER_DAY = len(WEEK) // len(DAYS)
BUG_POSITION = DAYS.index("Thursday") * EVENTS_PER_DAY
TRUE_BALANCE = sum(entry(payment).euros for payment in WEEK)
LIMITS = {"error": 0, "downtime": 4000, "emails": 0}
PRESET = {
    "topic": TOPIC,
    "readers": "accounts",
    "code": FAULTY,
    "snapshot_every": EVENTS_PER_DAY,
    "quiet_replay": False,
}


def list_damaged_ledgers() -> list[Ledger]:
    ledgers = [Ledger()]
    for position, payment in enumerate(WEEK):
        ledgers.append(
            ledgers[-1].after(payment, CORRECT if position < BUG_POSITION else FAULTY, 0)
        )
    return ledgers


DAMAGED = tuple(list_damaged_ledgers())  # by position


class IdlePhone(Phone):
    def on_start(self, ctx: Context) -> None:
        """Make no payments."""


class WeekLog(Log):
    class Disk(Log.Disk):
        events: tuple[m.Payment, ...] = WEEK


class DamagedProjection(Projection):
    class Disk(Projection.Disk):
        day: str = DAYS[-1]  # at which the next replay starts
        is_quiet: bool = False
        history: tuple[int, ...] = (0,)  # Ana's balance, by position
        replay_start: int = TODAY
        began_us: int = 0
        downtime_ms: int = 0
        resent: tuple[int, ...] = ()  # the events whose receipts this replay has sent again
        before: dict[str, int] = {}  # the scores of the previous replay

    disk: Disk

    @property
    def is_replay_quiet(self) -> bool:
        return self.disk.is_quiet

    @property
    def is_over(self) -> bool:
        return self.disk.replay_start < self.memory.ledger.position == TODAY

    def on_start(self, ctx: Context) -> None:
        disk = self.disk
        if not disk.release:
            disk.code, disk.release, disk.is_quiet = self.config.code, 1, self.config.quiet_replay
            self.load_damaged_week(TODAY)
            ctx.sync()
        self.memory.ledger = self.restore(TODAY)
        self.follow(ctx)

    def load_damaged_week(self, position: int) -> None:
        self.disk.snapshots = ()
        for ledger in DAMAGED[: position + 1]:
            self.advance(ledger)

    def advance(self, ledger: Ledger) -> bool:
        self.disk.history = (*self.disk.history[: ledger.position], ledger.balances[0])
        return super().advance(ledger)

    def apply_page(self, page: m.Events, ctx: Context) -> None:
        self.disk.downtime_ms = (ctx.now_us - self.disk.began_us) // 1000
        if not self.is_replay_quiet:
            self.disk.resent += (page.after + 1,)
        super().apply_page(page, ctx)
        if self.is_over:
            announce_scores(self.count_scores(), LIMITS, ctx)

    def choose_day(self, day: str, ctx: Context) -> str:
        self.disk.day = day
        ctx.sync()
        return f"The next replay starts on {day} morning"

    def set_receipts(self, state: str, ctx: Context) -> str:
        self.disk.is_quiet = state == "off"
        ctx.sync()
        return f"E-mails during a replay are {state}"

    def replay_week(self, ctx: Context) -> str:
        disk = self.disk
        if self.is_over:
            disk.before = self.count_scores()
        disk.replay_start = DAYS.index(disk.day) * EVENTS_PER_DAY
        disk.began_us, disk.downtime_ms, disk.resent = ctx.now_us, 0, ()
        self.load_damaged_week(disk.replay_start)
        ctx.sync()
        self.rebuild(SNAPSHOT, ctx)
        return f"The projection replays the log from {disk.day} morning"

    def count_scores(self) -> dict[str, int]:
        ledger = self.memory.ledger if self.is_over else DAMAGED[-1]
        return {
            "error": abs(TRUE_BALANCE - ledger.balances[0]),
            "downtime": self.disk.downtime_ms,
            "emails": len(self.disk.resent),
        }

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return super().snapshot() | {
            "history": disk.history,
            "replay_start": disk.replay_start,
            "resent": disk.resent,
            "is_over": self.is_over,
            "scores": self.count_scores(),
            "before": disk.before,
        }


def build_nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    config = convert({**parameters, "page": 1, "snapshot_every": EVENTS_PER_DAY}, ProjectionConfig)
    return {
        **{account: IdlePhone(convert(parameters, PhoneConfig)) for account in m.ACCOUNTS},
        m.LOG: WeekLog(LogConfig(store_once=True)),
        m.MAIL: Mail(),
        m.TOTALS: DamagedProjection(config),
    }


CONSTANTS = {
    "days": DAYS,
    "events": [entry(payment)._asdict() for payment in WEEK],
    "damaged": [ledger.balances[0] for ledger in DAMAGED],
    "true_balance": TRUE_BALANCE,
}

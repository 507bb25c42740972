"""A shard of account balances moves between s1 and s2 while members pay into it.

The router leads the move: copy a snapshot, optionally replay the changes since then, and cut over.
Time is counted in slots of one payment each. The router keeps to this timetable and does not check
that the rows have arrived, so the reader's plan decides what is lost. After the cut-over, the
client reads every account to find out. In a move by hand, the reader takes each step instead.
"""

from typing import Any, NamedTuple

from labs.catalog.sharding.client import ShardingClient
from labs.catalog.sharding.experiments.base import TRANSFER_US, Experiment, make_action
from labs.catalog.sharding.keys import names
from labs.catalog.sharding.layout import Pins
from labs.catalog.sharding.messages import EPOCH, SHOWN, Answer, MoveStep, Request, Transfer
from labs.catalog.sharding.router import Router
from labs.catalog.sharding.state import Item
from labs.catalog.sharding.watched import WatchedShard
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.node import Context
from labs.engine.workload import Operation

PAYERS = ("Ana", "Ben", "Cleo", "Dev", "Eve", "Finn")
FIRST_BALANCES = (40, 70, 20, 50, 30, 60)
PAYMENT = 10
SLOT_US = 1_000_000
COPY_SLOTS = 5  # and the replay takes one more
NEVER = COPY_SLOTS + 1
DRAIN_US = 30_000  # before the snapshot, for a payment that is already on its way
MOVES_KEPT = 3
PAYMENTS_KEPT = 120  # of one move
OTHER = {"s1": "s2", "s2": "s1"}


class Payment(NamedTuple):
    payer: int
    outcome: str  # paid, refused or lost
    version: int


def list_accounts(keys: int) -> tuple[str, ...]:
    return names(keys)[: len(PAYERS)]


def pin_accounts(keys: int) -> Pins:
    return tuple((key, tuple(OTHER)) for key in list_accounts(keys))


class HandoverRouter(Router):
    """Timers: `copy`, `copied`, `pause`, `replay` and `cut-over`. A changed plan applies to the
    next move.
    """

    class Disk(Router.Disk):
        owner: str = "s1"
        pause_slot: int = NEVER
        replays: bool = False
        plans_by_hand: bool = False

    class Memory(Router.Memory):
        began_us: int = -1  # unless a move is under way
        is_paused: bool = False
        is_by_hand: bool = False
        is_copying: bool = False  # in a move by hand

    disk: Disk
    memory: Memory

    def plan_pause(self, ctx: Context, slot: int) -> str:
        self.disk.pause_slot = slot
        ctx.sync()
        return f"Plan for the next move: {describe_pause(slot)}"

    def plan_replay(self, ctx: Context, replay: str) -> str:
        self.disk.replays = replay == "on"
        ctx.sync()
        return f"Copying the changes is {replay} for the next move"

    def plan_by_hand(self, ctx: Context, state: str) -> str:
        self.disk.plans_by_hand = state == "on"
        ctx.sync()
        return f"Moving by hand is {state} for the next move"

    def step_by_hand(self, ctx: Context, step: str) -> str:
        memory = self.memory
        if not memory.is_by_hand:
            return "Nothing changed: no move by hand is under way"
        if step in ("pause", "resume"):
            memory.is_paused = step == "pause"
            return f"Writes are {step}d"
        if memory.is_copying:
            return "Nothing changed: rows are still being copied"
        ctx.set_timer(step, DRAIN_US)
        if step == "cut-over":
            return "The payments now go to the other server"
        memory.is_copying = True
        ctx.set_timer("copied", TRANSFER_US + 3 * DRAIN_US)
        return "The changes are being copied"

    def move_shard(self, ctx: Context) -> str:
        if self.memory.began_us >= 0:
            return "Nothing changed: the shard is already moving"
        self.memory.began_us = ctx.monotonic_us
        self.memory.is_by_hand = self.memory.is_copying = self.disk.plans_by_hand
        ctx.send("c1", MoveStep("drain"))
        ctx.set_timer("copy", DRAIN_US)
        return "The shard's snapshot is being copied to the other server"

    def begin_copy(self, ctx: Context) -> None:
        self.announce_step("copy", ctx)
        if self.memory.is_by_hand:
            ctx.set_timer("copied", COPY_SLOTS * SLOT_US)
            return
        ctx.set_timer("pause", self.disk.pause_slot * SLOT_US + 1)
        if self.disk.replays:
            ctx.set_timer("replay", COPY_SLOTS * SLOT_US)
        ctx.set_timer("cut-over", (COPY_SLOTS + self.disk.replays) * SLOT_US)

    def announce_step(self, step: str, ctx: Context) -> None:
        for node in (self.disk.owner, "c1"):
            ctx.send(node, MoveStep(step))

    def route(self, request: Request, ctx: Context) -> None:
        if self.memory.is_paused:
            ctx.send(request.client, Answer(request.trace, "unavailable", None, 0))
        else:
            ctx.send(self.disk.owner, request)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "copy":
            self.begin_copy(ctx)
        elif timer == "copied":
            self.memory.is_copying = False
        elif timer == "pause":
            self.memory.is_paused = True
        elif timer == "replay":
            self.announce_step(timer, ctx)
        elif timer == "cut-over":
            self.announce_step(timer, ctx)
            self.disk.owner = OTHER[self.disk.owner]
            self.memory.began_us, self.memory.is_paused = -1, False
            self.memory.is_by_hand = False
            ctx.cancel_timer("pause")
            ctx.sync()
        else:
            super().on_timer(timer, ctx)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "accounts": list_accounts(self.config.keys),
            "owner": self.disk.owner,
            "pause_slot": self.disk.pause_slot,
            "replays": self.disk.replays,
            "began_us": self.memory.began_us,
            "is_paused": self.memory.is_paused,
            "by_hand": self.memory.is_by_hand
            if self.memory.began_us >= 0
            else self.disk.plans_by_hand,
            "is_copying": self.memory.is_copying,
        }


class AccountShard(WatchedShard):
    """A write adds to a balance. The timer `copy` sends the next row of the snapshot."""

    class Memory(WatchedShard.Memory):
        uncopied: tuple[tuple[str, Item], ...] = ()
        changes: dict[str, Item] = {}  # since the snapshot
        deleted: dict[str, int] = {}  # the balances at the last cut-over

    memory: Memory

    def load(self, ctx: Context) -> None:
        super().load(ctx)
        for key, balance in zip(self.read_accounts(), FIRST_BALANCES, strict=False):
            self.put(key, Item(EPOCH, str(balance)), ctx)

    def read_accounts(self) -> dict[str, Item]:
        data = self.disk.data
        return {key: data[key] for key in list_accounts(self.config.keys) if key in data}

    def read_balances(self) -> dict[str, int]:
        return {key: int(item.value) for key, item in self.read_accounts().items()}

    def may_serve(self, request: Request, me: str) -> bool:
        return True

    def write(self, request: Request, value: str, ctx: Context) -> None:
        balance = int(self.disk.data.get(request.key, Item(0, "0")).value) + int(value)
        item = self.memory.changes[request.key] = Item(self.next_version(request.key), str(balance))
        self.put(request.key, item, ctx)
        ctx.send(request.client, Answer(request.trace, "ok", item.value, item.version))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not isinstance(body, MoveStep):
            super().on_message(src, body, ctx)
        elif body.step == "copy":
            self.memory.uncopied, self.memory.changes = tuple(self.read_accounts().items()), {}
            ctx.set_timer("copy", 1)
        elif body.step == "replay":
            self.send_rows(self.memory.changes, ctx)
            self.memory.changes = {}
        else:
            gone = self.memory.deleted = self.read_balances()
            self.disk.data = {key: item for key, item in self.disk.data.items() if key not in gone}
            ctx.sync()

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "copy":
            super().on_timer(timer, ctx)
        elif uncopied := self.memory.uncopied:
            self.send_rows(dict(uncopied[:1]), ctx)
            self.memory.uncopied = uncopied[1:]
            ctx.set_timer("copy", COPY_SLOTS * SLOT_US // len(PAYERS))

    def send_rows(self, rows: dict[str, Item], ctx: Context) -> None:
        items = tuple((key, item.version, item.value) for key, item in rows.items())
        ctx.send(OTHER[ctx.me], Transfer(SHOWN, self.disk.map.epoch, 0, items))

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "balances": self.read_balances(),
            "deleted": self.memory.deleted,
        }


class Payers(ShardingClient):
    """The members pay in turn. Each move begins with Ana, so that moves can be compared."""

    class Memory(ShardingClient.Memory):
        turn: int = 0
        latest: Payment = Payment(0, "", 0)
        payments: tuple[Payment, ...] = ()  # during the current or last move
        earlier_moves: tuple[tuple[Payment, ...], ...] = ()  # the newest first
        unchecked: int = 0  # accounts that have not been read since the move began

    memory: Memory

    @property
    def accounts(self) -> tuple[str, ...]:
        return list_accounts(self.config.popularity.keys)

    def next_arrival(self, ctx: Context) -> None:
        ctx.set_timer("arrive", SLOT_US)

    def draw(self, ctx: Context) -> Operation:
        key = self.accounts[self.memory.turn % len(PAYERS)]
        self.memory.turn += 1
        return Operation("write", key, str(PAYMENT))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, MoveStep):
            self.follow_step(body.step, ctx)
            return
        if operation := self.memory.waiting.get(body.trace):
            payer = self.accounts.index(operation.key)
            if operation.f == "write":
                self.record_payment(payer, body)
            else:
                self.check_account(payer, body.version, ctx)
        super().on_message(src, body, ctx)

    def follow_step(self, step: str, ctx: Context) -> None:
        memory = self.memory
        if step == "drain":
            self.next_arrival(ctx)
        elif step == "copy":
            if memory.payments:
                memory.earlier_moves = (memory.payments, *memory.earlier_moves)[: MOVES_KEPT - 1]
            memory.turn, memory.payments, memory.unchecked = 0, (), len(PAYERS)
            ctx.set_timer("arrive", SLOT_US // 2)
        elif step == "cut-over":
            ctx.set_timer("arrive", SLOT_US // 2)  # after the accounts have been read
            self.begin(Operation("read", self.accounts[0], None), ctx)

    def record_payment(self, payer: int, answer: Answer) -> None:
        memory = self.memory
        outcome = "paid" if answer.outcome == "ok" else "refused"
        memory.latest = Payment(payer, outcome, answer.version)
        if memory.unchecked:
            memory.payments = (*memory.payments, memory.latest)[-PAYMENTS_KEPT:]

    def check_account(self, payer: int, version: int, ctx: Context) -> None:
        memory = self.memory
        memory.payments = tuple(
            payment._replace(outcome="lost")
            if payment.payer == payer and payment.version > version
            else payment
            for payment in memory.payments
        )
        memory.unchecked = len(PAYERS) - payer - 1
        if memory.unchecked:
            self.begin(Operation("read", self.accounts[payer + 1], None), ctx)
            return
        outcomes = [payment.outcome for payment in memory.payments]
        ctx.note("shard_moved", lost=outcomes.count("lost"), refused=outcomes.count("refused"))

    def snapshot(self) -> dict[str, Any]:
        shown = ("latest", "payments", "earlier_moves", "unchecked")
        return super().snapshot() | {name: getattr(self.memory, name) for name in shown}


def describe_pause(slot: int) -> str:
    named = {0: "pause from the start", COPY_SLOTS: "pause after the copy", NEVER: "never pause"}
    return named.get(slot, f"pause after {slot * SLOT_US / 1e6:g} s")


SLOT = int_arg("slot", "Payments before the pause", 0, 0, NEVER)
REPLAY = choice_arg("replay", "Replay", ("on", "off"))
STATE = choice_arg("state", "State", ("on", "off"))
STEP = choice_arg("step", "Step", ("pause", "resume", "replay", "cut-over"))
ACTIONS = (
    make_action(HandoverRouter, HandoverRouter.move_shard, "Move the accounts"),
    make_action(HandoverRouter, HandoverRouter.plan_pause, "Plan a pause of writes", SLOT),
    make_action(HandoverRouter, HandoverRouter.plan_replay, "Plan a replay of changes", REPLAY),
    make_action(HandoverRouter, HandoverRouter.plan_by_hand, "Plan a move by hand", STATE),
    make_action(HandoverRouter, HandoverRouter.step_by_hand, "Take a step of the move", STEP),
)
ROWS = {"latest": Payment, "payments": list[Payment], "earlier_moves": list[list[Payment]]}
EXPERIMENT = Experiment(
    pin_keys=pin_accounts, router=HandoverRouter, shard=AccountShard, client=Payers
)

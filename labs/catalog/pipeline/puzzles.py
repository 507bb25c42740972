"""Orders are charged twice or never, depending on when consumers acknowledge and crash."""

from __future__ import annotations

from collections.abc import Iterator
from functools import partial
from itertools import product

from labs.catalog.pipeline import messages as m
from labs.catalog.pipeline.config import BANK, BROKER, PAYMENT, QUEUE, SHOP
from labs.engine.definition import Lab
from labs.engine.measures import Table, listed
from labs.engine.puzzles import Brief, Case, Impossible, Move, Puzzle, Stage, Verdict, pick, shuffle
from labs.engine.rng import Rng

TIMES = ("never", "once", "twice")
BANKS = {
    "none": "The bank carries out every charge that it receives.",
    "id": "The bank uses the order's number as an idempotency key.",
    "content": "The bank uses the customer and the amount as an idempotency key.",
}
TWINS = ((0, 0, 1), (0, 1, 0), (0, 1, 1), (0, 0, 0))  # the customer of each order
EUROS = 20
FORGET = "Bank expires its keys"


class DoubleCharge(Puzzle):
    name = "double-charge"
    title = "Charge an order twice"
    names = ("pay1", "pay2")

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        bank = pick(rng, ("none", "id", "content", "content", "content"))
        return {
            "bank": bank,
            "customers": pick(rng, TWINS) if bank == "content" else TWINS[1],
            "charges": shuffle(rng, (2, 0, pick(rng, (0, 1, 1)))),
        }

    def set_up(self) -> None:
        bank = {"idempotent": self.case["bank"] != "none", "by_id": self.case["bank"] == "id"}
        self.stage = Stage(self.lab, transport=QUEUE, services=1, **bank)
        self.early, self.late = shuffle(self.rng, self.names)
        self.stage.configure(self.early, ack_after_work=False)
        self.charges = [0] * len(self.case["charges"])
        self.working: dict[str, int] = {}  # the order that a consumer has half handled
        for id, customer in enumerate(self.case["customers"], 1):
            event = m.Event(id, customer, id, euros=EUROS)
            self.stage.inject(SHOP, BROKER, m.Publish(trace=0, id=id, after=id - 1, event=event))

    def pose(self) -> Brief:
        orders = enumerate(zip(self.case["customers"], self.case["charges"], strict=True), 1)
        rows = tuple((str(id), f"{m.name_of(who)}, €{EUROS}", TIMES[n]) for id, (who, n) in orders)
        return Brief(
            "Leave the queue empty and both consumers idle, with each order charged as shown.",
            (
                f"{self.late} charges an order and then acknowledges it. {self.early} acknowledges "
                "first and then charges.",
                "With its first step, a consumer takes the oldest order that is waiting. After a "
                "crash it restarts idle, and the broker notices at once.",
                BANKS[self.case["bank"]],
            ),
            [Table(title="The queue", columns=("Order", "Content", "Charged"), rows=rows)],
        )

    def list_moves(self) -> Iterator[Move]:
        for id in self.names:
            yield Move(id, "charges", partial(self.charge, id), "Bank")
            yield Move(id, "acknowledges", partial(self.acknowledge, id), "Broker")
            yield Move(id, "crashes", partial(self.crash, id))
        if self.case["bank"] != "none":
            yield Move("Bank", "expires its keys", self.expire_keys)

    def advance(self, id: str, is_first_step: bool) -> int:
        """Returns the order that the step is about."""
        if is_first_step == (id in self.working):
            step = "charge" if (id == self.late) != is_first_step else "acknowledge"
            raise Impossible(f"The next step of {id} is to {step}.")
        if not is_first_step:
            return self.working.pop(id)
        self.stage.inject(id, BROKER, m.Heartbeat())
        self.stage.inject(id, BROKER, m.Leave())  # so that it gets only this order
        if (delivery := self.stage.relay(BROKER, id, m.Deliver)) is None:
            raise Impossible("No order is waiting in the queue.")
        self.working[id] = delivery.event.id
        return self.working[id]

    def charge(self, id: str) -> str:
        order, before = self.advance(id, id == self.late), self.stage[BANK].disk.charges
        self.stage.expire(id, "work")
        self.stage.settle(id, BANK)
        if self.stage[BANK].disk.charges == before:
            return f"The bank has seen the key of order {order}, so it charges nothing."
        self.charges[order - 1] += 1
        return f"The bank charges order {order}{' again' * (self.charges[order - 1] > 1)}."

    def acknowledge(self, id: str) -> str:
        order = self.advance(id, id == self.early)
        self.stage.relay(id, BROKER, m.EarlyAck if id == self.early else m.Ack)
        self.stage.relay(BROKER, id, m.Confirm)
        return f"The broker removes order {order} from the queue."

    def crash(self, id: str) -> str:
        self.stage.reboot(id)
        if (order := self.working.pop(id, None)) is None:
            return f"{id} was idle, so nothing changes."
        if delivery := self.stage[BROKER].memory.groups[PAYMENT].deliveries.get(order):
            delivery.release(self.stage.now_us)
            return f"Order {order} was not acknowledged, so the broker will deliver it again."
        return f"Order {order} was already acknowledged, so it never comes back."

    def expire_keys(self) -> str:
        self.stage.now_us += self.stage[BANK].settings.remember_s * 1_000_000
        return "The bank no longer recognises any earlier charge."

    def judge(self) -> Verdict:
        if self.working:
            return Verdict(False, f"{min(self.working)} has not finished its order.")
        if waiting := self.stage[BROKER].backlog(PAYMENT):
            return Verdict(False, f"Order {waiting[0].id} is still in the queue.")
        counts = listed([f"{count} for order {id}" for id, count in enumerate(self.charges, 1)])
        return Verdict(self.charges == self.case["charges"], f"The number of charges is {counts}.")

    def show(self) -> dict[str, str]:
        return {
            "Broker": f"{len(self.stage[BROKER].backlog(PAYMENT))} queued",
            **{
                id: f"order {self.working[id]}" if id in self.working else "idle"
                for id in self.names
            },
            "Bank": f"{sum(self.charges)} charged",
        }

    def propose(self) -> list[list[str]]:
        handle = [f"{self.late} charges", f"{self.late} acknowledges"]
        forget = [FORGET] * (FORGET in self.moves)
        repeat = [f"{self.late} charges", f"{self.late} crashes", *forget, *handle]
        drop = [f"{self.early} acknowledges", f"{self.early} crashes"]
        ways = ([handle, drop], [handle, forget + handle], [repeat, forget + repeat])
        plans = product(*(ways[count] for count in self.case["charges"]))
        return sorted(([step for part in plan for step in part] for plan in plans), key=len)


PUZZLES = (DoubleCharge,)

"""Orders are charged twice or never, depending on when consumers acknowledge and crash."""

from collections.abc import Iterator
from functools import partial
from typing import NamedTuple

from labs.catalog.pipeline import messages as m
from labs.catalog.pipeline.config import BANK, BROKER, PAYMENT, QUEUE, SHOP
from labs.engine.definition import Lab
from labs.engine.measures import Table
from labs.engine.puzzles import (
    Brief,
    Case,
    Explanation,
    Impossible,
    Move,
    Puzzle,
    Stage,
    Verdict,
    pick,
    shuffle,
)
from labs.engine.puzzles.scene import WIDTH, Rect, Scene
from labs.engine.rng import Rng

ORDERS = 3
BANKS = {
    "none": "The bank carries out every charge that it receives.",
    "id": "The bank uses the order's number as an idempotency key.",
    "content": "The bank uses the customer and the amount as an idempotency key.",
}
KEYED_BY = {"none": "without keys", "id": "keyed by number", "content": "keyed by content"}
TWINS = ((0, 0, 1), (0, 1, 0), (0, 1, 1), (0, 0, 0))  # the customer of each order
EUROS = 20
FORGET = "Bank expires its keys"


class Progress(NamedTuple):
    """A state in the search for the shortest answer. The nodes check what the search finds."""

    waiting: tuple[int, ...] = tuple(range(1, ORDERS + 1))
    early: int = 0  # the order that each consumer has, or 0
    late: int = 0
    keys: frozenset[str] = frozenset()
    statement: tuple[int, ...] = ()


class DoubleCharge(Puzzle):
    """The statement is never in the queue's order, so a recipe for one order at a time fails."""

    name = "double-charge"
    title = "Charge an order twice"
    names = ("pay1", "pay2")

    @classmethod
    def draw(cls, lab: Lab, rng: Rng) -> Case:
        bank = pick(rng, ("none", "id", "content", "content", "content"))
        statement: list[int] = []
        while statement == sorted(statement) or len(set(statement)) == len(statement):
            statement = [rng.between(1, ORDERS) for _ in range(pick(rng, (3, 4, 4)))]
        return {
            "bank": bank,
            "customers": pick(rng, TWINS) if bank == "content" else TWINS[1],
            "statement": statement,
        }

    def set_up(self) -> None:
        bank = {"idempotent": self.case["bank"] != "none", "by_id": self.case["bank"] == "id"}
        self.stage = Stage(self.lab, transport=QUEUE, services=1, **bank)
        self.early, self.late = shuffle(self.rng, self.names)
        self.stage.configure(self.early, ack_after_work=False)
        self.statement: list[int] = []  # the order of each charge
        self.charge_steps: list[int] = []
        self.expired = 0  # how many charges the bank has forgotten
        self.incidents: list[str] = []
        self.working: dict[str, int] = {}  # the order that a consumer has half handled
        for id, customer in enumerate(self.case["customers"], 1):
            event = m.Event(id, customer, id, euros=EUROS)
            self.stage.inject(SHOP, BROKER, m.Publish(trace=0, id=id, after=id - 1, event=event))

    def pose(self) -> Brief:
        rows = tuple((str(order), self.describe_content(order)) for order in range(1, ORDERS + 1))
        return Brief(
            f"Make the bank charge {describe_statement(self.case['statement'])}. End with the "
            "queue empty and both consumers idle.",
            (
                f"{self.late} charges an order and then acknowledges it. {self.early} acknowledges "
                "first and then charges. They can work at the same time.",
                "With its first step, a consumer takes the oldest order that is waiting. After a "
                "crash it restarts idle, and the broker notices at once.",
                BANKS[self.case["bank"]],
            ),
            [Table(title="The queue", columns=("Order", "Content"), rows=rows)],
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
            self.note_incident(
                f"the bank knew the key “{self.describe_key(order)}” and skipped the charge"
            )
            return f"The bank has seen the key of order {order}, so it charges nothing."
        self.statement.append(order)
        self.charge_steps.append(self.step_number)
        return f"The bank charges order {order}{' again' * (self.statement.count(order) > 1)}."

    def note_incident(self, text: str) -> None:
        self.incidents.append(f"In step {self.step_number}, {text}.")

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
            self.note_incident(f"{id} crashed before its ack, so order {order} came back")
            return f"Order {order} was not acknowledged, so the broker will deliver it again."
        self.note_incident(f"{id} crashed after its ack, so order {order} was lost")
        return f"Order {order} was already acknowledged, so it never comes back."

    def expire_keys(self) -> str:
        self.stage.now_us += self.stage[BANK].settings.remember_s * 1_000_000
        self.expired = len(self.statement)
        self.note_incident("the bank forgot its keys")
        return "The bank no longer recognises any earlier charge."

    def judge(self) -> Verdict:
        if self.working:
            return Verdict(False, f"{min(self.working)} has not finished its order.")
        if waiting := self.stage[BROKER].backlog(PAYMENT):
            return Verdict(False, f"Order {waiting[0].id} is still in the queue.")
        text = f"The bank charged {describe_statement(self.statement)}."
        return Verdict(self.statement == self.case["statement"], text)

    def explain_answer(self) -> Explanation:
        outcome, step = self.explain_statement(), self.find_fatal_step()
        if not step or step == outcome.step:
            return outcome._replace(step=step)
        text = f"After step {step}, no moves could reach the goal any more. {outcome.text}"
        return Explanation(text.strip(), step, ["Statement"])

    def find_fatal_step(self) -> int:
        """The step that put the goal out of reach, or 0."""
        state = Progress()
        for step, move in enumerate(self.moves_made, 1):
            state = dict(self.predict_moves(state)).get(move.text, state)
            if next(self.plan_from(state), None) is None:
                return step
        return 0

    def explain_statement(self) -> Explanation:
        goal, incidents = self.case["statement"], " ".join(self.incidents)
        for line, (order, step) in enumerate(zip(self.statement, self.charge_steps, strict=True)):
            if goal[line : line + 1] != [order]:
                wanted = f"order {goal[line]}" if line < len(goal) else "no further charge"
                text = f"Step {step} charged order {order}, where the goal has {wanted}."
                return Explanation(f"{text} {incidents}", step, ["Statement"])
        if missing := goal[len(self.statement) :]:
            text = f"The next charge, for order {missing[0]}, is missing. {incidents}"
            return Explanation(text, 0, ["Statement"])
        return Explanation(incidents, 0, list(self.working))

    def draw_scene(self) -> Scene:
        scene = Scene(296)
        queued = [event.id for event in self.stage[BROKER].backlog(PAYMENT)]
        for order, at in enumerate(Rect(0, 0, WIDTH, 52).split(ORDERS), 1):
            state, tone = ("waiting", "1") if order in queued else ("acknowledged", "idle")
            if order in queued and order in self.working.values():
                state, tone = "unacknowledged", "busy"
            name = f"Order {order}"
            scene.add_box(at, name, self.describe_content(order), state, name=name, tone=tone)
        for id, card in zip(self.names, Rect(0, 76, WIDTH, 82).split(2, 8), strict=True):
            self.draw_consumer(scene, id, card)
        self.draw_bank(scene)
        for move in self.moves_made[-1:]:
            if move.target == "Bank":
                scene.connect(move.actor, "Bank")
        return scene

    def draw_consumer(self, scene: Scene, id: str, card: Rect) -> None:
        steps = [("charges", "Charge"), ("acknowledges", "Ack")]
        steps = [*(steps if id == self.late else steps[::-1]), ("crashes", "Crash")]
        order = self.working.get(id)
        note, tone = (f"has order {order}", "busy") if order else ("idle", "")
        scene.add_box(card, f"{id} {steps[0][0]} first", note, name=id, tone=tone, align="top")
        for (action, label), at in zip(steps, card.take_footer().split(3), strict=True):
            scene.add_button(at, label, move=f"{id} {action}")
        if order:
            start = scene.places[f"Order {order}"].centre[0], 52
            scene.add_line(start, (card.centre[0], card.y), kind="arrow")

    def draw_bank(self, scene: Scene) -> None:
        keys = "; ".join(self.describe_key(order) for order in self.statement[self.expired :])
        note = (
            f"Keys: {keys or 'none yet'}" if FORGET in self.moves else "It charges every request."
        )
        title = f"Bank, {KEYED_BY[self.case['bank']]}"
        scene.add_box(Rect(0, 180, WIDTH, 44), title, note, name="Bank", align="left")
        if FORGET in self.moves:
            scene.add_button(Rect(268, 184, 88, 36), "Expire keys", move=FORGET)
        goal = self.case["statement"]
        scene.add_box(Rect(0, 228, WIDTH, 68), name="Statement")
        for y, label, orders in ((233, "Goal", goal), (264, "Charged", self.statement)):
            scene.add_label(Rect(0, y, 62, 27), label, align="left")
            cells = Rect(64, y, 292, 27).split(max(5, len(self.statement)), 2)
            for line, order in enumerate(orders):
                tone = "good" if goal[line : line + 1] == [order] else "bad"
                scene.add_box(
                    cells[line], f"order {order}", tone="idle" if orders is goal else tone
                )

    def describe_content(self, order: int) -> str:
        return f"{m.name_of(self.case['customers'][order - 1])}, €{EUROS}"

    def describe_key(self, order: int) -> str:
        return self.describe_content(order) if self.case["bank"] == "content" else f"order {order}"

    def show(self) -> dict[str, str]:
        return {
            "Broker": f"{len(self.stage[BROKER].backlog(PAYMENT))} queued",
            **{
                id: f"order {self.working[id]}" if id in self.working else "idle"
                for id in self.names
            },
            "Bank": f"{len(self.statement)} charged",
        }

    def propose(self) -> Iterator[list[str]]:
        return self.plan_from(Progress())

    def plan_from(self, start: Progress) -> Iterator[list[str]]:
        """Searches breadth first."""
        goal, states = tuple(self.case["statement"]), [start]
        plans: dict[Progress, list[str]] = {start: []}
        for state in states:
            if state.statement == goal and not (state.waiting or state.early or state.late):
                yield plans[state]
            for text, after in self.predict_moves(state):
                if after not in plans and after.statement == goal[: len(after.statement)]:
                    plans[after] = [*plans[state], text]
                    states.append(after)

    def predict_moves(self, state: Progress) -> Iterator[tuple[str, Progress]]:
        waiting, early, late = state.waiting, state.early, state.late
        if late:
            requeued = tuple(sorted((late, *waiting)))
            yield f"{self.late} acknowledges", state._replace(late=0)
            yield f"{self.late} crashes", state._replace(late=0, waiting=requeued)
        elif waiting:
            taken = state._replace(late=waiting[0], waiting=waiting[1:])
            yield f"{self.late} charges", self.predict_charge(taken, waiting[0])
        if early:
            yield f"{self.early} charges", self.predict_charge(state._replace(early=0), early)
            yield f"{self.early} crashes", state._replace(early=0)
        elif waiting:
            yield (
                f"{self.early} acknowledges",
                state._replace(early=waiting[0], waiting=waiting[1:]),
            )
        if state.keys:
            yield FORGET, state._replace(keys=frozenset())

    def predict_charge(self, state: Progress, order: int) -> Progress:
        keys = {self.describe_key(order)} if FORGET in self.moves else set()
        if state.keys & keys:
            return state
        return state._replace(keys=state.keys | keys, statement=(*state.statement, order))


def describe_statement(orders: list[int]) -> str:
    return ", then ".join(f"order {order}" for order in orders) or "nothing"


PUZZLES = (DoubleCharge,)

"""Things to find and to bring about."""

from typing import Any, ClassVar

from labs.catalog.clocks.clock_invariants import server_of
from labs.catalog.clocks.stamps import SERVERS, covers
from labs.catalog.clocks.versions import LAST_WRITE_WINS, MERGE, TITLE
from labs.engine.actions import at
from labs.engine.events import CheckEvent, Event, NoteEvent, StateEvent
from labs.engine.figures import form
from labs.engine.goals import Challenge, Goal, NoteGoal
from labs.engine.simulation import Simulation


class HandedIn(NoteGoal):
    """Judges the events that a student names."""

    start = "No events were compared yet."
    count: ClassVar[int]

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "compared" and len(note.fields["servers"]) == self.count:
            percent, remark = self.judge(note.fields)
            self.evidence = []
            self.reach(percent, f"{note.fields['answer']}. {remark}", note.seq)

    def judge(self, found: dict[str, Any]) -> tuple[int, str]:
        raise NotImplementedError


class ConcurrentPair(HandedIn):
    count = 2

    def judge(self, found: dict[str, Any]) -> tuple[int, str]:
        low, high = sorted(found["lamport_times"])
        if not found["concurrent"]:
            return 0, "Look for two events with no chain of arrows between them."
        if low == high:
            return 50, f"But both have the Lamport timestamp {low}."
        return 100, f"Still, their Lamport timestamps are {low} and {high}."


class CausalChain(HandedIn):
    count = 3

    def judge(self, found: dict[str, Any]) -> tuple[int, str]:
        if not found["in_order"]:
            return 0, "Each event must have happened before the next."
        if len(set(found["servers"])) < self.count:
            return 33, "Now take one event of each server."
        if found["wall_times"][0] <= found["wall_times"][-1]:
            return 66, "But the wall clocks agree that the first came before the third."
        return 100, "The wall clocks say that the third came before the first."


class PurchaseFirst(NoteGoal):
    start = "No server has refused a purchase that another one took."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "refused" or note.fields["source"] == note.node:
            return
        server = server_of(simulation.processes[note.node])
        if not covers(server.disk.booked, server.memory.just_booked[-1].needs):
            self.reach(100, f"{note.node} got the purchase first and refused it.", note.seq)


class LaterWriteLost(Goal):
    watches = (CheckEvent,)
    start = "No write has lost against an earlier one."
    checker = "later-write-wins"
    conflicts = LAST_WRITE_WINS

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, CheckEvent)
        if event.checker == self.checker and simulation.parameters["conflicts"] == self.conflicts:
            self.reach(100, event.text, *event.evidence)


class ItemReturns(LaterWriteLost):
    start = "No removed item has come back."
    checker = "removed-stays-removed"
    conflicts = MERGE


class SiblingsResolved(Goal):
    watches = (StateEvent,)
    start = "No server holds three titles."

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, StateEvent)
        if "versions" not in event.changed or simulation.parameters["write_every_ms"]:
            return
        held = {server_of(process).held(TITLE) for process in simulation.processes.values()}
        sizes = [len(titles) for titles in held]
        if not self.percent and len(SERVERS) in sizes:
            self.reach(50, f"{event.node} holds three titles. Now replace them.", event.seq)
        elif self.percent and sizes == [1]:
            self.reach(100, "One title has replaced all three on every server.", event.seq)


THREE_TITLES = (
    at(2, "partition", nodes=["A"]),
    at(3, "write", node="A", title="Nap"),
    at(4, "write_both"),
)

CHALLENGES = (
    Challenge(
        name="concurrent-pair",
        title="A lower timestamp, but no cause",
        goal=ConcurrentPair,
        scenario="chain",
        brief="Find two concurrent events with different Lamport timestamps. Choose both in the "
        "space-time diagram, and submit them.",
        hints=(
            "No chain of lines and arrows leads from an event to a concurrent one.",
            "What had C heard when it wrote its title? What had B heard?",
        ),
        solution=(at(4, "compare", first="C1", second="B2"),),
        near_miss=(
            at(4, "compare", first="A1", second="C1"),
            at(5, "compare", first="A1", second="B2"),
        ),
        figure="happened-before",
        panels=("Space-time",),
    ),
    Challenge(
        name="causal-chain",
        title="Order events by hand",
        goal=CausalChain,
        scenario="chain",
        brief="Use “Order three events”. Name one event of each server, so that each happened "
        "before the next, although the wall clocks say that the third came before the first.",
        hints=(
            "A's clock is 5 s ahead, so begin with an event of A.",
            "Follow an arrow from A to B, and then a later arrow from B to C.",
        ),
        solution=(at(4, "order", first="A1", second="B2", third="C2"),),
        near_miss=(at(4, "order", first="A1", second="C1", third="B2"),),
        figure="happened-before",
        panels=("Space-time",),
    ),
    Challenge(
        name="purchase-first",
        title="Two observers, two orders",
        goal=PurchaseFirst,
        scenario="quiet",
        parameters={"causal_delivery": False},
        brief="Ana deposits money and then spends some of it. Make one server see the purchase "
        "before the deposit, and refuse it.",
        hints=(
            "A transaction only travels straight from its own server to the others.",
            "Cut the link between A and C. Deposit at A, and spend at B.",
        ),
        solution=(at(2, "cut", a="A", b="C"), at(3, "deposit", node="A"), at(5, "spend", node="B")),
        near_miss=(
            at(2, "cut", a="A", b="C"),
            at(3, "deposit", node="A"),
            at(5, "spend", node="C"),
        ),
        controls=(
            "cut",
            form("Deposit 100", "deposit", euros=100),
            form("Spend 80", "spend", euros=80),
        ),
        panels=("Data",),
    ),
    Challenge(
        name="lose-later-write",
        title="The last write loses",
        goal=LaterWriteLost,
        scenario="quiet",
        parameters={"conflicts": LAST_WRITE_WINS},
        brief="The highest wall-clock timestamp wins, and all clocks are right. Make a server drop "
        "a new title in favour of the title that it should replace.",
        hints=(
            "“Set clock” moves a server's clock by up to 10,000 ms. You can use it several times.",
            "Set A's clock ahead and write at A. When the title has reached B, write there.",
        ),
        solution=(
            at(2, "clock_skew", node="A", ms=10_000),
            at(3, "write", node="A", title="Nap"),
            at(7, "write", node="B", title="Tiger"),
        ),
        near_miss=(at(2, "clock_skew", node="B", ms=10_000), at(3, "write_both")),
        controls=("clock_skew", "write"),
        panels=("Versions",),
    ),
    Challenge(
        name="three-siblings",
        title="Three titles, then one",
        goal=SiblingsResolved,
        scenario="quiet",
        brief="Make one server hold three concurrent titles. Then bring all servers back to the "
        "same single title.",
        hints=(
            "Each server must write before it hears of the others. Cut links, or pause the run.",
            "A write replaces only the versions that its server holds. Wait until it has all.",
        ),
        solution=(*THREE_TITLES, at(5, "heal"), at(12, "write", node="A", title="Paws")),
        near_miss=(*THREE_TITLES, at(5, "write", node="A", title="Paws"), at(6, "heal")),
        panels=("Versions",),
    ),
    Challenge(
        name="item-returns",
        title="The tuna comes back",
        goal=ItemReturns,
        scenario="cart",
        brief="Remove an item from the cart, and make the application's merge bring it back. "
        "Nobody may add it again.",
        hints=(
            "The application merges only concurrent carts, and it keeps everything from both.",
            "Cut C off. Remove tuna at B, add milk at C, and repair the links.",
        ),
        solution=(
            at(2, "partition", nodes=["C"]),
            at(3, "remove", node="B", item="tuna"),
            at(4, "add", node="C", item="milk"),
            at(5, "heal"),
        ),
        near_miss=(
            at(2, "partition", nodes=["C"]),
            at(3, "remove", node="B", item="tuna"),
            at(4, "add", node="C", item="tuna"),
            at(5, "heal"),
        ),
        panels=("Data",),
    ),
)

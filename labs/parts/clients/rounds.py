"""Rounds replay the same customers on a graph, so that a reader can compare choices by score.

A round begins with empty servers. Arrivals and work are fixed, so no score depends on the seed.
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Any, ClassVar, NamedTuple

from labs.engine.appearance import style_notes
from labs.engine.definition import Action, Arg, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context
from labs.engine.process import DOWN, Process
from labs.engine.simulation import Simulation
from labs.parts.access import act, change_disk, get_node
from labs.parts.calls.rpc_client import FOREVER_US
from labs.parts.clients.users import Users
from labs.parts.graph import PEOPLE, Graph, build_setup
from labs.parts.messages import OK, Request
from labs.parts.panels import METRICS_US

PENDING, LOST = 0, -1  # in place of a latency
NEARBY = LinkSpec(latency_us=10)
LEAD_US = 1_234  # before the first visit, so that none coincides with a server's periodic timers
ROUND_NOTES = style_notes(
    ("round_ended", "round", "The round is over"),
    ("goal_met", "goal", "The round stayed within all its limits"),
)
ROUND_LABELS = {
    "began_us": "start of the round",
    "before": "earlier scores",
    "latencies_ms": "latency of each customer",
}


class Visit(NamedTuple):
    at_ms: int
    call: int = 0  # the index of the arrow that it follows
    kind: str = "page"


class RoundUsers(Users):
    """Timer besides those of its base: `visit`."""

    visits: ClassVar[tuple[Visit, ...]]
    period_ms: ClassVar[int] = 0  # after which the visits repeat, without being scored
    defaults: ClassVar[dict[str, Any]]  # the reader's choices at first
    limits: ClassVar[dict[str, int]]  # the goal: no score may be above its limit

    class Disk(Users.Disk):
        round: int = 0
        choices: dict[str, Any] = {}
        before: dict[str, int] = {}  # the scores of the last finished round

    class Memory(Users.Memory):
        began_us: int = 0
        is_over: bool = False
        sent: int = 0
        scored: dict[int, int] = {}  # operation -> index of its visit
        latencies_ms: list[int] = []  # of the visits so far

    disk: Disk
    memory: Memory

    @property
    def choices(self) -> dict[str, Any]:
        return self.defaults | self.disk.choices

    def come(self, ctx: Context) -> None:
        """Leave out the random arrivals."""

    def begin_round(self, ctx: Context) -> None:
        last = self.memory
        for operation in last.asked:
            ctx.complete(operation, "info")
        self.disk.round += 1
        self.memory = self.Memory(arrived=last.arrived, done=last.done, began_us=ctx.monotonic_us)
        self.on_start(ctx)
        self.schedule_visit(ctx)

    def find_arrival_us(self, index: int) -> int:
        lap, place = divmod(index, len(self.visits))
        at_ms = lap * self.period_ms + self.visits[place].at_ms
        return self.memory.began_us + LEAD_US + 1000 * at_ms

    def schedule_visit(self, ctx: Context) -> None:
        if self.period_ms or self.memory.sent < len(self.visits):
            ctx.set_timer("visit", self.find_arrival_us(self.memory.sent) - ctx.monotonic_us)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "visit":
            self.send_visit(ctx)
            self.schedule_visit(ctx)
        else:
            super().on_timer(timer, ctx)

    def send_visit(self, ctx: Context) -> None:
        memory = self.memory
        visit, key = self.visits[memory.sent % len(self.visits)], str(memory.sent + 1)
        operation = ctx.invoke(visit.kind, key, None)
        if memory.sent < len(self.visits):
            memory.scored[operation] = memory.sent
            memory.latencies_ms.append(PENDING)
        memory.asked[operation] = ""
        memory.arrived += 1
        memory.sent += 1
        request = Request(operation, 0, 0, visit.kind, key, work_permille=1000)
        self.ask(operation, visit.call, request, FOREVER_US, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        super().answered(job, call, status, why, ctx)
        memory = self.memory
        if (index := memory.scored.pop(job, None)) is None:
            return
        latency_ms = (ctx.monotonic_us - self.find_arrival_us(index)) // 1000
        memory.latencies_ms[index] = latency_ms if status == OK else LOST
        if memory.sent >= len(self.visits) and not memory.scored:
            self.end_round(ctx)

    def end_round(self, ctx: Context) -> None:
        self.memory.is_over = True
        announce_scores(self.count_scores(), self.limits, ctx)

    def count_scores(self) -> dict[str, int]:
        raise NotImplementedError

    def spell_outcomes(self) -> str:
        """Return a letter for each visit so far: served, lost or pending."""
        return "".join({PENDING: "p", LOST: "l"}.get(ms, "s") for ms in self.memory.latencies_ms)

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "round": self.disk.round,
            "choices": self.choices,
            "began_us": self.memory.began_us,
            "is_over": self.memory.is_over,
            "outcomes": self.spell_outcomes(),
            "scores": self.count_scores(),
            "before": self.disk.before,
        }


def announce_scores(scores: dict[str, int], limits: dict[str, int], ctx: Context) -> None:
    """Note the end of a round, and whether it met its goal."""
    ctx.note("round_ended", **scores)
    if all(scores[name] <= limit for name, limit in limits.items()):
        ctx.note("goal_met")


def build_round_setup(graph: Graph) -> Setup:
    return build_setup(
        graph, local=NEARBY, between_zones=NEARBY, metrics_us=METRICS_US, sample_every=1
    )


def choose(simulation: Simulation, **choices: Any) -> dict[str, Any]:
    """Change some of the reader's choices, and return them all."""
    users = get_node(simulation, PEOPLE, RoundUsers)
    change_disk(simulation, PEOPLE, choices=users.disk.choices | choices)
    return users.choices


def begin_round(simulation: Simulation, **choices: Any) -> dict[str, Any]:
    """Start and empty all servers, and send the customers again. Return the reader's choices."""
    users = get_node(simulation, PEOPLE, RoundUsers)
    if users.memory.is_over:
        change_disk(simulation, PEOPLE, before=users.count_scores())
    for seq in list(simulation.flights):
        simulation.drop(seq, "by hand")
    for id in simulation.servers:
        process = simulation.processes[id]
        if process.status == DOWN:
            simulation.restart(process)
        else:
            simulation.call(process, _clear_server, process)
    act(simulation, PEOPLE, "begin_round")
    return choose(simulation, **choices)


def _clear_server(process: Process) -> None:
    for timer in list(process.timers):
        process.context.cancel_timer(timer)
    process.node.memory = process.node.Memory()
    process.node.on_start(process.context)


def make_move(topic: str, title: str, move: Callable[..., str], *args: Arg) -> Action:
    """Return the action that calls `move(simulation, **args)` in runs of this topic."""

    def apply(simulation: Simulation, values: dict[str, Any]) -> str:
        if simulation.parameters["topic"] != topic:
            return "Nothing done: this run has another topic"
        return move(simulation, **values)

    return Action(name=move.__name__, title=title, apply=apply, args=args, fault=False, topic=topic)


def make_start(topic: str, title: str, start: Callable[[Simulation], str]) -> Action:
    """Return the move that plays a round and changes no choice."""
    return replace(make_move(topic, title, start), starts_round=True)

"""Customers in two cities use the same records, while the link between them may be cut.

For each record, the follower either asks the leader or answers from its own data.
"""

from collections.abc import Mapping
from typing import Any, ClassVar, NamedTuple

import msgspec

from labs.catalog.tradeoffs.rounds import (
    CUSTOMERS,
    NEARBY,
    NEW_PRICE,
    OLD_PRICE,
    Experiment,
    RoundMessage,
    RoundNode,
    replace_at,
)
from labs.engine.definition import Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Context, Node

LEADER, FOLLOWER = "s1", "s3"
RECORDS = {"price": OLD_PRICE, "lamps": 3, "mugs": 6, "voucher": 1}
OCEAN = LinkSpec(latency_us=450_000)
TIMEOUT_US = 1_000_000
GAP_US = 260_000


class Visit(NamedTuple):
    replica: str
    record: str
    takes: int  # from the record's value; a read takes nothing


VISITS = (
    Visit(LEADER, "price", OLD_PRICE - NEW_PRICE),
    *(Visit(LEADER, record, 1) for record in ("lamps", "lamps", "mugs", "mugs", "voucher")),
    *[Visit(FOLLOWER, "price", 0)] * 3,
    *(
        Visit(FOLLOWER, record, 1)
        for record in ("lamps", "lamps", "mugs", "mugs", "mugs", "voucher")
    ),
)


def list_visits(has_voucher: bool) -> list[Visit]:
    return [visit for visit in VISITS if has_voucher or visit.record != "voucher"]


class Ask(RoundMessage, frozen=True):
    request: int
    record: str
    takes: int
    is_local: bool


class Answer(RoundMessage, frozen=True):
    request: int
    record: str
    outcome: str  # served, gone or error
    value: int = 0


class Taken(RoundMessage, frozen=True):
    record: str
    amount: int


class CityReplica(RoundNode):
    class Memory(msgspec.Struct):
        records: dict[str, int] = msgspec.field(default_factory=RECORDS.copy)
        forwarded: tuple[int, ...] = ()

    memory: Memory

    def on_round_message(self, src: str, body: Ask | Answer | Taken, ctx: Context) -> None:
        match body:
            case Ask() if body.is_local or ctx.me == LEADER:
                ctx.send(src, self.serve(body, ctx))
            case Ask():
                self.memory.forwarded += (body.request,)
                ctx.send(LEADER, body)
                ctx.set_timer(f"timeout {body.request}", TIMEOUT_US)
            case Answer():
                self.relay(body, ctx)
            case Taken():
                self.subtract(body.record, body.amount)

    def serve(self, ask: Ask, ctx: Context) -> Answer:
        if ask.takes > self.memory.records[ask.record]:
            return Answer(ask.round, ask.request, ask.record, "gone")
        if ask.takes:
            self.subtract(ask.record, ask.takes)
            ctx.send(ctx.peers[0], Taken(ask.round, ask.record, ask.takes))
        return Answer(ask.round, ask.request, ask.record, "served", self.memory.records[ask.record])

    def subtract(self, record: str, amount: int) -> None:
        records = self.memory.records
        self.memory.records = records | {record: records[record] - amount}

    def relay(self, answer: Answer, ctx: Context) -> None:
        forwarded = self.memory.forwarded
        if answer.request in forwarded:
            self.memory.forwarded = tuple(other for other in forwarded if other != answer.request)
            ctx.send(CUSTOMERS, answer)

    def on_timer(self, timer: str, ctx: Context) -> None:
        request = int(timer.removeprefix("timeout "))
        record = list_visits(self.setting("voucher"))[request].record
        self.relay(Answer(self.disk.round, request, record, "error"), ctx)


class PartitionExperiment(Experiment):
    limits: ClassVar[dict[str, int]] = {"errors": 3, "twice": 0}

    class Disk(Experiment.Disk):
        local: tuple[str, ...] = ()  # the records for which the follower answers by itself

    class Memory(Experiment.Memory):
        outcomes: tuple[str, ...] = ()  # by visit: waiting, stale, twice, or that of its answer
        # What a single replica would hold after the same answers.
        truth: dict[str, int] = msgspec.field(default_factory=RECORDS.copy)

    memory: Memory

    @property
    def visits(self) -> list[Visit]:
        return list_visits(self.setting("voucher"))

    def set_answer(self, record: str, source: str, ctx: Context) -> None:
        others = tuple(other for other in self.disk.local if other != record)
        self.disk.local = (*others, record) if source == "local" else others

    def on_round(self, ctx: Context) -> None:
        ctx.set_timer("step", GAP_US)

    def take_step(self, ctx: Context) -> None:
        request = len(self.memory.outcomes)
        replica, record, takes = self.visits[request]
        self.memory.outcomes += ("waiting",)
        self.open_request(request, "write" if takes else "read", record, ctx)
        ctx.send(replica, Ask(self.disk.round, request, record, takes, record in self.disk.local))
        if request + 1 < len(self.visits):
            ctx.set_timer("step", GAP_US)

    def on_round_message(self, src: str, body: Answer, ctx: Context) -> None:
        memory = self.memory
        outcome = self.audit(body) if body.outcome == "served" else body.outcome
        memory.outcomes = replace_at(memory.outcomes, body.request, outcome)
        self.close_request(body.request, "info" if outcome == "error" else "ok", ctx)
        if len(memory.outcomes) == len(self.visits) and not memory.pending:
            self.end_round(ctx, counts="error" in memory.outcomes)  # none without a partition

    def audit(self, answer: Answer) -> str:
        _, record, takes = self.visits[answer.request]
        left = self.memory.truth[record] - takes
        self.memory.truth = self.memory.truth | {record: left}
        if left < 0:
            return "twice"
        return "served" if takes or answer.value == left else "stale"

    def count_scores(self) -> dict[str, int]:
        count = self.memory.outcomes.count
        return {"errors": count("error"), "stale": count("stale"), "twice": count("twice")}

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"local": self.disk.local}


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node] = {id: CityReplica(parameters) for id in (LEADER, FOLLOWER)}
    return Setup(
        nodes=nodes | {CUSTOMERS: PartitionExperiment(parameters)},
        link=lambda src, dst: NEARBY if CUSTOMERS in (src, dst) else OCEAN,
    )

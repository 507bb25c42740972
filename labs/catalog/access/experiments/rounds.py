"""The client that sends a round's requests through the shop, and keeps its scores.

The reader's choices are settings, so every node can read them.
"""

from typing import Any, ClassVar, NamedTuple

from msgspec.structs import replace

from labs.catalog.access import messages as m
from labs.catalog.access import signing
from labs.catalog.access.caller import Caller, Sent
from labs.catalog.access.calls import Call
from labs.catalog.access.node import now_s
from labs.catalog.access.shop import ALICE, MALLORY
from labs.engine.node import Context
from labs.engine.simulation import Simulation
from labs.engine.tunable import change
from labs.parts.access import act

CUSTOMERS = "customers"
ADDRESSES = {ALICE: "12 Elm Road", "Bob": "7 Mill Lane", MALLORY: "3 Dock Street"}
TOKEN_S = 60


class Result(NamedTuple):
    id: int  # of the request
    verdict: str = "waiting"
    by: str = ""
    text: str = ""


def attach_login(call: Call, user: str, ctx: Context, key: bytes = signing.SHOP_KEY) -> Call:
    token = signing.issue(user, now_s(ctx) + TOKEN_S, key=key)
    return replace(call, user=user, headers={"session": user, "token": token})


class RoundCaller(Caller):
    role = "customer"
    kind = "client"
    defaults: ClassVar[dict[str, Any]]  # the reader's choices at first
    limits: ClassVar[dict[str, int]]  # the goal: no score may be above its limit

    class Disk(Caller.Disk):
        before: dict[str, int] = {}  # the scores of the last finished round

    class Memory(Caller.Memory):
        results: dict[int, Result] = {}  # by request, in the order of the calls

    def list_calls(self, ctx: Context) -> list[Call]:
        raise NotImplementedError

    def count_scores(self) -> dict[str, int]:
        raise NotImplementedError

    def tries_every_attack(self) -> bool:
        raise NotImplementedError

    @property
    def is_over(self) -> bool:
        return bool(self.memory.results) and not self.disk.waiting

    def count_verdicts(self, verdict: str) -> int:
        return sum(result.verdict == verdict for result in self.memory.results.values())

    def begin_round(self, ctx: Context) -> None:
        if self.is_over:
            self.disk.before = self.count_scores()
        for id in self.disk.waiting:
            if operation := self.take(id).operation:
                ctx.complete(operation, "info")
        self.memory = self.Memory()
        for call in self.list_calls(ctx):
            self.call(call, ctx)
        self.memory.results = {id: Result(id) for id in self.disk.waiting}

    def report(self, sent: Sent, response: m.Response, verdict: str, ctx: Context) -> None:
        super().report(sent, response, verdict, ctx)
        self.memory.results[response.id] = Result(response.id, verdict, response.by, response.text)
        if self.is_over:
            scores = self.count_scores()
            ctx.note("round_ended", **scores)
            is_safe = all(scores[name] <= limit for name, limit in self.limits.items())
            if is_safe and self.tries_every_attack():
                ctx.note("goal_met")

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "choices": {name: self.setting(name) for name in self.defaults},
            "results": tuple(self.memory.results.values()),
            "is_over": self.is_over,
            "is_attacked": self.tries_every_attack(),
            "scores": self.count_scores(),
            "before": self.disk.before,
        }


def begin_round(simulation: Simulation, **choices: int | str) -> None:
    """Abandon the requests that are under way, and send them again with these choices."""
    for seq in list(simulation.flights):
        simulation.drop(seq, "by hand")
    for name, value in choices.items():
        change(simulation, name, value, tell=False)
    act(simulation, CUSTOMERS, "begin_round")

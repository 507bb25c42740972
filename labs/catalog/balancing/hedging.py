"""The nodes that compare a balancer which hedges with one which does not.

Chance decides much of a tail, so both lanes get the same requests, and a request's first attempt is
the same work in both. Only a hedged attempt draws its work anew, because its server is another one.
"""

from collections import Counter
from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.balancing.balancer import Balancer
from labs.parts.clients.crowd import Crowd
from labs.parts.messages import OK, Request
from labs.parts.servers.server import Server

PLAIN, HEDGED = "no-hedging", "hedging"
COMPARED = 500  # the latest requests that both lanes have answered
PUBLISH_EVERY = 10  # requests, which keeps the run's events few
BIN_MS = 20
AXIS_MS = 2_000  # the last bin also holds all slower requests
NOTHING_YET: dict[str, Any] = {
    "compared": 0,
    "plain_bins": (),
    "plain_p99_ms": None,
    "hedged_bins": (),
    "hedged_p99_ms": None,
}


class ServerWithOwnDelay(Server):
    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        if request.attempt > 1:
            request = msgspec.structs.replace(request, work_permille=0)
        super().on_request(src, request, ctx)


class CountingBalancer(Balancer):
    """Also publishes how many requests it has added, for each 100 that arrived."""

    def snapshot(self) -> dict[str, Any]:
        arrived, again = self.memory.before
        return super().snapshot() | {"extra_percent": 100 * again // max(1, arrived)}


class ComparingCrowd(Crowd):
    """Also publishes each lane's distribution of latency. A failure counts as a timeout."""

    class Memory(Crowd.Memory):
        first_answers: dict[int, int] = {}  # when a request began -> its faster lane's latency
        pairs: list[tuple[int, int]] = []  # the latencies of one request in ms, lane by lane
        unpublished: int = 0
        published: dict[str, Any] = {}

    memory: Memory

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        memory = self.memory
        begun_us = memory.begun[job]
        timeout_us = self.calls()[call].policy.timeout_us
        took_ms = (ctx.monotonic_us - begun_us if status == OK else timeout_us) // 1000
        other_ms = memory.first_answers.pop(begun_us, None)
        if other_ms is None:
            memory.first_answers[begun_us] = took_ms
        else:
            self.record((other_ms, took_ms) if call else (took_ms, other_ms))
        super().answered(job, call, status, why, ctx)

    def record(self, pair: tuple[int, int]) -> None:
        memory = self.memory
        memory.pairs.append(pair)
        memory.unpublished += 1
        if memory.unpublished < PUBLISH_EVERY:
            return
        memory.pairs, memory.unpublished = memory.pairs[-COMPARED:], 0
        memory.published = {"compared": len(memory.pairs)}
        for lane, name in enumerate(("plain", "hedged")):
            took_ms = sorted(one[lane] for one in memory.pairs)
            bins = Counter(min(one, AXIS_MS) // BIN_MS for one in took_ms)
            memory.published[f"{name}_bins"] = tuple(bins[i] for i in range(max(bins) + 1))
            memory.published[f"{name}_p99_ms"] = took_ms[(99 * len(took_ms) - 1) // 100]

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | NOTHING_YET | self.memory.published

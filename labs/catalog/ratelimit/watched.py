"""A gateway that publishes its buckets after every request, for runs that show every request."""

from typing import Any, NamedTuple

from labs.engine.node import Context
from labs.parts.messages import Request
from labs.parts.rate_limits.gateway import Gateway, Rules
from labs.parts.rate_limits.keys import derive_limit_key
from labs.parts.rate_limits.limiter import Count

SHOWN = 8  # buckets of each kind of client


class Bucket(NamedTuple):
    client: str
    full_us: int


class WatchedGateway(Gateway):
    class Memory(Gateway.Memory):
        shown: dict[str, list[str]] = {}  # client -> the counts that it used last, as a ring
        turns: dict[str, int] = {}  # client -> how many counts have entered its ring

    memory: Memory

    def change_rules(self, rules: Rules, ctx: Context) -> None:
        self.memory.shown, self.memory.turns = {}, {}
        super().change_rules(rules, ctx)

    def on_request(self, src: str, request: Request, ctx: Context) -> None:
        memory, rules = self.memory, self.rules()
        who = derive_limit_key(request.key, rules.by, rules.guests_share)
        ring = memory.shown.setdefault(src, [])
        if who not in ring:
            turn = memory.turns.get(src, 0)
            ring[turn % SHOWN : turn % SHOWN + 1] = [who]
            memory.turns[src] = turn + 1
        super().on_request(src, request, ctx)

    def full_us(self, who: str) -> int:
        """When this bucket will be full again, from which its tokens at any moment follow."""
        count = self.memory.counts.get(who, Count())
        return count.since_us + count.level // self.rules().limit.requests

    def snapshot(self) -> dict[str, Any]:
        rules = self.rules()
        return super().snapshot() | {
            "by": rules.by,
            "token_us": rules.limit.window_us // rules.limit.requests,
            "buckets": [
                Bucket(client, self.full_us(who))
                for client, ring in self.memory.shown.items()
                for who in ring
            ],
        }

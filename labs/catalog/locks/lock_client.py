"""How a worker takes, keeps and gives back locks.

Rules:
- It asks all lock servers, and needs a grant from more than half of them.
- Each server counts its own tokens. The worker takes the highest, and a majority must store that
  token before it is used. Any later majority shares a server with this one, so it gives a higher
  token. A single lock server needs no such second step.
- Votes can be split. A worker that has too few for too long gives them back and tries again.
- It renews its leases in the background, and believes that it holds them until its job ends.
"""

import msgspec

from labs.catalog.locks import messages as m
from labs.catalog.locks.shop import ShopNode
from labs.engine.node import Context, Message

REPEAT_US = 1_000_000  # a request without an answer is sent again
SPLIT_US = 1_500_000  # from the first vote; the others should have come by then
RENEWALS_PER_LEASE = 3
BACKOFF_US = (300_000, 2_000_000)


class Claim(msgspec.Struct):
    """The lock that a worker waits for."""

    key: str
    asked_us: int
    voted_us: int = 0  # when the first grant came
    grants: dict[str, int] = {}  # lock server -> its token
    token: int = 0  # chosen when there are enough grants
    confirmed: tuple[str, ...] = ()


class LockClient(ShopNode):
    class Disk(ShopNode.Disk):
        serial: int = 0

    class Memory(msgspec.Struct):
        phase: str = "idle"
        needs: tuple[str, ...] = ()  # the locks of this attempt, in the order of taking
        held: dict[str, int] = {}  # key -> token
        claim: Claim | None = None

    disk: Disk
    memory: Memory

    def locked(self, ctx: Context) -> None:
        """The worker has one more lock."""
        raise NotImplementedError

    def acquire(self, key: str, ctx: Context) -> None:
        self.memory.phase, self.memory.claim = "waiting", Claim(key, ctx.monotonic_us)
        self.ask(self.memory.claim, ctx)

    def on_granted(self, src: str, body: m.Granted, ctx: Context) -> None:
        claim = self.memory.claim
        if claim is None or claim.key != body.key or claim.token:
            return
        if not claim.grants:
            claim.voted_us = ctx.monotonic_us
        claim.grants[src] = body.token
        if len(claim.grants) < self.quorum():
            return
        claim.token = max(claim.grants.values())
        if self.quorum() == 1:
            self.hold(claim, ctx)
        else:
            self.ask(claim, ctx)

    def on_confirmed(self, src: str, body: m.Confirmed, ctx: Context) -> None:
        claim = self.memory.claim
        if claim is None or claim.key != body.key or src in claim.confirmed:
            return
        claim.confirmed += (src,)
        if len(claim.confirmed) >= self.quorum():
            self.hold(claim, ctx)

    def still_waiting(self, claim: Claim, ctx: Context) -> None:
        now_us = ctx.monotonic_us
        if claim.grants and now_us - claim.voted_us >= SPLIT_US:
            ctx.note("no_majority", key=claim.key)
            self.back_off(ctx)
        elif self.follows("time_outs") and now_us - claim.asked_us >= self.config.wait_us:
            ctx.note("timed_out", key=claim.key)
            self.back_off(ctx)
        else:
            self.ask(claim, ctx)

    def quorum(self) -> int:
        return self.config.majority if self.follows("majority") else 1

    def ask(self, claim: Claim, ctx: Context) -> None:
        if claim.token:
            self.tell_all(m.Confirm(self.disk.serial, claim.key, claim.token), ctx)
        else:
            self.tell_all(m.Acquire(self.disk.serial, claim.key), ctx)
        ctx.set_timer("repeat", REPEAT_US)

    def hold(self, claim: Claim, ctx: Context) -> None:
        if not self.memory.held:
            ctx.set_timer("renew", self.lease_us // RENEWALS_PER_LEASE)
        self.memory.held[claim.key], self.memory.claim = claim.token, None
        ctx.cancel_timer("repeat")
        ctx.note("acquired", key=claim.key, token=claim.token)
        self.locked(ctx)

    def renew(self, ctx: Context) -> None:
        if self.follows("renewal"):
            self.tell_all(m.Renew(self.disk.serial), ctx)
        ctx.set_timer("renew", self.lease_us // RENEWALS_PER_LEASE)

    def release(self, ctx: Context) -> None:
        memory = self.memory
        if memory.needs:
            self.tell_all(m.Release(self.disk.serial), ctx)
        memory.needs, memory.held, memory.claim = (), {}, None
        ctx.cancel_timer("renew")
        ctx.cancel_timer("repeat")

    def back_off(self, ctx: Context) -> None:
        """The job stays, and begins again after a random delay."""
        self.release(ctx)
        self.memory.phase = "retrying"
        ctx.set_timer("begin", ctx.random(*BACKOFF_US))

    def tell_all(self, body: Message, ctx: Context) -> None:
        for server in self.config.lock_servers:
            ctx.send(server, body)

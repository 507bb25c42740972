"""How a node calls a server: timeouts, retries with a budget, a circuit breaker, a bulkhead, hedged
requests, and the choice among several servers. The settings are in `labs.parts.calls.policy`.

`ask` starts a *call*, which stays in `pending` until `answered` reports its result, exactly once.
A call makes one or more *attempts*, each of which is one request to one server. The first good
reply ends the call. After a bad reply or a timeout, `_failed` schedules a retry if the policy, the
budget and the deadline allow it. A reply to an abandoned attempt is ignored, although the server
has still done the work, which is why retries can keep an overload going.

Thousands of calls may be pending, so they share one timer. Their timeouts, retries and hedges are
in the heap `due`, and the timer is set for the earliest. Entries of finished calls stay there until
that timer expires.

If the policy passes deadlines on, a request carries how long its caller will still wait, and no
attempt starts after that time.

Source: Dean and Barroso, "The Tail at Scale", CACM 2013 (hedged requests).
"""

from heapq import heapify, heappop, heappush

import msgspec

from labs.engine.node import Context, Node
from labs.parts.balancing import algorithms
from labs.parts.balancing.algorithms import Backend
from labs.parts.calls.backoff import compute_pause_us
from labs.parts.calls.breaker import STATES
from labs.parts.calls.policy import CREDIT_MAX, REFUSALS, TOO_LATE
from labs.parts.calls.policy import Call as Call
from labs.parts.calls.policy import Pending as Pending
from labs.parts.calls.policy import Policy as Policy
from labs.parts.calls.policy import Target as Target
from labs.parts.messages import DEGRADED, FAILED, LIMITED, OK, Reply, Request

GIVE_UP, TRY_AGAIN, HEDGE = 0, 1, 2  # what is to be done when a time has come
ANSWERS = (OK, DEGRADED, LIMITED)  # the server has done its work
FOREVER_US = 1 << 50
AMPLIFICATION = "amplification"  # the metric: requests at a server for each one of people


class RpcClient(Node):
    """Base of every node that calls servers. Its subclass passes the timer `due` to `on_due`."""

    class Memory(msgspec.Struct, gc=False):
        """Changed in place: thousands of calls may be under way, and none is shown."""

        targets: list[Target] = []
        pending: dict[int, Pending] = {}
        due: list[tuple[int, int, int, int]] = []  # a heap: when, which call, attempt, what
        last_id: int = 0
        dropped: dict[str, int] = {}  # since the last look, by reason

    memory: Memory

    def calls(self) -> tuple[Call, ...]:
        """Return the calls that this node can make, with their current settings."""
        raise NotImplementedError

    def breaker(self) -> str:
        """Return the state of the breaker furthest from closed, or "" without breakers."""
        return max(
            (
                target.breaker.state
                for call, target in zip(self.calls(), self.memory.targets, strict=False)
                if call.policy.breaker_failures
            ),
            key=STATES.index,
            default="",
        )

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        """Handle the end of a call."""
        raise NotImplementedError

    def drop(self, reason: str) -> None:
        """Count a request or an attempt that this node gives up."""
        dropped = self.memory.dropped
        dropped[reason] = dropped.get(reason, 0) + 1

    def take_dropped(self) -> str:
        """Return the count and main reason of the drops since the last call, or ""."""
        dropped, self.memory.dropped = self.memory.dropped, {}
        reason = max(dropped, key=dropped.__getitem__) if dropped else ""
        return reason and f"{dropped[reason]} {reason}"

    def on_start(self, ctx: Context) -> None:
        self.memory.targets = [
            Target({server: Backend() for server in call.servers}) for call in self.calls()
        ]
        self.memory.last_id = ctx.monotonic_us  # a reply from before a crash finds no call

    def ask(
        self,
        job: int,
        call: int,
        request: Request,
        until_us: int,
        ctx: Context,
    ) -> None:
        """Begin a call for a job, on behalf of `request`."""
        memory = self.memory
        memory.last_id = id = memory.last_id + 1
        memory.pending[id] = pending = Pending(job, call, request, until_us, [])
        self._attempt(id, pending, ctx.monotonic_us, ctx)

    def _attempt(self, id: int, pending: Pending, now_us: int, ctx: Context) -> None:
        memory, request = self.memory, pending.request
        call, target = self.calls()[pending.call], memory.targets[pending.call]
        policy, left_us, sent = call.policy, pending.until_us - now_us, pending.sent
        if policy.budget_percent and not sent:
            target.credit = min(CREDIT_MAX, target.credit + policy.budget_percent)
        if left_us <= 0 or policy.under_way_max or policy.breaker_failures:
            reason = TOO_LATE if left_us <= 0 else target.refusal(policy, now_us)
            if reason:
                if not pending.is_under_way():
                    self.drop(reason)
                    self._over(id, REFUSALS[reason].format(call.servers[0]), ctx)
                return
        server = call.servers[0]
        if len(call.servers) > 1:
            server = self.route(call, target, pending, now_us, ctx)
        sent.append((server, now_us))
        number = len(sent)
        target.under_way += 1
        target.backends[server].under_way += 1
        if left_us > policy.timeout_us:
            left_us = policy.timeout_us
        ctx.send(
            server,
            Request(
                request.trace,
                id,
                number,
                request.kind,
                request.key,
                left_us if policy.passes_deadline else 0,
                request.priority,
                request.work_permille,
            ),
        )
        self._later(now_us, left_us, id, number, GIVE_UP, ctx)
        if policy.hedge_us and number == 1:
            self._later(now_us, policy.hedge_us, id, number, HEDGE, ctx)

    def route(self, call: Call, target: Target, pending: Pending, now_us: int, ctx: Context) -> str:
        """Pick a healthy server that is not working on this call, or else any server."""
        asked = [server for server, _ in pending.sent if server] if pending.sent else ()
        backends, servers = target.backends, call.servers
        target.turn += 1
        chosen = [
            place
            for place, name in enumerate(servers)
            if backends[name].is_well(now_us) and name not in asked
        ] or range(len(servers))
        weights = [call.weights[place] for place in chosen] if call.weights else [1] * len(chosen)
        return algorithms.pick(
            call.rule,
            backends,
            servers if len(chosen) == len(servers) else [servers[place] for place in chosen],
            weights,
            target.turn,
            pending.request.key,
            ctx,
        )

    # What comes back, and what does not

    def on_reply(self, reply: Reply, ctx: Context) -> None:
        memory, status = self.memory, reply.status
        try:
            pending = memory.pending[reply.id]
        except KeyError:
            return  # the call is over
        server, sent_us = pending.sent[reply.attempt - 1]
        if not server:
            return  # it was given up
        now_us = ctx.monotonic_us
        target = memory.targets[pending.call]
        backend = target.backends[server]
        backend.answered(now_us - sent_us)
        if status != OK and status not in ANSWERS:
            self._failed(reply.id, reply.attempt, reply.why, now_us, ctx)
            return
        backend.failures = 0
        if target.breaker.failures and target.breaker.succeeded(sent_us, now_us):
            ctx.note("breaker_closed", to=self.calls()[pending.call].servers[0])
        target.under_way -= 1
        if len(pending.sent) > 1:
            del pending.sent[reply.attempt - 1]
            target.give_up(pending.sent)
        del memory.pending[reply.id]
        self.answered(pending.job, pending.call, status, reply.why, ctx)

    def _failed(self, id: int, attempt: int, why: str, now_us: int, ctx: Context) -> None:
        """Retry a failed attempt, if the policy, the budget and the deadline allow it."""
        memory = self.memory
        pending = memory.pending[id]
        call, target = self.calls()[pending.call], memory.targets[pending.call]
        policy = call.policy
        server, sent_us = pending.sent[attempt - 1]
        pending.sent[attempt - 1] = ("", sent_us)
        target.under_way -= 1
        backend = target.backends[server]
        backend.failures += 1
        is_in = backend.out_until_us <= now_us
        if policy.eject_failures and backend.failures >= policy.eject_failures and is_in:
            backend.failures, backend.out_until_us = 0, now_us + policy.eject_us
            ctx.note("ejected", server=server, why=why)
        if policy.breaker_failures and target.breaker.failed(
            sent_us, now_us, policy.breaker_failures
        ):
            ctx.note("breaker_opened", to=call.servers[0], why=why)
        if pending.is_under_way():
            return  # a hedged request is still under way
        failures = len(pending.sent)
        if failures < policy.attempts_max and target.affords(policy):
            pause = compute_pause_us(
                policy.backoff, policy.pause_us, policy.pause_longest_us, failures, ctx
            )
            if now_us + pause < pending.until_us:
                self._later(now_us, pause, id, failures, TRY_AGAIN, ctx)
                return
        self._over(id, why, ctx)

    def _over(self, id: int, why: str, ctx: Context) -> None:
        """End a call that has failed and has no attempt in flight."""
        pending, status = self.memory.pending.pop(id), FAILED
        policy = self.calls()[pending.call].policy
        has_older = policy.fallback_percent and pending.request.kind not in policy.writes
        if has_older and ctx.random(1, 100) <= policy.fallback_percent:
            status, why = DEGRADED, f"an older answer, since {why}"
        self.answered(pending.job, pending.call, status, why, ctx)

    # Time

    def _later(
        self, now_us: int, delay_us: int, id: int, attempt: int, what: int, ctx: Context
    ) -> None:
        due, entry = self.memory.due, (now_us + delay_us, id, attempt, what)
        heappush(due, entry)
        if due[0] is entry:
            ctx.set_timer("due", delay_us)

    def on_due(self, ctx: Context) -> None:
        """Handle the entries that are due, and discard those whose call has ended."""
        due, pending, now_us = self.memory.due, self.memory.pending, ctx.monotonic_us
        if len(due) > 4 * len(pending):  # mostly calls that have ended
            due[:] = [entry for entry in due if entry[1] in pending]
            heapify(due)
        while due:
            at_us, id, attempt, what = due[0]
            if id not in pending:
                heappop(due)
            elif at_us > now_us:
                ctx.set_timer("due", at_us - now_us)
                return
            else:
                heappop(due)
                self._come_due(id, attempt, what, now_us, ctx)

    def _come_due(self, id: int, attempt: int, what: int, now_us: int, ctx: Context) -> None:
        pending = self.memory.pending[id]
        hedges = what == HEDGE and len(pending.sent) == 1 and pending.is_under_way()
        if what == TRY_AGAIN or hedges:
            self._attempt(id, pending, now_us, ctx)
        elif what == GIVE_UP:
            server, _ = pending.sent[attempt - 1]
            if server:
                self.memory.targets[pending.call].backends[server].under_way -= 1
                self.drop("timed out")
                self._failed(id, attempt, f"no answer from {server} in time", now_us, ctx)

"""Health checks: a node asks its servers at intervals whether they are well.

A server is taken out after some bad checks in a row and put back after some good ones, so that a
single lost message changes nothing. A check can be wrong in both directions:

- A shallow check is answered by the process itself. A server whose every request fails still says
  that it is well.
- A deep check is a request like any other: it waits for a worker. It finds a server that fails, and
  it also condemns one that is only busy. The others then get its load, and are busy next.

Source: Beyer et al., "Site Reliability Engineering", 2016, chapter 20; and the timeouts of deep
checks in Brooker, "Implementing health checks", Amazon Builders' Library.
"""

from typing import Any

import msgspec

from labs.engine.node import Context
from labs.parts.balancing.algorithms import Backend
from labs.parts.calls.rpc_client import RpcClient
from labs.parts.messages import DEGRADED, OK, Probe, ProbeReply, Reply, Request

CHECK = "check"  # the kind of request that a deep check is


class Checks(msgspec.Struct, frozen=True, kw_only=True):
    """`every_us` 0: there are none. An answer later than `timeout_us` is a bad one."""

    every_us: int = 1_000_000
    timeout_us: int = 200_000
    failures: int = 2
    successes: int = 2
    deep: bool = False


class Record(msgspec.Struct):
    """What the checks of one server said. Changed in place."""

    open: int = 0  # number of the check that has no answer yet
    good: int = 0  # in a row
    bad: int = 0

    def judge(self, backend: Backend, checks: Checks, is_good: bool, now_us: int) -> bool:
        """Count a result, and return whether it takes the server out or puts it back."""
        self.open = 0
        self.good, self.bad = (self.good + 1, 0) if is_good else (0, self.bad + 1)
        if backend.healthy and self.bad >= checks.failures:
            backend.healthy = False
            return True
        if not backend.healthy and self.good >= checks.successes:
            backend.healthy, backend.back_us = True, now_us
            return True
        return False


class HealthChecker(RpcClient):
    """Base of a node that checks the servers of its first call. Timers: `check`, and `late`."""

    class Memory(RpcClient.Memory):
        records: dict[str, Record] = {}
        last_check: int = 0

    memory: Memory

    def checks(self) -> Checks:
        """Return the current settings of the checks."""
        raise NotImplementedError

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        self.memory.records = {server: Record() for server in self.calls()[0].servers}
        self.next_check(ctx)

    def next_check(self, ctx: Context) -> None:
        if self.checks().every_us:
            ctx.set_timer("check", self.checks().every_us)

    def restart_checks(self, ctx: Context) -> None:
        """Start checking with new settings, and forget the earlier results."""
        for server, record in self.memory.records.items():
            record.open = record.good = record.bad = 0
            self.memory.targets[0].backends[server].healthy = True
        self.next_check(ctx)

    def on_check(self, ctx: Context) -> None:
        """Send a check to every server."""
        memory, checks = self.memory, self.checks()
        if not checks.every_us:
            return
        for server, record in memory.records.items():
            memory.last_check += 1
            record.open = memory.last_check
            ctx.send(server, self.question(record.open, checks))
        ctx.set_timer("late", min(checks.timeout_us, checks.every_us - 1))
        ctx.set_timer("check", checks.every_us)

    def question(self, number: int, checks: Checks) -> Probe | Request:
        """Build the message of a check. A deep check has a negative id, which marks its reply."""
        if checks.deep:
            return Request(0, -number, 1, CHECK, "", checks.timeout_us)
        return Probe(number)

    def on_checked(self, body: ProbeReply | Reply, ctx: Context) -> None:
        """Record a reply, unless its check has already timed out."""
        if isinstance(body, Reply):
            number, is_good = -body.id, body.status in (OK, DEGRADED)
        else:
            number, is_good = body.number, body.healthy
        for server, record in self.memory.records.items():
            if record.open == number:
                self.judge(server, record, is_good, ctx)

    def on_late(self, ctx: Context) -> None:
        """Fail the check of every server that has not replied."""
        for server, record in self.memory.records.items():
            if record.open:
                self.judge(server, record, False, ctx)

    def judge(self, server: str, record: Record, is_good: bool, ctx: Context) -> None:
        backend = self.memory.targets[0].backends[server]
        if record.judge(backend, self.checks(), is_good, ctx.monotonic_us):
            ctx.note("put_back" if backend.healthy else "taken_out", server=server)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "due":
            self.on_due(ctx)
        elif timer == "check":
            self.on_check(ctx)
        elif timer == "late":
            self.on_late(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, ProbeReply) or (isinstance(body, Reply) and body.id < 0):
            self.on_checked(body, ctx)
        elif isinstance(body, Reply):
            self.on_reply(body, ctx)

"""Customers make one payment at a time, and remember how the last few ended."""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.raft.messages import ClientReply, ClientRequest, Message
from labs.engine.node import Context, Node

RETRY_US = 60_000
THINK_US = 60_000
REMEMBERED = 4
FIRST_EUROS = {"Ana": 40, "Ben": 25, "Dev": 15, "Eve": 10}


class Appended(Message, tag="Appended", frozen=True, gc=False):
    """A leader has the payment in its log, which guarantees nothing yet."""

    serial: int
    term: int


class Inquiry(Message, tag="Inquiry", frozen=True, gc=False):
    """Asks for the outcome of a payment that was appended in `term`."""

    serial: int
    term: int


class Overwritten(Message, tag="Overwritten", frozen=True, gc=False):
    serial: int


class Payment(NamedTuple):
    serial: int
    euros: int
    began_us: int
    ended_us: int = 0
    outcome: str = "waiting"  # or paid, or overwritten
    term: int = 0  # in which it was appended


class Failover(NamedTuple):
    old_leader: str
    new_leader: str
    ended_us: int
    wait_ms: int


class Customer(Node):
    """Does not repeat a payment that a leader has appended, so that the reader sees its fate."""

    kind = "client"

    class Memory(msgspec.Struct):
        payments: tuple[Payment, ...] = ()
        losses: int = 0
        leader: str = ""  # that confirmed the last payment
        failovers: tuple[Failover, ...] = ()

    memory: Memory

    @property
    def is_waiting(self) -> bool:
        return any(payment.outcome == "waiting" for payment in self.memory.payments)

    def pay(self, ctx: Context) -> None:
        earlier = self.memory.payments[1 - REMEMBERED :]
        count = earlier[-1].serial if earlier else 0
        payment = Payment(count + 1, FIRST_EUROS[ctx.me] + count % 6 * 10, ctx.monotonic_us)
        self.memory.payments = (*earlier, payment)
        self.ask_servers(ctx)

    def ask_servers(self, ctx: Context) -> None:
        payment = self.memory.payments[-1]
        request = ClientRequest(f"{ctx.me}={payment.euros}", payment.serial)
        for server in ctx.peers:
            ctx.send(server, Inquiry(payment.serial, payment.term) if payment.term else request)
        ctx.set_timer("retry", RETRY_US)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if not self.is_waiting or body.serial != self.memory.payments[-1].serial:
            return
        term = self.memory.payments[-1].term
        match body:
            case Appended():
                self.update_payment(term=max(term, body.term))
            case ClientReply(ok=True):
                self.finish_payment("paid", src, ctx)
            case Overwritten():
                self.memory.losses += 1
                self.finish_payment("overwritten", src, ctx)

    def update_payment(self, **changes: Any) -> None:
        *earlier, payment = self.memory.payments
        self.memory.payments = (*earlier, payment._replace(**changes))

    def finish_payment(self, outcome: str, server: str, ctx: Context) -> None:
        self.update_payment(outcome=outcome, ended_us=ctx.monotonic_us)
        ctx.cancel_timer("retry")
        ctx.note(outcome, euros=self.memory.payments[-1].euros)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if self.is_waiting:
            self.ask_servers(ctx)
        else:
            self.pay(ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {"payments": memory.payments, "losses": memory.losses, "failovers": memory.failovers}


class FirstCustomer(Customer):
    """Pays once at the start, so that the logs are not empty."""

    def on_start(self, ctx: Context) -> None:
        self.pay(ctx)


class SteadyCustomer(FirstCustomer):
    """Keeps paying, repeats each payment until it is confirmed, and times the failovers."""

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, ClientReply):
            super().on_message(src, body, ctx)

    def finish_payment(self, outcome: str, server: str, ctx: Context) -> None:
        memory, now_us = self.memory, ctx.monotonic_us
        self.update_payment(outcome=outcome, ended_us=now_us)
        if memory.leader not in ("", server):
            wait_ms = (now_us - memory.payments[-1].began_us) // 1000
            failover = Failover(memory.leader, server, now_us, wait_ms)
            memory.failovers = (*memory.failovers, failover)[-REMEMBERED:]
            ctx.note("served_again", wait_ms=wait_ms)
        memory.leader = server
        ctx.cancel_timer("retry")
        ctx.set_timer("think", THINK_US)

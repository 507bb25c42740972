"""An open-loop client that sends at even intervals, so that every gap in a picture is an outage."""

from typing import ClassVar

import msgspec

from labs.engine.node import Context
from labs.engine.tunable import Tunable


class SteadyClient(Tunable):
    """Timers: `send`, and one timeout for each request."""

    kind: ClassVar[str] = "client"
    operation: ClassVar[str] = "request"
    timeout_us: ClassVar[int] = 500_000

    class Memory(msgspec.Struct):
        waiting: tuple[int, ...] = ()
        sent: int = 0

    memory: Memory

    def gap_us(self, ctx: Context) -> int:
        """Return the time until the next request."""
        raise NotImplementedError

    def ask(self, id: int, ctx: Context) -> None:
        raise NotImplementedError

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("send", ctx.random(1, self.gap_us(ctx)))

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer != "send":
            self.finish(int(timer), "info", ctx)
            return
        self.memory.sent += 1
        id = ctx.invoke(self.operation, str(self.memory.sent), None)
        self.memory.waiting += (id,)
        ctx.set_timer(str(id), self.timeout_us)
        ctx.set_timer("send", self.gap_us(ctx))
        self.ask(id, ctx)

    def finish(self, id: int, outcome: str, ctx: Context) -> bool:
        """End a request, and return False if it had already timed out."""
        if id not in self.memory.waiting:
            return False
        self.memory.waiting = tuple(one for one in self.memory.waiting if one != id)
        ctx.cancel_timer(str(id))
        ctx.complete(id, outcome)
        return True

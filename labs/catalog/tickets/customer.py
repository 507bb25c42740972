"""A customer buys a ticket now and then. If a server refuses or does not answer, the customer asks
the next one, but starts the next purchase at the usual server again.
"""

from typing import Any

from labs.catalog.tickets.messages import Buy, Ticket
from labs.engine.node import Context
from labs.engine.workload import ClosedLoopClient, Operation

NOTHING = "no ticket yet"


class Customer(ClosedLoopClient):
    class Memory(ClosedLoopClient.Memory):
        says: str = NOTHING

    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.memory.server = self.config.servers[0]
        self.think(ctx)

    def draw(self, ctx: Context) -> Operation:
        return Operation("buy", "seat", None)

    def begin(self, ctx: Context) -> None:
        self.memory.server = self.config.servers[0]
        if self.memory.says == NOTHING:
            self.memory.says = "wants a ticket"
        super().begin(ctx)

    def request(self, operation: Operation, ctx: Context) -> Buy:
        return Buy(self.memory.serial)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if not isinstance(body, Ticket) or not memory.operation or body.serial != memory.serial:
            return  # an answer to something given up
        if body.seat:
            memory.server = src
            self.finish("ok", body.seat, ctx)
        elif memory.attempts < self.config.attempts_max:
            self.refused(None, ctx)
        else:
            self.finish("fail", None, ctx)

    def finish(self, outcome: str, value: Any, ctx: Context) -> None:
        self.memory.says = f"bought seat {value}" if outcome == "ok" else "got no ticket"
        if outcome != "ok":
            ctx.note("no_ticket")
        super().finish(outcome, value, ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "says": memory.says,
            "server": memory.server,
            "done": memory.done,
        }

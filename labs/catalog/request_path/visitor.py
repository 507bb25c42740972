"""One visitor who loads the same page again and again, so that a figure can follow each step."""

from labs.engine.node import Context
from labs.parts.clients.browsers import RESOLVE, Browsers, list_steps

FIRST_US, PAUSE_US = 20_000, 500_000  # before the first page, and between two pages


class Visitor(Browsers):
    """It is silent if its rate is 0."""

    def come(self, ctx: Context) -> None:
        if self.config.rate_per_s and not self.memory.visits:
            ctx.set_timer("visitor", PAUSE_US if self.memory.arrived else FIRST_US)

    def reconnect(self, ctx: Context) -> None:
        """The site has moved, so look its address up again and reload a page that is under way."""
        memory, disk = self.memory, self.disk
        memory.expires_us = 0
        self.abandon_requests()
        for id, visit in memory.visits.items():
            visit.todo = [RESOLVE, *list_steps(visit.kind, disk.page_bytes, disk.images_bytes)]
            self.next_step(id, visit, ctx)

    def abandon_requests(self) -> None:
        memory = self.memory
        for pending in memory.pending.values():
            memory.targets[pending.call].give_up(pending.sent)
        memory.pending.clear()

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "visitor":
            self.begin("", ctx)
        else:
            super().on_timer(timer, ctx)

    def answered(self, job: int, call: int, status: str, why: str, ctx: Context) -> None:
        super().answered(job, call, status, why, ctx)
        self.come(ctx)

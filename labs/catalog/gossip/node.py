"""A node takes every edit at once and asks nobody. All nodes are alike: there is no leader."""

from typing import Any

from labs.catalog.gossip import display
from labs.catalog.gossip.document import GROCERIES, Edit, edited, refusal
from labs.catalog.gossip.epidemic import Epidemic
from labs.catalog.gossip.membership import SUSPICION, Membership
from labs.catalog.gossip.messages import Ack, Compare, Ping, PingReq, Repair, Rumour
from labs.catalog.gossip.state import pick
from labs.engine.node import Context

THINK_US = (300_000, 2_000_000)  # before a random edit
WORDS = ("our", "old", "grey", "now", "twice")


class GossipNode(Epidemic, Membership):
    def on_start(self, ctx: Context) -> None:
        self.plan_comparisons(ctx)
        if self.settings.probes:
            self.begin_probing(ctx)
        self.plan_edit(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case Ping():
                self.on_ping(src, body, ctx)
            case Ack():
                self.on_ack(src, body, ctx)
            case PingReq():
                self.on_ping_req(src, body, ctx)
            case Rumour():
                self.on_rumour(src, body, ctx)
            case Compare():
                self.on_compare(src, body, ctx)
            case Repair():
                self.on_repair(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        match timer:
            case "probe":
                self.end_probe(ctx)
                self.probe(ctx)
            case "ack":
                self.ask_helpers(ctx)
            case "round":
                self.tell(ctx)
            case "compare":
                self.compare(ctx)
            case "edit":
                edit = self.random_edit(ctx)
                if not refusal(self.disk.document, edit):
                    self.edit(edit, ctx)
                self.plan_edit(ctx)
            case _:
                self.end_suspicion(timer.removeprefix(SUSPICION), ctx)

    def edit(self, edit: Edit, ctx: Context) -> None:
        operation = ctx.invoke(edit.verb, edit.name, edit.number)
        self.store(edited(self.disk.document, edit, ctx.me, self.settings), ctx)
        ctx.complete(operation, "ok")
        self.begin_telling(ctx)

    def plan_edit(self, ctx: Context) -> None:
        wait_us = ctx.random(*THINK_US)
        if ctx.monotonic_us + wait_us <= self.settings.editing_ms * 1000:
            ctx.set_timer("edit", wait_us)

    def random_edit(self, ctx: Context) -> Edit:
        """An edit of the data that the nodes show."""
        document = self.disk.document
        match self.settings.shown:
            case "stock":
                return Edit("set", "jackets", ctx.random(0, 20))
            case "list":
                (item,) = pick(GROCERIES, 1, ctx)
                return Edit("delete" if item in document.shopping_list() else "add", item)
            case "text":
                return Edit("type", pick(WORDS, 1, ctx)[0], ctx.random(0, len(document.text())))
        return Edit("like", "photo")

    def snapshot(self) -> dict[str, Any]:
        return display.snapshot(self)

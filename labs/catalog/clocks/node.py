"""A server with four clocks, two registers and an account.

It sends each change to both others. After some seconds without a change it sends everything again,
which makes up for lost messages.
"""

from typing import Any

from labs.catalog.clocks.account import Account
from labs.catalog.clocks.messages import Update
from labs.catalog.clocks.registers import Registers
from labs.catalog.clocks.stamps import SERVERS, time_text, vector_text
from labs.catalog.clocks.versions import CART, TITLE, Version
from labs.engine.node import Context

# Each server has titles of its own, so concurrent titles differ.
TITLES = (("Queen", "Nap", "Paws"), ("Tiger", "Sofa", "Purr"), ("Boss", "Sun", "Yawn"))


class Server(Registers, Account):
    def on_start(self, ctx: Context) -> None:
        self.resend_later(ctx)
        if every_us := self.config.write_every_ms * 1000:
            ctx.set_timer("write", ctx.random(every_us // 20, every_us * 3 // 4))

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Update):
            self.on_update(src, body, ctx)

    def on_update(self, src: str, update: Update, ctx: Context) -> None:
        now = self.tick(ctx, update.stamps)
        ctx.note("received", cause=update.event, **now.in_words())
        self.receive_versions(update.versions, ctx)
        self.receive_bookings(update, ctx)
        self.receive_confirmation(src, update.confirms, ctx)
        self.save(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "write":
            self.write_any_title(ctx)
        elif timer == "merge":
            self.merge(ctx)
        elif timer == "resend":
            ctx.note("resent", **self.tick(ctx).in_words())
            self.broadcast(ctx)

    def write_any_title(self, ctx: Context) -> None:
        titles = [one for one in TITLES[SERVERS.index(ctx.me)] if one not in self.read(TITLE)]
        self.set_title(titles[ctx.random(0, len(titles) - 1)] if titles else "Cat", ctx)
        every_us = self.config.write_every_ms * 1000
        ctx.set_timer("write", ctx.random(every_us // 2, every_us * 3 // 2))

    def snapshot(self) -> dict[str, Any]:
        titles, carts = self.read(TITLE), self.read(CART)
        title, cart = " or ".join(titles), " or ".join(carts)
        money = f"{self.disk.balance} euros" if any(self.disk.booked) else ""
        role = "waiting" if self.memory.waiting else "serving"
        return {
            "role": "conflict" if len(titles) > 1 or len(carts) > 1 else role,
            "shows": ", ".join(filter(None, (title, cart, money))) or "no data",
            **self.clocks.in_words(),
            "title": title,
            "number": self.number(TITLE),
            "cart": cart,
            "balance": self.disk.balance,
            "refused": self.memory.refused,
            "versions": tuple(map(row_of, self.disk.versions)),
            "answer": self.memory.answer,
        }


def row_of(version: Version) -> tuple[str | int, ...]:
    return (
        f"{version.key}: {version.text}",
        version.number,
        version.stamps.server,
        time_text(version.stamps.wall_ms),
        vector_text(version.vector),
    )

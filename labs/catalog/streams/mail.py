"""The world outside: a mail service sends a receipt for each event that it is told of.

It cannot tell a replay from a new order. It only ignores orders that the network copied or delayed.
"""

from typing import Any

import msgspec

from labs.catalog.streams.messages import Receipts
from labs.engine.node import Context, Node


class Mail(Node):
    class Disk(msgspec.Struct):
        last: Receipts = Receipts(0, ())
        sent: int = 0

    disk: Disk

    def on_message(self, src: str, body: Receipts, ctx: Context) -> None:
        if body.serial > self.disk.last.serial:
            self.disk.last = body
            self.disk.sent += len(body.events)
            ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        return {"role": "mail", "says": f"{self.disk.sent} sent", "receipts": self.disk.sent}

"""The client of the replication lab. It commits numbered orders, one after another."""

import asyncio
from itertools import groupby
from typing import TYPE_CHECKING, Any

from labs.real.errors import CommandError
from labs.real.systems.postgresql.client import SqlError
from labs.real.systems.postgresql.replication import wire

if TYPE_CHECKING:
    from labs.real.systems.postgresql.replication.system import Replication

SHOP = "shop"
FIRST_STATE: dict[str, Any] = {"next": 1, "acknowledged": 0, "recent": [], "sent_us": 0, "ms": 0}
ORDERS_SHOWN = 8
PERIOD_S = 0.5
INSERT = "INSERT INTO orders (id, item) VALUES ($1, 'calendar') RETURNING pg_current_xact_id()"
UNIQUE_VIOLATION = "23505"


class Shop:
    def __init__(self, system: Replication) -> None:
        self.system, self.cluster = system, system.cluster
        self.session = system.session(system.primary, SHOP)
        self.next = 1
        self.acknowledged: dict[int, int] = {}  # the transaction ID of each order
        self.is_interrupted = False

    def reroute(self, id: str) -> None:
        self.session.close()
        self.session, self.is_interrupted = self.system.session(id, SHOP), True
        self.cluster.update(SHOP, server=id)

    async def serve(self) -> None:
        while True:
            await asyncio.gather(self.order(), asyncio.sleep(PERIOD_S))

    async def order(self) -> None:
        cluster, session, number = self.cluster, self.session, self.next
        operation, sent_us = cluster.invoke(SHOP, "write", "order", number), cluster.now_us
        cluster.message(SHOP, session.node, wire.Query(f"INSERT of order {number}"))
        cluster.update(SHOP, next=number, sent_us=sent_us)
        outcome, error, transaction = await self.insert(number)
        took_ms = round((cluster.now_us - sent_us) / 1000, 1)
        cluster.complete(operation, outcome, number)
        if outcome == "ok":
            self.acknowledged[number] = transaction
            cluster.message(session.node, SHOP, wire.CommandComplete(f"order {number} committed"))
            if self.is_interrupted:
                cluster.report(session.node, "resumed", order=number)
            await self.system.committed(session.node, number)
        self.is_interrupted = outcome != "ok"
        cluster.update(
            SHOP,
            acknowledged=len(self.acknowledged),
            recent=list(self.acknowledged)[-ORDERS_SHOWN:],
            sent_us=0,
            ms=None if error else took_ms,
            error=error,
        )

    async def insert(self, number: int) -> tuple[str, str, int]:
        """The outcome, the error in words and the transaction ID. A number is used again only if
        its order has certainly failed.
        """
        session = self.session
        try:
            transaction = int(await session.value(INSERT, number))
        except ConnectionRefusedError:
            return "fail", "connection refused", 0
        except SqlError as error:
            if error.severity == "ERROR" or error.code == "57P03":  # the server is starting
                self.next += error.code == UNIQUE_VIOLATION
                return "fail", f"error {error.code}", 0
            transaction = 0
        except CommandError, OSError, EOFError, ValueError:
            transaction = 0
        self.next += 1
        if transaction and session is self.session:
            return "ok", "", transaction
        return "info", "connection lost", 0


def in_words(orders: set[int]) -> str:
    """Such as "3, 7 to 9". Only the first few ranges are named."""
    groups = groupby(enumerate(sorted(orders)), lambda pair: pair[1] - pair[0])
    runs = [[number for _, number in group] for _, group in groups]
    words = [f"{one[0]} to {one[-1]}" if one[1:] else str(one[0]) for one in runs]
    return ", ".join(words[:4]) + (" and more" if words[4:] else "")

"""The application: a cluster client that uses each cart once a second.

It remembers which server owns each slot. MOVED corrects that for good, whereas ASK redirects only
one request. After an error it looks the owner up again. Every write raises a key's value, so a
primary that returns a lower value has lost a write.
"""

import asyncio
import itertools
from collections import defaultdict
from typing import TYPE_CHECKING, Any

from labs.real.systems.valkey.cluster.slots import CARTS, HOT_KEY, SERVERS, slot_of
from labs.real.systems.valkey.durability import report_loss
from labs.real.systems.valkey.resp import Command, ErrorReply
from labs.real.systems.valkey.servers import CLIENT, NO_REPLY
from labs.real.systems.valkey.wire import message

if TYPE_CHECKING:
    from labs.real.systems.valkey.cluster.system import ValkeyCluster

HOT_READS_PER_S = 12
WRITE_EVERY = 3  # requests
TIMEOUT_S = 2
REDIRECTIONS_MAX = 4


class Application:
    def __init__(self, system: ValkeyCluster) -> None:
        self.system, self.cluster = system, system.cluster
        self.owners: dict[int, str] = {}
        self.values = itertools.count(1)
        self.acknowledged: dict[str, tuple[int, int]] = {}  # the value, and its operation
        self.turns: defaultdict[int, int] = defaultdict(int)
        self.is_hot = self.reads_replicas = False

    async def fill(self) -> None:
        for slot, keys in CARTS.items():
            self.owners[slot] = self.system.owner_of(slot)
            await self.system.application.pipeline(
                self.owners[slot], *(("SET", key, 0) for key in keys)
            )

    async def run(self) -> None:
        carts = (self.use_cart(keys, at / len(CARTS)) for at, keys in enumerate(self.mixed_carts()))
        await asyncio.gather(self.read_hot_key(), *carts)

    def mixed_carts(self) -> list[list[str]]:
        """In an order in which the shards take turns."""
        carts = list(CARTS.values())
        return [cart for start in range(3) for cart in carts[start::3]]

    async def use_cart(self, keys: list[str], delay_s: float) -> None:
        await asyncio.sleep(delay_s)
        for turn, key in enumerate(itertools.cycle(keys)):
            value = next(self.values) if turn % WRITE_EVERY == 0 else None
            await asyncio.gather(self.request(key, value), asyncio.sleep(1))

    async def read_hot_key(self) -> None:
        while True:
            await self.cluster.until(lambda: self.is_hot)
            await asyncio.gather(self.request(HOT_KEY), asyncio.sleep(1 / HOT_READS_PER_S))

    async def request(self, key: str, value: int | None = None) -> None:
        cluster, slot, known = self.cluster, slot_of(key), self.acknowledged.get(key)
        operation = cluster.invoke(CLIENT, "write" if value else "read", key, value)
        replica = "" if value else self.replica_for(slot)
        command: Command = ("SET", key, value) if value else ("GET", key)
        try:
            async with asyncio.timeout(TIMEOUT_S):
                server, reply = await self.send(slot, command, replica)
        except NO_REPLY as error:
            is_open = value and not isinstance(error, ErrorReply | ConnectionRefusedError)
            cluster.complete(operation, "info" if is_open else "fail", None)
            self.owners[slot] = self.system.owner_of(slot) or self.owners[slot]
            return
        found = int(reply) if str(reply).isdecimal() else 0
        cluster.complete(operation, "ok", value or found)
        if value:
            self.acknowledged[key] = value, operation
        elif known and known == self.acknowledged.get(key) and found < known[0] and not replica:
            del self.acknowledged[key]
            cluster.report(server, "write_lost", key=key, found=found, value=known[0])
            text = f"{key} = {known[0]} was acknowledged, but the primary {server} has {found}."
            report_loss(cluster, server, text, [known[1]])

    def replica_for(self, slot: int) -> str:
        """Every second read of a slot goes to a replica, if replicas are read at all."""
        self.turns[slot] += 1
        if not self.reads_replicas or self.turns[slot] % 2:
            return ""
        shard = self.owners[slot][0]
        linked = (id for id in SERVERS if id[0] == shard and self.cluster.state(id)["linked"])
        return next((id for id in linked if self.cluster.status(id) == "up"), "")

    async def send(self, slot: int, command: Command, replica: str) -> tuple[str, Any]:
        """Follows redirections. Returns the server that answered, and its reply."""
        cluster, server = self.cluster, replica or self.owners[slot]
        before = "READONLY" if replica else "READWRITE"
        for _ in range(REDIRECTIONS_MAX):
            cluster.message(CLIENT, server, message("Request", *command))
            try:
                _, reply = await self.system.application.pipeline(server, (before,), command)
            except ErrorReply as error:
                cluster.message(server, CLIENT, message("Reply", error))
                to = self.system.nodes_at.get(str(error).rpartition(" ")[2].partition(":")[0])
                if error.code not in ("MOVED", "ASK") or not to:
                    raise
                cluster.report(server, error.code.lower(), slot=slot, to=to)
                if error.code == "MOVED":
                    self.owners[slot] = to
                server, before = to, "ASKING" if error.code == "ASK" else "READWRITE"
            else:
                return server, reply
        raise ErrorReply("Too many redirections")

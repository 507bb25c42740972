"""Starts Valkey Cluster, observes it, and moves slots as `valkey-cli --cluster reshard` does."""

import asyncio
import re
from collections import defaultdict, deque
from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.system import Machine
from labs.real.systems.valkey import cli
from labs.real.systems.valkey.cluster.client import Application
from labs.real.systems.valkey.cluster.slots import CARTS, ITEMS, SERVERS, SHARDS, node_id, slot_of
from labs.real.systems.valkey.commands import COMMON, list_names
from labs.real.systems.valkey.resp import fields_of
from labs.real.systems.valkey.servers import BUS_PORT, CLIENT, PORT, Valkey
from labs.real.systems.valkey.wire import BusDecoder, RespDecoder

NODE_TIMEOUT_MS = 4000
KEY_EVERY_S = 1.2  # a real migration does not pause, but then nobody could watch it
RATE_PROBES = 7  # over which the requests per second are averaged
FIRST_STATE: dict[str, Any] = {
    "role": "starting",
    "linked": False,
    "serving": False,  # cluster_state is ok
    "epoch": 0,
    "ranges": [],  # of the slots that it owns
    "migrating": [],
    "importing": [],
    "keys": [],  # in the slots of the client's carts
    "rate": 0,
}
FIRST_CLIENT: dict[str, Any] = {"lost": 0, "hot": False}
CALLS = re.compile(r"cmdstat_get:calls=(\d+)")
OPEN_SLOT = re.compile(r"\[(\d+)-([<>])-(\w\w)\w+\]")
FAILED = re.compile(r".* Marking node (\w\w)\w{38} .*as failing \(quorum reached\).*")


class SlotRange(NamedTuple):
    first: int
    last: int


class Move(NamedTuple):
    slot: int
    other: str  # the server at the other end


class KeyCount(NamedTuple):
    slot: int
    size: int


class ValkeyCluster(Valkey):
    commands = (
        *COMMON,
        *list_names("""
        ASKING READONLY READWRITE CLUSTER:INFO,NODES,SLOTS,SHARDS,MYID,MYSHARDID,REPLICAS,LINKS
        CLUSTER:KEYSLOT,GETKEYSINSLOT,COUNTKEYSINSLOT
    """),
    )

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.settings = {"cluster-require-full-coverage": "yes"}
        self.app = Application(self)
        self.mover, self.moving = self.client(), asyncio.Lock()
        self.reads: dict[str, deque[tuple[int, int]]] = defaultdict(
            lambda: deque(maxlen=RATE_PROBES)
        )

    def machine(self, id: str) -> Machine:
        server = self.server(
            id,
            "cluster-enabled yes",
            f"cluster-node-timeout {NODE_TIMEOUT_MS}",
            "cluster-allow-replica-migration no",
            "appendonly yes",
            "maxmemory 16mb",
        )
        self.reads.pop(id, None)
        self.cluster.update(id, role="starting", linked=False, serving=False, rate=0)
        ports = {PORT: RespDecoder, BUS_PORT: BusDecoder}
        return Machine(launches=[server], ports=ports, files={"/data/nodes.conf": self.table(id)})

    def table(self, myself: str) -> str:
        """The file in which a server remembers the cluster. With it, they need not meet first."""
        lines = []
        for id in SERVERS:
            shard, slots = id[0], SHARDS[id[0]]
            address = f"{self.cluster.addresses[id]}:{PORT}@{BUS_PORT},,shard-id={shard * 40}"
            role = "master -" if id[1] == "1" else f"slave {node_id(shard + '1')}"
            owned = f" {slots[0]}-{slots[-1]}" if id[1] == "1" else ""
            flags, epoch = "myself," * (id == myself) + role, list(SHARDS).index(shard) + 1
            lines.append(f"{node_id(id)} {address} {flags} 0 0 {epoch} connected{owned}\n")
        return f"{''.join(lines)}vars currentEpoch {len(SHARDS)} lastVoteEpoch 0\n"

    async def prepare(self) -> None:
        await self.cluster.until(lambda: is_settled(self.cluster))
        await self.app.fill()

    async def workload(self) -> None:
        await self.app.run()

    # Observing

    async def probe(self, id: str) -> Mapping[str, Any]:
        table, health, info, *counts = await self.admin.pipeline(
            id,
            ("CLUSTER", "NODES"),
            ("CLUSTER", "INFO"),
            ("INFO", "replication", "commandstats"),
            *(("CLUSTER", "COUNTKEYSINSLOT", slot) for slot in CARTS),
        )
        own = next(line for line in table.splitlines() if "myself" in line)
        _, _, flags, _, _, _, epoch, _, *slots = own.split()
        ranges = (one.split("-") for one in slots if not one.startswith("["))
        moves = OPEN_SLOT.findall(own)
        state = {
            "role": "primary" if "master" in flags else "replica",
            "linked": fields_of(info).get("master_link_status") == "up",
            "serving": fields_of(health)["cluster_state"] == "ok",
            "epoch": int(epoch),
            "ranges": [SlotRange(int(ends[0]), int(ends[-1])) for ends in ranges],
            "migrating": [Move(int(slot), other) for slot, way, other in moves if way == ">"],
            "importing": [Move(int(slot), other) for slot, way, other in moves if way == "<"],
            "keys": [KeyCount(slot, int(count)) for slot, count in zip(CARTS, counts, strict=True)],
            "rate": self.rate(id, sum(map(int, CALLS.findall(info)))),
        }
        before = self.cluster.state(id)
        if (before["role"], state["role"]) == ("replica", "primary"):
            self.cluster.report(id, "promoted", epoch=int(epoch))
        if before["serving"] and not state["serving"]:
            self.cluster.report(id, "cluster_down")
        return state

    def rate(self, id: str, reads: int) -> int:
        samples = self.reads[id]
        samples.append((self.cluster.now_us, reads))
        since_us, before = samples[0]
        return round((reads - before) * 1e6 / max(1e6, samples[-1][0] - since_us))

    def on_log(self, id: str, line: str) -> None:
        if (found := FAILED.fullmatch(line)) and found[1] in SERVERS:
            self.cluster.report(id, "marked_failed", failed=found[1])

    def owner_of(self, slot: int) -> str:
        """The running server that claims the slot in the newest epoch, if any does."""
        states = {id: self.cluster.state(id) for id in SERVERS if self.cluster.status(id) == UP}
        claims = [
            (one["epoch"], id)
            for id, one in states.items()
            if any(first <= slot <= last for first, last in one["ranges"])
        ]
        return max(claims, default=(0, ""))[1]

    # Actions

    async def move_slot(self, node: str, slot: int) -> None:
        """To the shard of `node`. A move that was interrupted can be finished by repeating it."""
        async with self.moving:
            source, target = self.owner_of(slot), "".join(primary_of(node[0], self.cluster))
            if not source or not target:
                raise CommandError("A slot can move only while both shards have a primary.")
            if source[0] == target[0]:
                raise CommandError(f"Shard {source[0].upper()} already owns slot {slot}.")
            for open_slot, other in self.cluster.state(source)["migrating"]:
                if open_slot == slot and other[0] != target[0]:
                    raise CommandError(f"Slot {slot} must first finish its move to {other}.")
            try:
                async with asyncio.timeout(60):
                    await self.migrate(slot, source, target)
            except (CommandError, OSError, EOFError) as error:
                why = str(error).rstrip(".") or "a server did not answer"
                raise CommandError(f"The move of slot {slot} has stopped: {why}.") from error

    async def migrate(self, slot: int, source: str, target: str) -> None:
        call, address = self.mover.call, self.cluster.addresses[target]
        await call(target, "CLUSTER", "SETSLOT", slot, "IMPORTING", node_id(source))
        await call(source, "CLUSTER", "SETSLOT", slot, "MIGRATING", node_id(target))
        self.cluster.report(source, "migrating", slot=slot, to=target)
        batch = max(1, await call(source, "CLUSTER", "COUNTKEYSINSLOT", slot) // ITEMS)
        while keys := await call(source, "CLUSTER", "GETKEYSINSLOT", slot, batch):
            options = ("REPLACE", "AUTH", self.password, "KEYS")
            await call(source, "MIGRATE", address, PORT, "", 0, 2000, *options, *keys)
            # The client's usual requests can miss every key that has left, and see no ASK.
            if keys[0] in CARTS.get(slot, ()):
                self.cluster.spawn(self.app.request(keys[0]))
            await asyncio.sleep(KEY_EVERY_S)
        for id in (target, source):  # the others learn it from the cluster bus
            await call(id, "CLUSTER", "SETSLOT", slot, "NODE", node_id(target))
        await self.cluster.until(lambda: self.owner_of(slot) == target)
        self.cluster.report(target, "slot_moved", slot=slot, source=source)

    async def heat(self, is_on: bool) -> None:
        self.app.is_hot = is_on
        self.cluster.update(CLIENT, hot=is_on)

    async def read_replicas(self, is_on: bool) -> None:
        self.app.reads_replicas = is_on

    async def require_coverage(self, is_on: bool) -> None:
        await self.change_setting("cluster-require-full-coverage", "yes" if is_on else "no")


class ClusterCli(cli.ValkeyCli):
    reserved = ("{cart",)

    def answered(self, name: str, arguments: list[str]) -> None:
        super().answered(name, arguments)
        if name == "MSET":
            keys = set(arguments[::2])
            self.cluster.report(self.node, "keys_set", count=len(keys), slot=slot_of(arguments[0]))


def primary_of(shard: str, simulation: Simulation) -> list[str]:
    running = [one for one in simulation.processes.values() if one.status == UP]
    claims = [
        (one.snapshot["epoch"], one.id)
        for one in running
        if one.id in SERVERS and one.id[0] == shard and one.snapshot["role"] == "primary"
    ]
    return [id for _, id in sorted(claims)[-1:]]


def is_settled(cluster: Cluster) -> bool:
    """Whether every shard has a primary that serves, and a replica that follows it."""
    states = [cluster.state(id) for id in SERVERS if cluster.status(id) == UP]
    return sum(one["serving"] for one in states) == len(SERVERS) and sum(
        one["linked"] for one in states
    ) == len(SHARDS)

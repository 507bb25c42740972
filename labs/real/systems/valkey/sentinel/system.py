"""Three machines, each with a server and a Sentinel, and a client that writes one order a second.

The client writes to the primary that the Sentinels name in their newest epoch. Every probe of that
primary also reads back all acknowledged orders, which is how a lost write is found.
"""

import asyncio
import itertools
import re
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, NamedTuple

from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.real.cluster import Cluster
from labs.real.console import Text
from labs.real.errors import CommandError
from labs.real.system import Launch, Machine
from labs.real.systems.valkey import cli, commands
from labs.real.systems.valkey.commands import COMMON, Command
from labs.real.systems.valkey.durability import report_loss
from labs.real.systems.valkey.resp import ErrorReply, fields_of
from labs.real.systems.valkey.servers import CLIENT, NO_REPLY, PORT, SENTINEL_PORT, VALKEY, Valkey
from labs.real.systems.valkey.wire import RespDecoder, message

MACHINES = ("valkey-1", "valkey-2", "valkey-3")
SERVICE = "shop"
NAME_HINT = f"In this lab, the Sentinels know the primary by the name {SERVICE}."
DOWN_AFTER_MS = 5000
ORDER_EVERY_S, ORDER_TIMEOUT_S, WAIT_MS = 1, 2, 700
ORDERS_SHOWN = 16
SENTINEL_COMMANDS = commands.list_names("""
    SENTINEL:PRIMARIES,PRIMARY,REPLICAS,SENTINELS,GET-PRIMARY-ADDR-BY-NAME,CKQUORUM,FAILOVER,MYID
    SENTINEL:MASTERS,MASTER,SLAVES,GET-MASTER-ADDR-BY-NAME,INFO-CACHE,PENDING-SCRIPTS
    PING INFO ROLE SUBSCRIBE PSUBSCRIBE CLIENT:LIST
""")
FIRST_STATE: dict[str, Any] = {
    "role": "starting",
    "follows": "",  # the primary of a replica
    "linked": False,
    "offset": 0,
    "orders": [],  # those of the latest that it has
    "strays": 0,  # lost orders that it still has
    "names": "",  # the primary, according to its Sentinel
    "verdict": "",  # of its Sentinel on that primary: sdown, odown or tilt
    "epoch": 0,
}
FIRST_CLIENT: dict[str, Any] = {"target": "", "orders": [], "lost": 0, "outage_s": 0}
SENTINEL_EVENT = re.compile(r"\d+:X [\w :.]+ [#*] ([+-][\w-]+) (master|#tilt) .*")
SENTINEL_NOTES = {
    "+sdown": "suspected",
    "+odown": "agreed_down",
    "+elected-leader": "elected",
    "+tilt": "tilted",
}


class ShownOrder(NamedTuple):
    number: int
    outcome: str


@dataclass(slots=True)
class Order:
    operation: int
    server: str
    at_us: int
    guarded: bool  # by min-replicas-to-write
    confirmed: bool  # by WAIT
    outcome: str = "sent"  # then acknowledged, unconfirmed, failed or lost


class Sentinel(Valkey):
    commands = COMMON
    probe_s = 0.3

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.sentinels = self.client(SENTINEL_PORT)
        self.settings = {"min-replicas-to-write": "0"}
        self.waits = False
        self.is_forced = False  # the next failover was ordered in the console
        self.orders: dict[int, Order] = {}
        self.target = self.audited = MACHINES[0]

    def machine(self, id: str) -> Machine:
        addresses, first = self.cluster.addresses, MACHINES[0]
        follows = [f"replicaof {addresses[first]} {PORT}"] if id != first else []
        server = self.server(id, *follows, "min-replicas-max-lag 2", "maxmemory 16mb")
        lines = [
            f"monitor {SERVICE} {addresses[first]} {PORT} 2",
            f"down-after-milliseconds {SERVICE} {DOWN_AFTER_MS}",
            f"failover-timeout {SERVICE} {DOWN_AFTER_MS}",
            f"auth-pass {SERVICE} {self.password}",
            # Sentinels would discover the rest by themselves, but that takes some seconds.
            f"myid {id[-1] * 40}",
            *(f"known-replica {SERVICE} {addresses[one]} {PORT}" for one in MACHINES[1:]),
            *(
                f"known-sentinel {SERVICE} {addresses[one]} {SENTINEL_PORT} {one[-1] * 40}"
                for one in MACHINES
                if one != id
            ),
        ]
        lines = [f"sentinel {line}" for line in lines]
        path = self.configure(id, "sentinel.conf", SENTINEL_PORT, SENTINEL_COMMANDS, lines)
        sentinel = Launch(program=VALKEY, name="sentinel", arguments=[path, "--sentinel"])
        self.cluster.update(id, **FIRST_STATE)
        ports = dict.fromkeys((PORT, SENTINEL_PORT), RespDecoder)
        return Machine(launches=[server, sentinel], ports=ports)

    async def prepare(self) -> None:
        await self.cluster.until(lambda: is_settled(self.cluster))

    # Observing

    async def probe(self, id: str) -> Mapping[str, Any]:
        lost = self.with_outcome("lost")
        latest = list(self.orders)[-ORDERS_SHOWN:]
        is_target = id == self.target
        expected = self.with_outcome("acknowledged") if is_target else []
        numbers = sorted({0, *lost, *latest, *expected})
        info, values = await self.admin.pipeline(
            id, ("INFO", "replication"), ("MGET", *(f"order:{one}" for one in numbers))
        )
        held = {number for number, value in zip(numbers, values, strict=True) if value}
        found = fields_of(info)
        role = "primary" if found["role"] == "master" else "replica"
        state = {
            "role": role,
            "follows": self.nodes_at.get(found.get("master_host", ""), ""),
            "linked": found.get("master_link_status") == "up",
            "offset": int(found["master_repl_offset"]),
            "orders": [one for one in latest if one in held],
            "strays": len(held.intersection(lost)),
        }
        self.report_changes(id, self.cluster.state(id), state)
        self.cluster.update(id, **state)
        if is_target and role == "primary":
            self.audit(id, [one for one in expected if one not in held])
        return await self.ask_sentinel(id)

    async def ask_sentinel(self, id: str) -> Mapping[str, Any]:
        (address, _), pairs, info = await self.sentinels.pipeline(
            id,
            ("SENTINEL", "GET-PRIMARY-ADDR-BY-NAME", SERVICE),
            ("SENTINEL", "PRIMARY", SERVICE),
            ("INFO", "sentinel"),
        )
        primary = dict(zip(pairs[::2], pairs[1::2], strict=True))
        flags = primary["flags"] if primary["ip"] == address else ""  # else of the old primary
        verdict = "odown" if "o_down" in flags else "sdown" if "s_down" in flags else ""
        return {
            "names": self.nodes_at[address],
            "verdict": "tilt" if fields_of(info)["sentinel_tilt"] == "1" else verdict,
            "epoch": int(primary["config-epoch"]),
        }

    def report_changes(self, id: str, before: Mapping[str, Any], now: Mapping[str, Any]) -> None:
        if (before["role"], now["role"]) == ("replica", "primary"):
            self.cluster.report(id, "promoted")
        elif (before["role"], now["role"]) == ("primary", "replica"):
            self.cluster.report(id, "demoted", primary=now["follows"])
        if before["strays"] and not now["strays"]:
            self.cluster.report(id, "discarded", count=before["strays"])

    def audit(self, id: str, missing: list[int]) -> None:
        cluster, orders = self.cluster, [self.orders[number] for number in missing]
        old, self.audited = self.audited, id
        forced, self.is_forced = self.is_forced, self.is_forced and old == id
        if not orders:
            if old != id:
                old_runs = cluster.status(old) == UP
                cluster.report(id, "nothing_lost", old=old, old_runs=old_runs, forced=forced)
            return
        for order in orders:
            order.outcome = "lost"
        first, last = orders[0], orders[-1]
        text = (
            f"{first.server} acknowledged order {missing[0]} at {first.at_us / 1e6:.1f} s, but "
            f"the primary {id} does not have it at {cluster.now_us / 1e6:.1f} s."
        )
        if last is not first:
            text += f" In all, {len(orders)} orders up to number {missing[-1]} are missing."
        guarded, confirmed = sum(o.guarded for o in orders), sum(o.confirmed for o in orders)
        self.show_orders()
        cluster.report(id, "writes_lost", count=len(orders), guarded=guarded, confirmed=confirmed)
        report_loss(cluster, id, text, [order.operation for order in orders])

    def on_log(self, id: str, line: str) -> None:
        if (found := SENTINEL_EVENT.fullmatch(line)) and found[1] in SENTINEL_NOTES:
            self.cluster.report(id, SENTINEL_NOTES[found[1]])

    # The client

    async def workload(self) -> None:
        for number in itertools.count(1):
            self.follow_sentinels()
            await asyncio.gather(self.place(number), asyncio.sleep(ORDER_EVERY_S))

    def follow_sentinels(self) -> None:
        [named] = primaries(self.cluster) or [self.target]
        if named != self.target:
            self.target = named
            self.cluster.report(named, "rerouted")
        self.cluster.update(CLIENT, target=named)

    async def place(self, number: int) -> None:
        cluster, server, key = self.cluster, self.target, f"order:{number}"
        guarded = self.settings["min-replicas-to-write"] != "0"
        operation = cluster.invoke(CLIENT, "write", key, "paid")
        previous = self.orders.get(number - 1)
        order = self.orders[number] = Order(operation, server, 0, guarded, self.waits)
        cluster.message(CLIENT, server, message("Request", "SET", key, "paid"))
        result = await self.write(order, key)
        order.outcome = {"ok": "acknowledged", "info": "unconfirmed", "fail": "failed"}[result]
        order.at_us = cluster.now_us
        cluster.complete(operation, result, None)
        if result == "ok" and previous and not previous.outcome.startswith(("ack", "lost")):
            self.report_outage(order)
        self.show_orders()

    async def write(self, order: Order, key: str) -> str:
        """ok, fail, or info if the write may or may not last."""
        wait = [("WAIT", 1, WAIT_MS)] if order.confirmed else []
        try:
            async with asyncio.timeout(ORDER_TIMEOUT_S):
                replies = await self.application.pipeline(order.server, ("SET", key, "paid"), *wait)
        except ErrorReply as error:
            self.cluster.message(order.server, CLIENT, message("Reply", error))
            self.cluster.report(order.server, "write_refused", key=key, code=error.code[:20])
            return "fail"
        except NO_REPLY as error:
            return "fail" if isinstance(error, ConnectionRefusedError) else "info"
        if wait and not replies[1]:
            self.cluster.report(order.server, "unconfirmed", key=key)
            return "info"
        return "ok"

    def report_outage(self, order: Order) -> None:
        served = self.with_outcome("acknowledged", "lost")[-2:]
        seconds = round((order.at_us - self.orders[served[0]].at_us) / 1e6)
        self.cluster.report(order.server, "writing_again", seconds=seconds)
        self.cluster.update(CLIENT, outage_s=seconds)

    def with_outcome(self, *outcomes: str) -> list[int]:
        return [number for number, order in self.orders.items() if order.outcome in outcomes]

    def show_orders(self) -> None:
        latest = list(self.orders.items())[-ORDERS_SHOWN:]
        shown = [
            ShownOrder(number, order.outcome) for number, order in latest if order.outcome != "sent"
        ]
        self.cluster.update(CLIENT, orders=shown)

    # Actions

    async def require_a_replica(self, is_on: bool) -> None:
        await self.change_setting("min-replicas-to-write", str(int(is_on)))

    async def wait_for_a_replica(self, is_on: bool) -> None:
        self.waits = is_on


class SentinelCli(cli.ValkeyCli):
    """Commands that begin with SENTINEL go to the Sentinel on the selected machine."""

    system: Sentinel
    reserved = ("order:",)
    sentinel_commands = SENTINEL_COMMANDS

    def answered(self, name: str, arguments: list[str]) -> None:
        super().answered(name, arguments)
        self.system.is_forced |= name == "SENTINEL FAILOVER"
        if name.endswith("-BY-NAME") and arguments != [SERVICE]:
            self.print(Text(NAME_HINT, "notice"))

    def explain(self, command: Command, error: ErrorReply) -> CommandError:
        explained = super().explain(command, error)
        return CommandError(f"{explained}\n{NAME_HINT}") if "that name" in str(error) else explained


def primaries(simulation: Simulation) -> list[str]:
    """The one that the running Sentinels name in their newest epoch."""
    running = [one for one in map(simulation.processes.__getitem__, MACHINES) if one.status == UP]
    views = [(one.snapshot["epoch"], one.snapshot["names"]) for one in running]
    return [name for _, name in sorted(views) if name][-1:]


def replicas(simulation: Simulation) -> list[str]:
    return [id for id in MACHINES if simulation.processes[id].snapshot["role"] == "replica"][-1:]


def is_settled(cluster: Cluster) -> bool:
    """Whether all Sentinels name one primary, and both other servers replicate it."""
    states = {id: cluster.state(id) for id in MACHINES}
    primary = states[MACHINES[0]]["names"]
    return all(
        (one["names"], one["verdict"]) == (primary, "")
        and (one["role"] == "primary" if id == primary else one["linked"])
        and one["follows"] in ("", primary)
        for id, one in states.items()
    )

"""Starts and observes the servers, and carries out what an operator would do to them."""

import asyncio
import signal
from collections.abc import AsyncIterator, Mapping
from contextlib import asynccontextmanager, suppress
from dataclasses import replace
from typing import Any

from labs.engine.definition import Setup
from labs.engine.process import DOWN, UP
from labs.engine.simulation import Simulation
from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.journal import nodes
from labs.real.system import Launch, Machine
from labs.real.systems.postgresql.client import PORT, SqlError
from labs.real.systems.postgresql.replication import shop
from labs.real.systems.postgresql.replication.backup import BACKUP, Backup
from labs.real.systems.postgresql.replication.wire import ReplicationDecoder
from labs.real.systems.postgresql.server import CONFIGURATION, DATA, POSTGRESQL, PostgreSQL

PAIR = ("pg-1", "pg-2")
STANDBY_SIGNAL = f"{DATA}/standby.signal"
LOCAL_LEVELS = ("off", "local")
REFRESH_S, PROCEDURE_S = 1, 45
UNDEFINED = ("42P01", "42703")  # table, column
FIRST_STATE: dict[str, Any] = {
    "role": "starting",
    "timeline": 1,
    "lsn": "",
    "held": 0,  # how many of the acknowledged orders it has
    "recent": [],  # its latest orders, or None without the table
    "buyer": "",
    "streams": 0,
    "waiting": False,
}
STATUS = """
    SELECT pg_is_in_recovery(), pg_postmaster_start_time(),
        CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END,
        CASE WHEN pg_is_in_recovery() THEN (SELECT received_tli FROM pg_stat_wal_receiver)
            ELSE (pg_split_walfile_name(pg_walfile_name(pg_current_wal_lsn()))).timeline_id END,
        count(*) FILTER (WHERE backend_type = 'walsender' AND query LIKE 'START_REPLICATION%'),
        count(*) FILTER (WHERE wait_event = 'SyncRep')
    FROM pg_stat_activity"""
ORDERS = "SELECT string_agg(DISTINCT id::int::text, ' ') FROM orders WHERE id BETWEEN 1 AND $1"
BUYER = "SELECT left(buyer::text, 8) FROM teapot WHERE colour = 'blue'"


def setup(parameters: Mapping[str, Any]) -> Setup:
    servers = (*PAIR, BACKUP) if parameters["archive"] else PAIR
    client = shop.FIRST_STATE | {"server": PAIR[0], "error": ""}
    return nodes(dict.fromkeys(servers, FIRST_STATE), {shop.SHOP: client})


class Replication(PostgreSQL):
    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.primary = PAIR[0]  # the server that was promoted last
        self.level = "local"  # of synchronous_commit
        self.shop, self.backup = shop.Shop(self), Backup(self)
        self.admins = {id: self.superuser(id) for id in cluster.servers}
        self.readers = {id: self.session(id, "lab", lock_timeout="200ms") for id in cluster.servers}
        self.probing = {id: asyncio.Lock() for id in cluster.servers}
        self.missing: set[int] = set()  # acknowledged orders that the primary does not have
        self.incarnation = ("", "")  # which primary that was, and when it had started
        self.is_busy = False

    # Starting

    def connection_to(self, *ids: str, name: str) -> str:
        hosts = ",".join(self.cluster.addresses[id] for id in ids)
        plain = "sslmode=disable gssencmode=disable passfile=/data/none"
        return f"host={hosts} user=postgres application_name={name} {plain}"

    def settings(self, id: str) -> Mapping[str, object]:
        if id == BACKUP:
            return self.backup.settings()
        names = "" if self.level in LOCAL_LEVELS else f'ANY 1 ("{other(id)}")'
        return {
            "synchronous_commit": self.level,
            "synchronous_standby_names": names,
            "primary_conninfo": self.connection_to(other(id), name=id),
            "wal_keep_size": "16MB",
            "wal_retrieve_retry_interval": "300ms",
        }

    def machine(self, id: str) -> Machine:
        machine = super().machine(id)
        if id == BACKUP:
            return self.backup.machine(machine, PAIR)
        self.cluster.update(id, role="starting")
        files = {**machine.files, **({STANDBY_SIGNAL: ""} if id == PAIR[1] else {})}
        return replace(machine, files=files, ports={PORT: ReplicationDecoder})

    async def prepare(self) -> None:
        cluster = self.cluster
        await self.until(self.primary, role="primary")
        if BACKUP in cluster.servers:  # it would wait five seconds if its first attempt failed
            await self.backup.archive()
        await self.until(PAIR[1], role="standby")
        await self.until(self.primary, streams=len(cluster.servers) - 1)

    async def workload(self) -> None:
        await self.shop.serve()

    # Observing

    async def until(self, id: str, **wanted: Any) -> None:
        while not wanted.items() <= self.cluster.state(id).items():
            await asyncio.sleep(0.1)
            await self.refresh(id)

    async def refresh(self, *ids: str) -> None:
        """Probe now, so that the picture does not lag behind what the shop was told."""

        async def one(id: str) -> None:
            with suppress(CommandError, OSError, EOFError, ValueError):
                async with asyncio.timeout(REFRESH_S):
                    self.cluster.update(id, **await self.probe(id))

        await asyncio.gather(*(one(id) for id in ids or PAIR if self.cluster.status(id) == UP))

    async def committed(self, id: str, order: int) -> None:
        """The server has this order, even if it is killed before the next probe."""
        async with self.probing[id]:
            state = self.cluster.state(id)
            recent = sorted({*(state["recent"] or ()), order})[-shop.ORDERS_SHOWN :]
            held = len(self.shop.acknowledged) - len(self.missing)
            self.cluster.update(id, held=held, recent=recent)
            if self.level not in LOCAL_LEVELS and self.was_confirmed(id, order):
                self.cluster.update(other(id), held=held, recent=recent)
        await self.refresh()

    def was_confirmed(self, id: str, order: int) -> bool:
        """Whether a synchronous standby was killed between confirming the order and its probe."""
        standby = self.cluster.state(other(id))
        is_next = standby["role"] == "standby" and order - 1 in (standby["recent"] or ())
        return is_next and self.cluster.status(other(id)) == DOWN

    async def probe(self, id: str) -> Mapping[str, Any]:
        if id == BACKUP and not self.backup.target:
            return {}
        async with self.probing[id]:
            ((recovers, started, lsn, timeline, streams, waiting),) = await self.admins[id].run(
                STATUS
            )
            role = "restored" if id == BACKUP else "standby" if recovers == "t" else "primary"
            fields = {"role": role, "lsn": lsn, "streams": int(streams), "waiting": waiting != "0"}
            if timeline not in ("", "0"):
                fields["timeline"] = int(timeline)
            with suppress(SqlError):  # a student's transaction may have locked the tables
                acknowledged = set(self.shop.acknowledged)
                found = await self.read(id, ORDERS, self.shop.next)
                orders = set(map(int, (found or "").split()))
                if id == self.primary:
                    self.account_for(acknowledged - orders, (id, started))
                fields["held"] = len(acknowledged & orders)
                fields["recent"] = None if found is None else sorted(orders)[-shop.ORDERS_SHOWN :]
                fields["buyer"] = await self.read(id, BUYER) or ""
            return fields

    async def read(self, id: str, sql: str, *parameters: object) -> str | None:
        """None if the student has dropped what it reads."""
        try:
            return await self.readers[id].value(sql, *parameters)
        except SqlError as error:
            if error.code in UNDEFINED:
                return None
            raise

    def account_for(self, missing: set[int], incarnation: tuple[str, str]) -> None:
        """Orders that vanish with a failover or a restart are lost. Otherwise SQL removed them."""
        if gone := missing - self.missing:
            note = "orders_removed" if incarnation == self.incarnation else "orders_lost"
            self.cluster.report(self.primary, note, count=len(gone), orders=shop.in_words(gone))
        self.missing, self.incarnation = missing, incarnation

    # Operating

    @asynccontextmanager
    async def procedure(self, what: str) -> AsyncIterator[None]:
        """One at a time, because they replace each other's files."""
        if self.is_busy:
            raise CommandError("Wait until the previous operation has finished.")
        self.is_busy = True
        try:
            async with asyncio.timeout(PROCEDURE_S):
                yield
        except TimeoutError as error:
            raise CommandError(f"{what} did not finish within {PROCEDURE_S} seconds.") from error
        finally:
            self.is_busy = False

    async def set_synchronous_commit(self, level: str) -> None:
        self.level = level
        for id in PAIR:
            server = self.cluster.machines[id]
            await server.write(CONFIGURATION, self.configuration(id))
            await server.jail.signal(signal.SIGHUP, POSTGRESQL.command)

    async def promote(self, node: str) -> None:
        """Nothing fences the old primary."""
        if node not in standbys(self.cluster):
            raise CommandError(f"{node} is not a running standby.")
        async with self.procedure("The promotion"):
            await self.admins[node].run("SELECT pg_promote()")
            self.primary, before = node, self.missing
            self.shop.reroute(node)
            await self.until(node, role="primary")
            await self.refresh(node)
            timeline, lost = self.cluster.state(node)["timeline"], len(self.missing - before)
            self.cluster.report(node, "promoted", timeline=timeline, lost=lost)

    async def rebuild(self, node: str) -> None:
        cluster, server = self.cluster, self.cluster.machines[node]
        if node != other(self.primary):
            raise CommandError(f"Only {other(self.primary)} can become a standby.")
        if cluster.status(self.primary) != UP or cluster.network.links[node][self.primary].cut:
            raise CommandError(f"{node} cannot reach {self.primary}, so it cannot copy its data.")
        async with self.procedure("The base backup"):
            if cluster.status(node) != DOWN:
                cluster.crash(cluster.processes[node])
            cluster.update(node, role="rebuilding", recent=[], buyer="", waiting=False)
            await server.jail.remove(DATA)
            options = ["--checkpoint=fast", "--wal-method=fetch", "--no-sync", "--no-manifest"]
            source = self.connection_to(self.primary, name="pg_basebackup")
            arguments = [f"--pgdata={DATA}", f"--dbname={source}", *options]
            if await server.run(
                Launch(program=POSTGRESQL, command="pg_basebackup", arguments=arguments)
            ):
                cluster.update(node, role="starting")
                raise CommandError(f"The base backup failed: {server.last_line}")
            await server.write(STANDBY_SIGNAL, "")
            cluster.restart(cluster.processes[node])
            await self.until(node, role="standby")
            cluster.report(node, "rebuilt", primary=self.primary)


def other(id: str) -> str:
    return PAIR[id == PAIR[0]]


def primaries(simulation: Simulation) -> list[str]:
    """The one to which the shop writes."""
    return [simulation.processes[shop.SHOP].snapshot["server"]]


def others(simulation: Simulation) -> list[str]:
    return [other(id) for id in primaries(simulation)]


def standbys(simulation: Simulation) -> list[str]:
    running = (one for one in simulation.processes.values() if one.status == UP)
    return [one.id for one in running if one.snapshot.get("role") == "standby"]

"""Observes the two sessions and their rows, and recognises the lesson's anomalies."""

import asyncio
import re
from collections import Counter
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, NamedTuple

from labs.engine.definition import Setup
from labs.real.cluster import Cluster
from labs.real.errors import CommandError, NotAllowed
from labs.real.journal import nodes
from labs.real.limits import RUN_S
from labs.real.systems.postgresql import statements
from labs.real.systems.postgresql.client import FAILED, IDLE, Result, SqlError
from labs.real.systems.postgresql.psql import Psql
from labs.real.systems.postgresql.server import PostgreSQL
from labs.real.systems.postgresql.transactions import versions
from labs.real.systems.postgresql.transactions.versions import Version

SERVER, PEOPLE = "pg", ("Ana", "Ben")
PRODUCT = "calendar"
VERSIONS_SHOWN, ROWS_SHOWN = 3, 4  # of each row, and of each table
SESSION_STATE: dict[str, Any] = {"state": "idle", "level": "", "waits_for": "", "outcome": ""}
ERRORS = {"40001": "serialization_failure", "40P01": "deadlock"}
WAITS = """
    SELECT waiter.application_name, holder.application_name
    FROM pg_stat_activity waiter JOIN pg_stat_activity holder
        ON holder.pid = ANY (pg_blocking_pids(waiter.pid))"""
END_SESSIONS = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'student'"


def setup(parameters: Mapping[str, Any]) -> Setup:
    server = {"rows": [], "longer_tables": [], "sold": 0, "aborts": 0}
    return nodes({SERVER: server}, dict.fromkeys(PEOPLE, SESSION_STATE))


class ShownVersion(NamedTuple):
    value: int
    writer: str
    xmin: int
    state: str


class ShownRow(NamedTuple):
    table: str
    name: str
    versions: list[ShownVersion]


@dataclass(slots=True)
class Knowledge:
    """What a session has done since its last write committed."""

    stock: Version | None = None  # that was current when it read the table
    vets: int = 0  # who were on call when it read the table
    level: str = "read committed"
    has_waited: bool = False


class Transactions(PostgreSQL):
    probe_s = 0.25

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.admin, self.looking = self.superuser(SERVER), asyncio.Lock()
        self.knowledge = {who: Knowledge() for who in PEOPLE}
        self.current: list[Version] = []
        self.judged: set[tuple[str, str, int]] = set()  # each row's committed transactions

    def settings(self, id: str) -> Mapping[str, object]:
        return {"deadlock_timeout": "2s", "log_lock_waits": "on"}

    async def prepare(self) -> None:
        await self.cluster.until(lambda: self.current)

    async def probe(self, id: str) -> Mapping[str, Any]:
        async with self.looking:
            waits = {row[0]: row[1] for row in await self.admin.run(WAITS)}
            for who in PEOPLE:
                self.show_wait(who, waits[who] if waits.get(who) in PEOPLE else "")
            found = await versions.read(self.admin)
            self.current = versions.current(found)
            for version in sorted(found, key=lambda one: one in self.current):
                self.judge(version, found)
            rows = [self.row(one, found) for one in self.choose_rows()]
            sizes = Counter(one.table for one in self.current)
            longer = sorted(table for table, size in sizes.items() if size > ROWS_SHOWN)
            self.cluster.update(SERVER, rows=rows, longer_tables=longer)
        return {}

    def choose_rows(self) -> Iterator[Version]:
        """The lesson's rows come before those that a student has inserted."""
        rows = sorted(self.current, key=lambda one: (one.name not in (PRODUCT, *PEOPLE), one.name))
        for table in sorted(versions.TABLES):
            yield from [one for one in rows if one.table == table][:ROWS_SHOWN]

    def row(self, newest: Version, found: list[Version]) -> ShownRow:
        own = [one for one in found if (one.table, one.name) == (newest.table, newest.name)]

        def state(one: Version) -> str:
            return "replaced" if one.status == "committed" and one != newest else one.status

        order = ("replaced", "aborted", "committed", "in progress")
        shown = sorted(own, key=lambda one: (order.index(state(one)), one.xmin))
        cells = [ShownVersion(one.value, one.writer, one.xmin, state(one)) for one in shown]
        return ShownRow(newest.table, newest.name, cells[-VERSIONS_SHOWN:])

    def show_wait(self, who: str, holder: str) -> None:
        if holder and not self.cluster.state(who)["waits_for"]:
            self.knowledge[who].has_waited = True
            self.cluster.report(who, "blocked", holder=holder)
        self.cluster.update(who, waits_for=holder)

    def judge(self, version: Version, found: list[Version]) -> None:
        """Look once at the last version that each committed transaction gave a row."""
        key = (version.table, version.name, version.xmin)
        later = (one for one in found if (one.table, one.name, one.xmin) == key and one != version)
        is_last = all(one.place != version.successor for one in later)
        if version.status != "committed" or key in self.judged or not is_last:
            return
        self.judged.add(key)
        before, who = versions.replaced_by(version, found), version.writer
        if before is None or who not in PEOPLE:
            return
        if (version.table, version.name) == ("product", PRODUCT):
            self.judge_sale(version, before, self.knowledge[who])
        elif version.table == "vet" and before.value and not self.vets_on_call():
            known = self.knowledge[who]
            if known.vets >= len(PEOPLE):
                self.cluster.report(who, "write_skew", level=known.level)

    def judge_sale(self, version: Version, before: Version, known: Knowledge) -> None:
        cluster, who, read = self.cluster, version.writer, known.stock
        is_outdated = read and read.xmin != before.xmin and before.writer != who
        if read and is_outdated and before.value <= version.value == read.value - 1:
            fields = {"read": read.value, "other": before.writer, "overwritten": before.value}
            cluster.report(who, "lost_update", stock=version.value, **fields)
        elif version.value == before.value - 1:
            queued = known.has_waited and before.writer not in (who, "")
            cluster.report(who, "sold", stock=version.value, level=known.level, queued=queued)
        else:
            return
        cluster.update(SERVER, sold=cluster.state(SERVER)["sold"] + 1)
        known.stock, known.has_waited = None, False

    def vets_on_call(self) -> int:
        return sum(one.value for one in self.current if one.table == "vet")

    def has_read(self, who: str, query: str) -> None:
        known, words = self.knowledge[who], re.findall(r"\w+", query.lower())
        if "product" in words:
            products = {one.name: one for one in self.current if one.table == "product"}
            known.stock = products.get(PRODUCT)
        if "vet" in words:
            known.vets = self.vets_on_call()

    async def reset(self) -> None:
        cluster = self.cluster
        async with self.looking, asyncio.timeout(10):
            for who in PEOPLE:
                shell = cluster.terminals[who].shell
                assert isinstance(shell, Psql)
                shell.sessions[SERVER].close()
                self.knowledge[who] = Knowledge()
                cluster.update(who, **SESSION_STATE)
            await self.admin.run(END_SESSIONS)
            while (await self.admin.ask("CALL inspect.reset()")).error:  # a lock is still held
                await asyncio.sleep(0.1)
            cluster.update(SERVER, sold=0, aborts=0)
        await self.probe(SERVER)
        cluster.report(SERVER, "tables_reset")


class SessionPsql(Psql):
    system: Transactions
    timeout_s = RUN_S  # a statement waits for the other session, however slowly its user reads

    def explain(self, error: SqlError, printed: str) -> CommandError:
        if error.code == "42501" and error.message.endswith(versions.TABLES):
            reason = "the lab draws this table. You can insert rows, and update their second column"
            return CommandError(f"{printed}\n{NotAllowed('This', reason)}")
        return super().explain(error, printed)

    async def ran(self, statement: str, result: Result) -> None:
        cluster, system, who, status = self.cluster, self.system, self.name, self.session.status
        verb, known = statements.verb_of(statement), system.knowledge[who]
        with suppress(SqlError):  # a student may have locked a table
            await system.probe(SERVER)
        if status != FAILED:
            known.level = await self.session.value("SHOW transaction_isolation")
        if status == IDLE:
            known.has_waited = False
        error = result.error
        cluster.update(
            who,
            state={IDLE: "idle", FAILED: "aborted"}.get(status, "in a transaction"),
            level="" if status == IDLE else known.level,
            outcome=f"error {error.code}" if error else _outcome(result),
        )
        if error and error.code in ERRORS:
            cluster.update(SERVER, aborts=cluster.state(SERVER)["aborts"] + 1)
            cluster.report(who, ERRORS[error.code])
        elif not error and verb in statements.QUERIES:
            system.has_read(who, statement)
            cluster.report(who, "selected")
        elif note := {"UPDATE": "updated", "COMMIT": "committed"}.get(result.tag.split(" ")[0]):
            cluster.report(who, note)


def _outcome(result: Result) -> str:
    is_one_value = len(result.rows) == len(result.columns) == 1
    return f"read {result.rows[0][0]}"[:16] if is_one_value else result.tag[:16]

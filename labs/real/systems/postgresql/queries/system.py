"""Loads the shop's page, and again whenever the student has changed something."""

import asyncio
import re
from collections.abc import Mapping
from typing import Any, ClassVar

from labs.engine.definition import Setup
from labs.real.cluster import Cluster
from labs.real.console import Text
from labs.real.errors import CommandError
from labs.real.journal import nodes
from labs.real.systems.postgresql import plans, statements
from labs.real.systems.postgresql.client import IDLE, Result
from labs.real.systems.postgresql.psql import Psql
from labs.real.systems.postgresql.queries.measuring import RELATIONS_MAX, Measurement, Meter
from labs.real.systems.postgresql.queries.pages import PAGES
from labs.real.systems.postgresql.server import PostgreSQL

SERVER = "pg"
LOAD_S = 30
SQL_SHOWN = 200
WRITING = re.compile(
    r"\b(INTO|UPDATE|DELETE|CREATE)\b", re.IGNORECASE
)  # also after EXPLAIN ANALYZE
READING = ("SELECT", "TABLE", "VALUES", "SHOW", "SET", "RESET", "EXPLAIN")


def setup(parameters: Mapping[str, Any]) -> Setup:
    return nodes({SERVER: {"ready": False, "queries": []}})


class Queries(PostgreSQL):
    probe_s = 0.2

    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        limits = {"statement_timeout": "5s", "lock_timeout": "500ms"}
        self.meter = Meter(self.session(SERVER, "shop", **limits), self.superuser(SERVER))
        self.page = PAGES[cluster.parameters["page"]]
        self.own_sql = ""  # replaces the first query
        self.measured: list[Measurement] = []
        self.quiet = asyncio.Lock()  # a statement of the console would disturb a measurement

    def settings(self, id: str) -> Mapping[str, object]:
        # A scan of a table that is larger than a quarter of the buffers would reuse a few of them.
        return {"shared_buffers": "32MB", "wal_level": "minimal", "max_wal_senders": 0}

    async def prepare(self) -> None:
        await self.cluster.until(lambda: self.cluster.state(SERVER)["ready"])

    async def probe(self, id: str) -> Mapping[str, Any]:
        is_ready = self.cluster.state(id)["ready"] or await self.meter.superuser.value("SELECT 1")
        return {"ready": bool(is_ready)}

    async def workload(self) -> None:
        await self.load()

    async def load(self) -> None:
        async with self.quiet:
            await self.measure()
        shown = [
            one.summary() | {"sql": self.text_of(one), "touched": one.touched[:RELATIONS_MAX]}
            for one in self.measured
        ]
        self.cluster.update(SERVER, queries=shown)
        first = self.measured[0]
        summaries = {one.query.name: one.summary() for one in self.measured}
        self.cluster.report(
            SERVER, "page_loaded", buffers=first.buffers, verdict=first.verdict, queries=summaries
        )
        self.cluster.hurry()

    async def measure(self) -> None:
        try:
            async with asyncio.timeout(LOAD_S):
                self.measured = [
                    await self.meter.measure(query, "" if number else self.own_sql)
                    for number, query in enumerate(self.page)
                ]
        except TimeoutError as error:  # a query has ignored the statement timeout
            self.own_sql = ""
            await self.end_backend(SERVER, self.meter.student.pid)
            raise CommandError("The page took too long, so it has its own query again.") from error

    def text_of(self, one: Measurement, most: int = SQL_SHOWN) -> str:
        each = f"; then for each row: {one.query.for_each_row}" if one.plans[1:] else ""
        return " ".join(f"{one.sql}{each}".split())[:most]


class PagePsql(Psql):
    system: Queries
    timeout_s = 20
    commands: ClassVar[dict[str, str]] = {
        "page": r"\page shows the queries of the shop's page with their plans.",
        "use": r"\use SELECT ... replaces the page's first query, and \use alone restores it.",
    }
    has_changed = False

    async def execute(self, line: str) -> None:
        try:
            async with self.system.quiet:
                await super().execute(line)
        finally:
            if self.has_changed and self.session.status == IDLE:
                self.has_changed = False
                self.cluster.spawn(self.system.load())

    async def ran(self, statement: str, result: Result) -> None:
        is_reading = statements.verb_of(statement) in READING and not WRITING.search(statement)
        self.has_changed |= not result.error and not is_reading

    async def do_page(self, argument: str) -> None:
        for one in reversed(self.system.measured):  # so that the first one stays in view
            self.print(Text(f"{one.query.title}: {self.system.text_of(one, 1000)}", "notice"))
            for plan in one.plans[:2]:
                self.print(plans.tree(plan))
            if one.error:
                self.print(Text(one.error, "error"))
        self.cluster.report(SERVER, "explained")

    async def do_use(self, sql: str) -> None:
        found = statements.split(sql)
        if sql.startswith("\\") or any(
            statements.verb_of(one) not in statements.QUERIES for one in found
        ):
            raise CommandError(r"\use takes one query, such as a SELECT.")
        if found and (error := (await self.ask(f"EXPLAIN {found[0]}", 1, is_observed=False)).error):
            raise error  # at once, and not only when the page loads
        self.system.own_sql, self.has_changed = "".join(found), True
        self.print(f"The page now uses {'your' if found else 'its original'} query.")

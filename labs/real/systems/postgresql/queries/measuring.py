"""Measures a query of a page in buffers, which do not depend on the machine or its load.

The shared buffers are emptied before the query, so what they hold afterwards is what it touched.
A read runs once before that, because a first run also reads the catalogue and each index's header.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from dataclasses import dataclass, field
from typing import Any, NamedTuple

import msgspec

from labs.real.systems.postgresql import plans
from labs.real.systems.postgresql.client import Session, SqlError
from labs.real.systems.postgresql.queries.pages import SIZES, Query

ROWS_MAX = 200
SAMPLE_MAX = 24  # letters
SLICES, RELATIONS_MAX = 80, 4  # of a relation's strip, and how many are drawn
EXPLAIN = "EXPLAIN (ANALYZE, TIMING OFF, FORMAT JSON) "
EVICT = "SELECT inspect.pg_buffercache_evict_all()"
TOUCHED = f"""
    SELECT relname, relkind, blocks, count(*),
        string_agg(DISTINCT (relblocknumber * {SLICES} / blocks)::text, ' ')
    FROM inspect.pg_buffercache JOIN pg_class USING (relfilenode),
        LATERAL (SELECT greatest(1, pg_relation_size(oid) / 8192)) AS size (blocks)
    WHERE relnamespace = 'public'::regnamespace AND relforknumber = 0
    GROUP BY 1, 2, 3 ORDER BY 4 DESC, 1"""  # noqa: S608
COMPLETE = "SELECT " + " AND ".join(  # noqa: S608
    f"(SELECT count(*) FROM {table}) >= {size}"  # noqa: S608
    for table, size in SIZES.items()
)
WRONG, COPIED, SHRUNK = "wrong or stale rows", "reads a copy", "rows were deleted"


class Strip(NamedTuple):
    name: str
    kind: str  # pg_class.relkind
    blocks: int
    touched: int
    marks: str  # 1 or 0 for each slice


class ShownQuery(msgspec.Struct):
    """What the picture gets of a query, besides the fields of `Measurement.summary`."""

    sql: str
    touched: list[Strip]


@dataclass(slots=True)
class Measurement:
    query: Query
    sql: str
    plans: list[plans.Node] = field(default_factory=list)  # one for each round trip
    touched: list[Strip] = field(default_factory=list)
    problem: str = ""  # why the page cannot use the result
    error: str = ""
    # The last value of the first row, as the page has it and as the tables do.
    sample: tuple[str, ...] = ()

    @property
    def buffers(self) -> int:
        return sum(map(plans.buffers, self.plans))

    @property
    def verdict(self) -> str:
        if self.problem:
            return self.problem
        if self.buffers > self.query.budget:
            return "over budget"
        return "N+1 queries" if len(self.plans) > 1 else "ok"

    def summary(self) -> dict[str, Any]:
        return {
            "name": self.query.name,
            "title": self.query.title,
            "buffers": self.buffers,
            "blocks": sum(strip.touched for strip in self.touched),
            "sample": self.sample,
            "budget": self.query.budget,
            "rows": sum(map(plans.rows_read, self.plans)),
            "queries": len(self.plans),
            "verdict": self.verdict,
            "views": sum(strip.kind == "m" for strip in self.touched),
        }


class Meter:
    def __init__(self, student: Session, superuser: Session) -> None:
        self.student, self.superuser = student, superuser

    async def measure(self, query: Query, own_sql: str = "") -> Measurement:
        found = Measurement(query, own_sql or query.sql)
        for_each_row = "" if own_sql else query.for_each_row
        try:
            if not query.writes:
                async with self.rolled_back():
                    await self.student.value(EXPLAIN + found.sql)
            async with self.rolled_back():
                requests = [(found.sql,)] + [
                    (for_each_row, row[-1])
                    for row in (await self.rows(found.sql) if for_each_row else ())
                ]
                await self.superuser.run(EVICT)
                for sql, *parameters in requests:
                    plan = await self.student.value(EXPLAIN + sql, *parameters)
                    found.plans.append(plans.root_of(plan))
                found.touched = [_strip(*row) for row in await self.superuser.run(TOUCHED)]
            if not query.writes:
                found.problem = await self.problem_of(query, own_sql)
            if query.sample_title:
                found.sample = await self.sample_of(query, own_sql)
        except SqlError as error:
            found.problem, found.error = f"error {error.code}", str(error)
        return found

    async def problem_of(self, query: Query, own_sql: str) -> str:
        if await self.student.value(COMPLETE) != "t":
            return SHRUNK
        for change, problem in (("", WRONG), (query.change, COPIED)) if own_sql else ():
            async with self.rolled_back():
                await self.student.run(change)
                right = await self.rows(query.reference or query.sql)
                if await self.rows(own_sql) != right:
                    return problem
        return ""

    async def sample_of(self, query: Query, own_sql: str) -> tuple[str, ...]:
        async with self.rolled_back():
            right = await self.rows(query.reference or query.sql)
            shown = await self.rows(own_sql) if own_sql else right
        return tuple(one[0][-1][:SAMPLE_MAX] if one and one[0] else "" for one in (shown, right))

    async def rows(self, sql: str) -> list[list[str]]:
        return await self.student.run(sql, rows_max=ROWS_MAX)

    @asynccontextmanager
    async def rolled_back(self) -> AsyncIterator[None]:
        await self.student.run("BEGIN")
        try:
            yield
        finally:
            if self.student.streams:
                await self.student.run("ROLLBACK")


def _strip(name: str, kind: str, blocks: str, count: str, slices: str) -> Strip:
    """A relation with fewer blocks than slices fills several slices with each block."""
    starts, width = set(map(int, slices.split())), -(-SLICES // int(blocks))
    marks = (any(at - back in starts for back in range(width)) for at in range(SLICES))
    return Strip(name, kind, int(blocks), int(count), "".join("01"[one] for one in marks))

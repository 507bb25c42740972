"""One database that keeps several versions of each row, with four isolation levels.

Writes stay in memory until the commit, which brings them to disk in one record.

- Read uncommitted sees the writes of open transactions too.
- Read committed sees what is committed at the moment of each query.
- Repeatable read is snapshot isolation: all queries see what was committed at the first one, and of
  two writers of a row the first to commit wins.
- Serializable also aborts a writer if a commit since its snapshot changed what it read or searched.

Sources: Berenson and others, "A Critique of ANSI SQL Isolation Levels", 1995, section 4.2; Kung and
Robinson, "On Optimistic Methods for Concurrency Control", 1981, for the check at the commit.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

import msgspec

from labs.catalog.transactions import messages as m
from labs.catalog.transactions.server import AFTER, BEFORE, COMMITTED, HALFWAY, DataRow, Server
from labs.catalog.transactions.stories import STORIES, finds
from labs.engine.node import Context

LEVELS = ("read uncommitted", "read committed", "repeatable read", "serializable")
READ_UNCOMMITTED, READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE = LEVELS


class Transaction(msgspec.Struct):
    snapshot: int  # the length of the log at its first query
    reads: tuple[str, ...] = ()
    searches: tuple[str, ...] = ()
    writes: tuple[m.Row, ...] = ()


def newest(versions: Iterable[m.Row]) -> tuple[m.Row, ...]:
    return tuple({row.key: row for row in versions}.values())


def in_words(rows: Iterable[m.Row]) -> str:
    return ", ".join(f"{row.key} = {row.value}" for row in rows) or "no rows"


class VersionRow(NamedTuple):
    key: str
    value: int
    writer: str
    is_committed: bool


class Database(Server):
    ROLE = "database"

    class Disk(msgspec.Struct):
        boot: int = 0
        start: m.Start = m.Start(0, "", "")
        log: tuple[m.Row, ...] = ()  # all versions of this round, oldest first
        committed: tuple[str, ...] = ()

    class Memory(Server.Memory):
        open: dict[str, Transaction] = {}
        answers: dict[str, m.Answer] = {}  # the last one of each transaction, for repeated queries

    disk: Disk
    memory: Memory

    def on_start(self, ctx: Context) -> None:
        self.disk.boot += 1
        ctx.sync()
        if self.disk.boot > 1:
            ctx.note("recovered", found=in_words(newest(self.disk.log)))

    def on_received(self, src: str, body: m.Query, ctx: Context) -> None:
        if body.start.round < self.disk.start.round:
            return
        if body.start.round > self.disk.start.round:
            self.begin_round(body.start, ctx)
        answer = self.memory.answers.get(body.transaction)
        if answer is None or answer.number < body.number:
            status, rows = self.execute(body, ctx)
            answer = m.Answer(body.transaction, body.number, self.disk.boot, status, rows)
            self.memory.answers[body.transaction] = answer
            self.record_query(body, answer)
        if not self.memory.hangs:
            ctx.send(src, answer)

    def begin_round(self, start: m.Start, ctx: Context) -> None:
        rows = tuple(m.Row(*row) for row in STORIES[start.story].rows.items())
        self.disk = self.Disk(self.disk.boot, start, rows)
        self.memory = self.Memory(hang_at=self.memory.hang_at)
        ctx.sync()

    def execute(self, query: m.Query, ctx: Context) -> tuple[str, tuple[m.Row, ...]]:
        name = query.transaction
        if name in self.disk.committed:
            return COMMITTED, ()
        if query.number == 0:
            self.memory.open[name] = Transaction(len(self.disk.log))
        elif query.boot != self.disk.boot:
            return "forgotten", ()
        match query.verb:
            case "commit":
                return self.commit(name, ctx), ()
            case "rollback":
                del self.memory.open[name]
                return "rolled back", ()
            case "write":
                self.write(m.Row(query.key, query.value, name), ctx)
                return "ok", ()
        return "ok", self.read(self.memory.open[name], query)

    def read(self, transaction: Transaction, query: m.Query) -> tuple[m.Row, ...]:
        versions = (*self.visible(transaction), *transaction.writes)
        rows = newest(row for row in versions if finds(query, row.key))
        if query.verb == "search":
            transaction.reads += tuple(row.key for row in rows)
            transaction.searches += (query.key,)
        else:
            transaction.reads += (query.key,)  # also without a row: another may insert it
        return rows

    def visible(self, transaction: Transaction) -> tuple[m.Row, ...]:
        level, log = self.disk.start.level, self.disk.log
        if level == READ_UNCOMMITTED:
            return (*log, *self.uncommitted())
        return log if level == READ_COMMITTED else log[: transaction.snapshot]

    def uncommitted(self) -> list[m.Row]:
        return [row for one in self.memory.open.values() for row in one.writes]

    def write(self, row: m.Row, ctx: Context) -> None:
        if self.follows("write_at_commit"):
            self.memory.open[row.writer].writes += (row,)
        else:
            self.disk.log += (row,)
            ctx.sync()
        self.hangs_at(HALFWAY, ctx)

    def commit(self, name: str, ctx: Context) -> str:
        if self.hangs_at(BEFORE, ctx):
            return "hangs"
        transaction = self.memory.open.pop(name)
        if row := self.conflict(transaction):
            ctx.note("conflict", transaction=name, key=row.key, winner=row.writer)
            return "conflict"
        self.disk.log += transaction.writes
        self.disk.committed += (name,)
        if self.follows("sync_commit"):
            ctx.sync()
        ctx.note("committed", transaction=name, rows=in_words(newest(self.disk.log)))
        self.hangs_at(AFTER, ctx)
        return COMMITTED

    def conflict(self, transaction: Transaction) -> m.Row | None:
        """A version that is newer than the snapshot and forbids the commit."""
        level = self.disk.start.level
        if level in (READ_UNCOMMITTED, READ_COMMITTED) or not transaction.writes:
            return None
        keys: list[str] = []
        prefixes: tuple[str, ...] = ()
        if self.follows("first_committer_wins"):
            keys += (row.key for row in transaction.writes)
        if level == SERIALIZABLE and self.follows("check_reads"):
            keys += transaction.reads
            prefixes = transaction.searches if self.follows("check_searches") else ()
        since = self.disk.log[transaction.snapshot :]
        return next((row for row in since if row.key in keys or row.key.startswith(prefixes)), None)

    def record_query(self, query: m.Query, answer: m.Answer) -> None:
        step = f"{query.verb} {query.key}".strip()
        if query.verb == "write":
            self.record(query.transaction, f"{step} = {query.value}", answer.status)
        else:
            result = in_words(answer.rows) if answer.status == "ok" else answer.status
            self.record(query.transaction, step, result)

    def total(self) -> int:
        return sum(row.value for row in newest(self.disk.log))

    def snapshot(self) -> dict[str, Any]:
        story = STORIES.get(self.disk.start.story)
        rows = [
            DataRow(
                row.key, row.value, f"committed by {row.writer}" if row.writer else "as at first"
            )
            for row in newest(self.disk.log)
        ]
        rows += (
            DataRow(r.key, r.value, f"written by {r.writer}, not committed")
            for r in self.uncommitted()
        )
        says = f"{self.total()} {story.total}" if story else "idle"
        versions = [VersionRow(row.key, row.value, row.writer, True) for row in self.disk.log]
        versions += (
            VersionRow(row.key, row.value, row.writer, False) for row in self.uncommitted()
        )
        return self.shown(
            says,
            rows=tuple(rows),
            journal=self.memory.journal,
            round=self.disk.start.round,
            versions=tuple(versions),
        )

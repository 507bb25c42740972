"""The labs on real PostgreSQL: their scenarios, their console and their challenges."""

import asyncio
import json
import struct
from types import SimpleNamespace

import pytest

from labs.real import command
from labs.real.errors import CommandError
from labs.real.systems.postgresql import (
    LABS,
    QUERIES,
    REPLICATION,
    TRANSACTIONS,
    client,
    statements,
)
from labs.real.systems.postgresql.queries import scripts as queries
from labs.real.systems.postgresql.replication import scripts as replication
from labs.real.systems.postgresql.replication import wire
from labs.real.systems.postgresql.transactions import scripts as transactions
from tests.real.loops import in_a_loop, in_a_thread, run

pytestmark = pytest.mark.quick


def play(lab, scenario, script=None):
    played = run(command.play(lab, scenario, script=script))
    assert played.cluster.ending == command.COMPLETE, notes(played, "trouble")
    return played


def rows(played, kind):
    found = (row for chunk in played.chunks for row in json.loads(chunk.events))
    return [row[3:] for row in found if row[0] == kind]


def notes(played, wanted):
    return [
        {"node": node, **fields} for node, name, fields in rows(played, "note") if name == wanted
    ]


def printed(played):
    blocks = [one["block"] for one in notes(played, "printed")]
    return [str(block.get("text") or block.get("rows") or block.get("steps")) for block in blocks]


def violated(played):
    return [name for name, *_ in rows(played, "check")]


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_the_command_shows_lost_commits_with_their_evidence_and_exits_with_1(capsys):
    status = in_a_thread(command.main, ["postgresql", "--scenario", "lost-commits"], "real")
    said = capsys.readouterr().out
    assert status == command.VIOLATED
    assert "\nPostgreSQL 18." in said and "One primary: holds." in said
    assert "Durability: violated. Lost commits: The primary pg-2 lacks" in said


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_dropped_table_comes_back_and_a_synchronous_failover_loses_nothing():
    async def script(user):
        await replication.dropped_table(user)
        await replication.safe_failover(user)
        await user.type("pg-2", replication.BUY.format("Ana"))
        await user.do("heal")
        await user.do("rebuild", node="pg-1")
        await user.see("rebuilt")
        await user.type("pg-1", replication.BUY.format("Ben"))

    played = play(REPLICATION, "archiving", script)
    (removed,), (copied,) = notes(played, "orders_removed"), notes(played, "copied_back")
    assert copied["count"] == removed["count"] >= 5 and copied["missing"] == 0
    assert violated(played) == [] and played.cluster.goals["lose-nothing"].met
    assert not played.cluster.goals["undo-a-delete"].met  # the shop had taken no newer orders
    assert played.cluster.state("pg-1")["buyer"] == "Ana"
    assert "read-only transaction" in printed(played)[-1]
    assert printed(played)[-1].endswith("another node: select the primary, pg-2.")
    details = [body[1] for *_, body in rows(played, "message") if body[0] == "XLogData"]
    assert any("Heap INSERT, Btree INSERT_LEAF, COMMIT" in one for one in details)


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_a_standby_that_is_killed_just_after_it_has_confirmed_an_order_shows_that_order():
    async def script(user):
        cluster = user.cluster
        await user.do("synchronous_commit", level="on")
        await user.do("slow_link", **replication.LINK, ms=600)
        await replication.orders(user, 4)
        async with cluster.system.probing["pg-2"]:
            await asyncio.sleep(0.9)  # the confirmation is on its way back
            await user.do("crash", node="pg-2")
        await replication.blocked_commit(user)

    cluster = play(REPLICATION, "free", script).cluster
    assert cluster.state("pg-2")["held"] == cluster.state("shop")["acknowledged"]


# Each is harmless if it succeeds, because it can reach only the jail that the test has made.
BEYOND_THE_ROLE = (
    "COPY product TO '/data/copy'",
    "COPY product TO PROGRAM 'true'",
    "SELECT pg_read_file('/data/pg_hba.conf')",
    "SELECT lo_import('/data/pg_hba.conf')",
    "SELECT set_config('work_mem', '5MB', false)",
    "UPDATE pg_settings SET setting = '5MB' WHERE name = 'work_mem'",
    "SELECT pg_cancel_backend(pg_backend_pid())",
    "SELECT inspect.get_raw_page('product', 0)",
    "ALTER SYSTEM SET work_mem = '5MB'",
    "SET ROLE postgres",
    "CREATE EXTENSION hstore",
    "DO 'BEGIN END'",
    "CREATE FUNCTION one() RETURNS int RETURN 1",
    "DROP TABLE product",
)


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_sessions_show_each_anomaly_and_the_server_is_the_second_wall():
    async def script(user):
        await transactions.sell_twice(user, "REPEATABLE READ")
        await transactions.reset(user)
        await transactions.sign_off_twice(user, "SERIALIZABLE")
        await transactions.reset(user)
        await transactions.deadlock(user)
        await transactions.run(
            user, "Ana", f"BEGIN; {transactions.READ_STOCK}; {transactions.SELL}"
        )
        await transactions.block(user, "Ben", transactions.SELL)
        await user.do("interrupt", console="Ben")
        await transactions.answered(user)
        await transactions.block(user, "Ben", f"{transactions.READ_STOCK}; {transactions.SELL}")
        await transactions.run(user, "Ana", "COMMIT")
        await transactions.answered(user)
        assert user.cluster.goals["sell-safely"].met
        assert not any(one.violated for one in user.cluster.invariants)
        await transactions.reset(user)
        await transactions.run(user, "Ana", "INSERT INTO product VALUES ('apron', 3)")
        shown = [row[1] for row in user.cluster.state("pg")["rows"] if row[0] == "product"]
        assert shown == ["calendar", "apron"] and not user.cluster.state("pg")["longer_tables"]
        await transactions.run(
            user, "Ana", "INSERT INTO product VALUES ('b', 1), ('c', 1), ('d', 1)"
        )
        assert user.cluster.state("pg")["longer_tables"] == ["product"]
        await transactions.sell_twice(user, "READ COMMITTED")
        await transactions.sign_off_twice(user, "REPEATABLE READ")
        for line in (
            "SELECT repeat('x', 2000000)",
            "SELECT generate_series(1, 1000000000)",
            r"\d vet",
            "INSERT INTO product VALUES (repeat('x', 200), 1)",
            "INSERT INTO account SELECT n::text, n FROM generate_series(1, 5000) n",
            "DELETE FROM product",
            "SELECT 'a;<b>é', NULL -- ; DO",
        ):
            await transactions.run(user, "Ana", line)
        session = user.cluster.system.session("pg", "test")
        codes = [getattr((await session.ask(sql)).error, "code", sql) for sql in BEYOND_THE_ROLE]
        assert codes == ["42501"] * len(BEYOND_THE_ROLE)
        assert (await session.ask("SELECT 1; SELECT 2")).error.code == "42601"
        session.close()

    played = play(TRANSACTIONS, "sales", script)
    said = "\n".join(printed(played))
    assert [one["node"] for one in notes(played, "serialization_failure")] == ["Ben", "Ben"]
    assert len(notes(played, "deadlock")) == 1
    assert [(one["read"], one["stock"]) for one in notes(played, "lost_update")] == [(7, 6)]
    assert violated(played) == ["no-lost-update", "no-write-skew"]
    assert not played.cluster.goals["skew-anyway"].met
    for words in ("due to user request", "too large", "stops after 50 rows", "btree (name)"):
        assert words in said
    for words in ("at most 40 bytes", "must stay small", "because the lab draws this table"):
        assert words in said
    assert printed(played)[-1].endswith(" a;<b>é   | \n(1 row)")


def loads(played, name):
    return [one["queries"][name] for one in notes(played, "page_loaded")]


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
def test_buffers_tell_indexes_apart_and_a_page_cannot_be_cheated():
    lines = (
        *queries.LINES["indexes"][1],
        "CREATE TABLE copy AS SELECT id, total FROM orders WHERE customer_id = 42",
        r"\use SELECT * FROM copy ORDER BY id DESC LIMIT 10",
        r"\use SELECT 1, 2",
        "DELETE FROM orders WHERE id < 10",
    )
    played = play(QUERIES, "account", lambda user: queries.enter(user, lines))
    latest, inserts = loads(played, "latest"), loads(played, "checkout")
    assert [one["verdict"] for one in latest] == [
        *["over budget"] * 2,
        *["ok"] * 3,
        *("reads a copy", "wrong or stale rows", "rows were deleted"),
    ]
    assert [one["rows"] for one in latest[:3]] == [100_000, 10, 10]
    assert latest[0]["buffers"] > 10 * latest[1]["buffers"] > 20 * latest[2]["buffers"]
    assert [one["verdict"] for one in inserts[:4]] == ["ok", "ok", "over budget", "ok"]
    assert [one["buffers"] for one in latest[:4]] == [one["blocks"] for one in latest[:4]]
    assert "Seq Scan on orders" in printed(played)[3]
    assert not played.cluster.goals["cover-the-query"].met


@pytest.mark.full
@pytest.mark.needs("bubblewrap")
@pytest.mark.parametrize(
    ("lab", "challenge"),
    [pytest.param(lab, one, id=one.name) for lab in LABS for one in lab.challenges],
)
def test_the_solution_of_a_challenge_meets_it(lab, challenge):
    async def script(user):
        began_us = user.cluster.now_us
        for at_us, action, args in challenge.solution:
            await asyncio.sleep((began_us + at_us - user.cluster.now_us) / 1e6)
            assert not user.cluster.goals[challenge.name].met
            await user.do(action, **args)
        await user.until(lambda: user.cluster.goals[challenge.name].met, "the goal")

    play(lab, challenge.scenario, script)


@pytest.mark.parametrize(
    "line",
    [
        "COPY orders TO STDOUT",
        "DO $$ BEGIN END $$",
        "SELECT 1; load 'x'",
        "/* /* */ SELECT */ DO 'x'; CALL p()",
        "SELECT E'\\''; SET ROLE postgres",
        "CREATE FUNCTION f() RETURNS int RETURN 1",
        "CREATE TABLESPACE t LOCATION '/data'",
        "ALTER ROLE student SET work_mem = '5MB'",
        "SET work_mem = '5MB'",
        "SET lock_timeout.x = 1",
        "SET SESSION AUTHORIZATION postgres",
        "ſelect 1",
    ],
)
def test_the_console_runs_named_statements_only(line):
    with pytest.raises(CommandError):
        statements.split(line)


def test_a_line_is_split_at_semicolons_outside_of_quotes_and_comments():
    line = """begin;(select ';', ";", $a$;$a$, E'\\';') /* ; */;; create  unique index -- ; x"""
    expected = ["begin", """(select ';', ";", $a$;$a$, E'\\';')""", "create  unique index"]
    assert statements.split(line) == expected


@pytest.mark.parametrize(
    "answer",
    [b"D\xff\xff\xff\xff", b"D\0\0\0\0", b"N\0\0\x10\x04%b" % bytes(4096) * 200],
    ids=["a huge message", "an impossible length", "endless notices"],
)
@in_a_loop
async def test_the_client_gives_up_on_an_answer_that_is_too_large(answer):
    async def connect(node, port):
        reader = asyncio.StreamReader()
        reader.feed_data(b"Z\0\0\0\5I" + answer)
        reader.feed_eof()
        return reader, SimpleNamespace(write=len, close=lambda: None)

    session = client.Session(SimpleNamespace(connect=connect), "pg")
    with pytest.raises(CommandError, match="too large"):
        await session.ask("SELECT 1")
    assert session.streams is None


@pytest.mark.parametrize("step", [1, 7, 100_000])
def test_wal_records_are_named_across_pages_however_the_bytes_are_split(step):
    def record(manager, size):
        return struct.pack("<I12xBB6x", size, 0, manager).ljust((size + 7) // 8 * 8, b"\1")

    records = record(10, 8141) + record(11, 60) + record(1, 34)  # the second header is divided
    wal = bytes(40) + records[:8152] + bytes(24) + records[8152:]
    reader = wire.Records()
    pieces = (reader.names((1 << 20) + at, wal[at : at + step]) for at in range(0, len(wal), step))
    assert [name for names in pieces for name in names] == [
        "Heap INSERT",
        "Btree INSERT_LEAF",
        "COMMIT",
    ]

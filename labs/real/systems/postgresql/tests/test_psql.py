"""The SQL console, and the jail of the real psql."""

import re
import socket

import pytest

from labs.real.systems.postgresql import QUERIES, TRANSACTIONS, psql, statements
from tests.real.consoles import (
    expect_outputs,
    list_not_refused,
    play_script,
    type_lines,
    type_without_servers,
)

pytestmark = pytest.mark.quick

# PostgreSQL does not look for signals while it matches this pattern, which takes minutes.
STUBBORN = "SELECT repeat('a', 600000) LIKE '%' || repeat('a', 300000) || 'b'"
ACTIVE = (
    "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'psql' AND state = 'active'"
)


async def use_psql(user):
    await expect_outputs(
        user,
        "pg",
        ("shop=> SELECT 1 -- it's one; or\nshop-> + 1 AS n;", " n \n---\n 2\n(1 row)"),
        ("\\x\nSELECT 'é' AS a\n\\x", "Expanded display is on.\n-[ RECORD 1 ]\na | é\n"
         "Expanded display is off."),
        (r"\pset null (null)", 'Null display is "(null)".'),
        (r"SELECT NULL AS a \gx", "-[ RECORD 1 ]\na | (null)"),
        ("SELECT nope", 'ERROR:  column "nope" does not exist\nLINE 1: SELECT nope\n'
         + "^".rjust(16)),
    )  # fmt: skip
    lines = ("BEGIN; CREATE TABLE mine (a int)", r"\d mine", r"\dt+", r"\l", r"\q", r"\d mine")
    _, mine, tables, databases, _, gone = await type_lines(user, "pg", *lines)
    assert 'Table "public.mine"' in mine.output and "Did not find" in gone.output
    assert re.search(r"orders +\| table \| student .* kB", tables.output)
    assert " shop | postgres | UTF8" in databases.output
    lines = (r"\timing", "EXPLAIN ANALYZE SELECT * FROM orders", r"\h ABORT", r"\timing")
    _, plan, syntax, _ = await type_lines(user, "pg", *lines)
    assert re.search(r"Seq Scan on orders  \(cost=.*\(actual time=", plan.output)
    assert re.search(r"Execution Time: .*\nTime: [\d.]+ ms$", plan.output, re.DOTALL)
    assert "abort the current transaction" in syntax.output


async def rewrite_large_tables(user):
    await expect_outputs(
        user,
        "pg",
        ("alter table orders alter column id type bigint", "ALTER TABLE"),
        ("create table c as select * from orders", "SELECT 100000"),
        ("create materialized view m as select * from orders", "SELECT 100000"),
    )


async def try_to_leave_the_jail(user, folder):
    """Past the console's list. All of it aims at what the test has made."""
    (folder / "secret").write_text(r"\echo the secret was read")
    with socket.create_server(("127.0.0.1", 0)) as listener:
        listener.setblocking(False)
        for line in (
            rf"\! echo > {folder}/made",
            rf"\echo `echo > {folder}/made`",
            rf"\o {folder}/made",
            rf"\i {folder}/secret",
            rf"\c 'hostaddr=127.0.0.1 port={listener.getsockname()[1]} connect_timeout=2'",
        ):
            output = await user.cluster.system.psql.run([line], psql.refuse_query)
            assert "was read" not in output
        with pytest.raises(BlockingIOError):
            listener.accept()
    assert not (folder / "made").exists()


async def wait_for_work(user, jail):
    """Until the statement is past `repeat`, which can still be cancelled."""
    before_s = jail.usage().processor_s
    await user.until(lambda: jail.usage().processor_s > before_s + 0.3, "the pattern")


async def stop_statements(user):
    cluster = user.cluster
    session = cluster.system.superuser("pg")
    for line, said in (("SELECT pg_sleep(60)", "due to user request"), (STUBBORN, "was restarted")):
        await user.type("pg", line, wait=False)
        while await session.value(ACTIVE) == "0":
            pass
        if line == STUBBORN:
            await wait_for_work(user, cluster.machines["pg"].jail)
        await user.do("interrupt")
        assert said in "".join([(await user.see("printed")).fields["block"].text for _ in "12"])
        await cluster.terminals["psql"].lines.join()
        assert await session.value(ACTIVE) == "0"
    endless = "SELECT repeat('x', 600000), pg_sleep(60 * (n / 3)) FROM generate_series(1, 3) n"
    [entry] = await type_lines(user, "pg", endless)
    assert "too large" in entry.output and await session.value(ACTIVE) == "0"
    session.close()


@pytest.mark.slow
@pytest.mark.needs("bubblewrap")
def test_the_documented_commands_work_and_no_statement_outlives_its_console(tmp_path):
    async def script(user):
        await use_psql(user)
        await try_to_leave_the_jail(user, tmp_path)
        await stop_statements(user)
        await rewrite_large_tables(user)

    play_script(QUERIES, script)


def test_what_needs_files_code_or_rights_is_refused_with_a_reason():
    verbs = [f"{word} x" for word in statements.REFUSED]
    objects = [f"{verb} {word} x" for word in statements.REFUSED for verb in ("CREATE", "DROP")]
    others = ["CREATE OR REPLACE FUNCTION f()", "SET work_mem = '5MB'", "SET ROLE postgres"]
    backslashes = [rf"\{name}" for name in psql.REFUSED] + [r"\!true", r"\g |true", r"\set x y"]
    lines = [*verbs, *objects, *others, *backslashes]
    assert list_not_refused(TRANSACTIONS, lines) == []


def test_psql_gets_no_argument_that_it_would_expand():
    names = (*psql.LISTED, "x", "a", "t", "pset", "echo", "sf", "sv", "z", "set VERBOSITY")
    lines = [rf"\{name} {word}" for name in names for word in ("`true`", ":DBNAME", r"'a\b'")]
    assert list_not_refused(TRANSACTIONS, lines) == []


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("selct 1", 'Unknown command "selct". Did you mean SELECT?'),
        ("create tabel a ()", "Did you mean CREATE TABLE?"),
        ("SET enable_seqscn = off", "Did you mean enable_seqscan?"),
        (r"\timng", r"Did you mean \timing?"),
        ("SELECT 1 /* /* */", "is not closed"),
    ],
)
def test_a_mistake_is_explained(line, said):
    [entry] = type_without_servers(TRANSACTIONS, line)
    assert entry.refused and said in entry.output

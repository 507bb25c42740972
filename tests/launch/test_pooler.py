"""The site behind a real PgBouncer, which runs each transaction in the next of its sessions."""

import io
import socket
import threading
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from importlib import import_module

import psycopg
import pytest
from django.core.management import CommandError, call_command
from django.db import connection

from academy.accounts.models import User
from academy.jobs.advisory_lock import lock_until_commit, try_advisory_lock
from academy.management.commands import prepare
from academy.operations.launch.ports import free_port
from academy.operations.launch.processes import Program
from academy.operations.launch.processes.account import server_account
from academy.operations.testing.debian_packages import find_system_program
from academy.web import lock_waits
from labs.queries import fetch_rows

pytestmark = [
    pytest.mark.slow,
    pytest.mark.needs("pgbouncer"),
    pytest.mark.django_db(transaction=True),
]
SESSIONS = 3
CONFIG = """
[databases]
{NAME} = host={HOST} port={PORT} user={USER} password={PASSWORD}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = {port}
unix_socket_dir =
auth_type = any
pool_mode = {mode}
default_pool_size = {sessions}
server_round_robin = 1
"""


def is_listening(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def reconnect(**settings):
    connection.close()
    connection.close_pool()
    connection.settings_dict.update(settings)


@pytest.fixture
def start_pooler(transactional_db, children, tmp_path, eventually):
    """Puts PgBouncer between this process and its database."""

    def start(mode):
        program, account, port = find_system_program("pgbouncer"), server_account(), free_port()
        config = tmp_path / "pgbouncer.ini"
        config.write_text(CONFIG.format(**direct, port=port, mode=mode, sessions=SESSIONS))
        command = [program, *(["--user", account.name] if account else []), str(config)]
        log = tmp_path / "pgbouncer.log"
        children.start(
            Program(name="pgbouncer", command=command, environment={}, log=log, directory=tmp_path)
        )
        eventually("PgBouncer", lambda: is_listening(port))
        reconnect(HOST="127.0.0.1", PORT=port)
        return f"host=127.0.0.1 port={port} dbname={direct['NAME']} user={direct['USER']}"

    direct = dict(connection.settings_dict)
    yield start
    reconnect(**direct)


@pytest.fixture
def pooler(start_pooler):
    address = start_pooler("transaction")
    with ExitStack() as clients:  # so that it opens all of its sessions
        for _ in range(SESSIONS):
            clients.enter_context(psycopg.connect(address)).execute("SELECT 1")


def in_own_connection(work):
    try:
        return work()
    finally:
        connection.close()


def count_locks():
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT count(*) FROM pg_locks JOIN pg_database ON database = pg_database.oid "
            "WHERE locktype = 'advisory' AND datname = current_database()"
        )
        return cursor.fetchone()[0]


def test_the_job_queues_lock_admits_one_worker_and_is_released(pooler):
    def try_lock():
        with try_advisory_lock("marking 1") as locked:
            return locked

    with ThreadPoolExecutor() as threads, try_advisory_lock("marking 1") as mine:
        User.objects.create(username="alice")  # the holder commits its work meanwhile
        others = [threads.submit(in_own_connection, try_lock).result() for _ in range(SESSIONS)]
    assert (mine, others, count_locks()) == (True, [False] * SESSIONS, 0)
    assert try_lock()


def test_several_prepares_take_turns(pooler, monkeypatch):
    count, inside, overlaps = SESSIONS + 1, threading.Lock(), []
    together = threading.Barrier(count)

    def migrate(self, upgrade):
        is_alone = inside.acquire(blocking=False)
        overlaps.append(not is_alone)
        for _ in range(10 * SESSIONS + 1):
            User.objects.count()
        if is_alone:
            inside.release()

    def run():
        together.wait(60)
        call_command("prepare", "--without-static", stdout=io.StringIO())

    monkeypatch.setattr(prepare.Command, "migrate", migrate)
    monkeypatch.setattr(prepare, "call_command", lambda *args, **options: None)  # the course
    with ThreadPoolExecutor(count) as threads:
        list(threads.map(in_own_connection, [run] * count))
    assert (overlaps, count_locks()) == ([False] * count, 0)


def test_importing_the_benchmark_leaves_connections_alone():
    import_module("academy.operations.bench.asgi")
    assert "bench" not in connection._close.__module__


def test_prepared_statements_need_no_session(pooler):
    for n in range(SESSIONS + 1):
        assert fetch_rows("SELECT %(n)s::int", given={"n": n}) == [(n,)]
        assert fetch_rows("SELECT %(n)s::int", "SELECT -%(n)s::int", given={"n": n}) == [(-n,)]


def test_a_long_result_is_read_without_a_session(pooler):
    User.objects.bulk_create(User(username=f"user-{n}") for n in range(7))
    assert len(list(User.objects.iterator(chunk_size=2))) == 7


def test_without_a_pooler_statements_are_still_prepared():
    fetch_rows("SELECT 'direct'", given={})
    with connection.cursor() as cursor:
        cursor.execute("SELECT statement FROM pg_prepared_statements")
        assert ("SELECT 'direct'",) in cursor.fetchall()


def test_a_poolers_sessions_keep_their_own_keepalives(pooler):
    assert fetch_rows("SELECT source FROM pg_settings WHERE name = 'tcp_user_timeout'") == [
        ("default",)
    ]


def test_a_request_behind_a_pooler_stops_waiting_for_a_lock(pooler, monkeypatch):
    def wait_for_lock():
        lock_waits.on_wait.set(lambda: monkeypatch.setattr(lock_waits, "WAIT_S_MAX", 0))
        lock_until_commit("marking 1")

    with ThreadPoolExecutor() as threads, try_advisory_lock("marking 1"):
        waiter = threads.submit(in_own_connection, wait_for_lock)
        assert isinstance(waiter.exception(60), lock_waits.StillLocked)


def test_statement_mode_is_refused_at_the_start(start_pooler):
    start_pooler("statement")
    with pytest.raises(CommandError, match="Set its pool_mode to transaction or session"):
        call_command("prepare", "--without-static")

"""PostgreSQL and Redis for one run of the tests.

Django reads its settings before pytest knows which tests will run. So the addresses are fixed
first, and the servers start later or never. Until then their ports are bound without listening,
which refuses every connection and keeps other programs from taking them.
"""

import os
import secrets
import socket
import sys
import tempfile
from contextlib import ExitStack, suppress
from pathlib import Path

import psycopg

from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import Processes, Supervisor, error_message
from academy.operations.launch.processes.account import server_account
from academy.operations.launch.servers import private_postgresql, private_redis
from academy.runtime.paths import ROOT, command_line

TEMPLATE = "migrated"
TUNING = (
    # Uncommitted rows have no statistics, and the planner would compile what it overestimates.
    f"ALTER ROLE {private_postgresql.SITE} SET jit = off",
    f"ALTER ROLE {private_postgresql.SITE} SET default_toast_compression = lz4",
    # So that `tests/course.py` can put back rows without checking their foreign keys again.
    f"GRANT SET ON PARAMETER session_replication_role TO {private_postgresql.SITE}",
    # Autovacuum cannot see a test's uncommitted rows. It would record full tables as empty, and the
    # planner would then join them in nested loops. `tests/course.py` vacuums between files instead.
    "ALTER SYSTEM SET autovacuum = off",
    "SELECT pg_reload_conf()",
)
# The database's clock decides every deadline, so `tests/clock.py` must be able to set it. The
# setting is kept in sequences, which all connections see at once, whatever their transactions do.
# All of this is in the system catalogue, so no dump and no list of tables contains it.
SETTABLE_CLOCK = """
    SET allow_system_table_mods = on;
    CREATE SEQUENCE pg_catalog.clock_offset_us MINVALUE -9000000000000000000 START 0;
    CREATE SEQUENCE pg_catalog.clock_stopped_at_us MINVALUE 0 START 0;
    CREATE FUNCTION pg_catalog.set_clock(offset_us bigint, stopped_at_us bigint) RETURNS void
    LANGUAGE sql SECURITY DEFINER AS $$
        SELECT setval('clock_offset_us', offset_us), setval('clock_stopped_at_us', stopped_at_us)
    $$;
"""
READING = """
    ALTER FUNCTION pg_catalog.{name}() RENAME TO real_{name};
    CREATE FUNCTION pg_catalog.{name}() RETURNS timestamptz
    LANGUAGE plpgsql {volatility} SECURITY DEFINER AS $$ BEGIN RETURN coalesce(
        'epoch'::timestamptz
            + nullif(pg_sequence_last_value('clock_stopped_at_us'), 0) * interval '1 us',
        real_{name}() + coalesce(pg_sequence_last_value('clock_offset_us'), 0) * interval '1 us'
    ); END $$;
"""
READINGS = {"clock_timestamp": "VOLATILE", "statement_timestamp": "STABLE", "now": "STABLE"}


class ThrowawayServers:
    def __init__(self, cleanup: ExitStack) -> None:
        """Everything ends with `cleanup`, or with this process if it is killed."""
        self.data = DataDirectory(Path(tempfile.mkdtemp(prefix="academy-test-")))
        self.children = Processes(cleanup.enter_context(self.data.lock("test")))
        cleanup.callback(self.children.close)
        self.children.remove_at_end(self.data.path)
        self.reserved = [cleanup.enter_context(reserve_port()) for _ in range(2)]
        self.database_port, self.redis_port = (held.getsockname()[1] for held in self.reserved)
        self.password = secrets.token_urlsafe(24)

    def build_environment(self) -> dict[str, str]:
        return {
            "ACADEMY_LOCAL": str(self.data.path),
            "DATABASE_URL": private_postgresql.build_url(self.database_port, self.password),
            "REDIS_URL": private_redis.build_url(self.redis_port, self.password),
            "SECRET_KEY": secrets.token_urlsafe(50),
        }

    def start(self, with_template: bool) -> None:
        """Also collects the static files, and meanwhile migrates the database that each test
        process clones. Raises LaunchError.
        """
        account, supervisor = server_account(), Supervisor(self.children)
        self.data.require_space()
        self.data.create(account)
        if sys.platform != "linux":  # only Linux lets a server bind a port that is held like this
            for held in self.reserved:
                held.close()
        database = private_postgresql.PrivatePostgreSQL(
            self.data, account, supervisor, True, self.database_port, self.password
        )
        database.start()
        password = database.passwords(self.data.servers(account) / "postgresql")["postgres"]
        superuser_url = private_postgresql.build_url(self.database_port, password, "postgres")
        tune_database(superuser_url)
        private_redis.PrivateRedis(
            self.data, account, supervisor, self.redis_port, self.password
        ).start()
        collect = command_line("collectstatic", "--no-input", "--verbosity", "0")
        collector = self.children.begin(collect, os.environ, ROOT)
        if with_template:
            self.make_template(superuser_url)
        code, output = self.children.finish(collector)
        if code:
            raise LaunchError(f"Static files could not be collected: {error_message(output)}")

    def make_template(self, superuser_url: str) -> None:
        url = os.environ["DATABASE_URL"]
        with psycopg.connect(url, autocommit=True) as server:
            server.execute(f"CREATE DATABASE {TEMPLATE}")
        with psycopg.connect(superuser_url, dbname=TEMPLATE) as template:
            template.execute(SETTABLE_CLOCK)
            for name, volatility in READINGS.items():
                template.execute(READING.format(name=name, volatility=volatility))
        environment = os.environ | {"DATABASE_URL": f"{url.rpartition('/')[0]}/{TEMPLATE}"}
        migrate = command_line("migrate", "--no-input", "--skip-checks", "--verbosity", "0")
        code, output = self.children.run(migrate, environment, ROOT)
        if code:
            raise LaunchError(f"The migrations failed:\n{output}")


def tune_database(superuser_url: str) -> None:
    """A server that is too old for a setting, or was built without it, is only slower."""
    with psycopg.connect(superuser_url, autocommit=True) as server:
        for statement in TUNING:
            with suppress(psycopg.ProgrammingError, psycopg.DataError):
                server.execute(statement)


def reserve_port() -> socket.socket:
    held = socket.socket()
    held.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
    held.bind(("127.0.0.1", 0))
    return held

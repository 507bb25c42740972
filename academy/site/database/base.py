"""Django's PostgreSQL backend, with a pool that recovers at once from a restart of the server.

The pool's own health check discards one dead connection at a time and doubles its pause after
each, so a request times out if five are dead. One dead connection usually means that all are.

It also works behind a pooler such as PgBouncer, which may run each transaction in another session
of the server. There it uses nothing that a session would have to remember, which means no prepared
statements and no cursors that outlive their transaction.

A host that vanishes closes no connection, and by default its locks would last for two hours. So
each session asks the server to send keepalives. A pooler has to send its own.

Sessions also switch JIT off. It added up to 0.7 s to queries about a class that take 0.05 s.
"""

import logging
from datetime import UTC, datetime
from typing import Any

from django.db.backends.postgresql import base, operations
from psycopg import Error, OperationalError, pq
from psycopg.abc import Buffer
from psycopg.adapt import Loader
from psycopg.conninfo import make_conninfo
from psycopg_pool import ConnectionPool

from academy.site.full_disk import is_disk_full
from academy.web import lock_waits
from labs import clock

logger = logging.getLogger(__name__)
# The server ends a session after 25 s of silence. Any role may set these.
KEEPALIVES = (
    "SET tcp_keepalives_idle = 10; SET tcp_keepalives_interval = 5; SET tcp_keepalives_count = 3",
    "SET tcp_user_timeout = 25000",  # no keepalive is sent while a reply is unacknowledged
    "SET client_connection_check_interval = 5000",  # also in the middle of a statement
)


class TimeLoader(Loader):
    """Django's parser is written in Python, and a page about a class reads thousands of times."""

    timezone = UTC  # Django keeps a loader that has the zone of its connection

    def load(self, data: Buffer) -> datetime:
        return datetime.fromisoformat(str(data, "ascii")).astimezone(UTC)


class DatabaseOperations(operations.DatabaseOperations):
    def last_executed_query(self, cursor: Any, sql: Any, params: Any) -> Any:
        """psycopg's cursor does not remember a statement that it has prepared."""
        return super().last_executed_query(cursor, sql, params) or sql


class DatabaseWrapper(base.DatabaseWrapper):
    ops_class = DatabaseOperations
    pool: ConnectionPool[Any] | None

    def __init__(self, settings_dict: dict[str, Any], *args: Any, **kwargs: Any) -> None:
        super().__init__(settings_dict, *args, **kwargs)
        if pool_options := settings_dict["OPTIONS"].get("pool"):
            pool_options["connection_class"] = lock_waits.Connection

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        connection = self.take_connection(conn_params)
        if self.pool is None:
            return connection
        try:
            connection.autocommit, connection.pool = True, self.pool
            clock.synchronize(connection)  # which is the health check too
        except Error:
            self.pool.drain()
            self.pool.putconn(connection)
            return self.take_connection(conn_params)
        except BaseException:  # such as a task's time limit: the pool must not lose the connection
            self.pool.putconn(connection)
            raise
        return connection

    def take_connection(self, conn_params: dict[str, Any]) -> Any:
        """The pool waits for a server that restarts, but one on a full disk will not come back."""
        if self.pool and not self.pool.get_stats()["pool_available"] and is_disk_full():
            address = {name: conn_params.get(name) for name in ("host", "port", "user", "dbname")}
            target = make_conninfo("connect_timeout=2", **address)
            if pq.PGconn.ping(target.encode()) != pq.Ping.OK:
                raise OperationalError("PostgreSQL has stopped, and the disk is full.")
        return super().get_new_connection(conn_params)

    def _configure_connection(self, connection: Any) -> Any:
        # A pooler greets its client with a process id of its own invention.
        (server_pid,) = connection.execute("SELECT pg_backend_pid()", prepare=False).fetchone()
        connection.is_behind_pooler = server_pid != connection.info.backend_pid
        if connection.is_behind_pooler:
            connection.prepare_threshold = None
        elif connection.autocommit:
            ask_for_keepalives(connection)
            connection.execute("SET jit = off", prepare=False)
        connection.adapters.register_loader("timestamptz", TimeLoader)
        return super()._configure_connection(connection)  # type: ignore[misc]

    def create_cursor(self, name: str | None = None) -> Any:
        is_unsafe = name and self.connection.is_behind_pooler and self.connection.autocommit
        return super().create_cursor(None if is_unsafe else name)


def ask_for_keepalives(connection: Any) -> None:
    for statement in KEEPALIVES:
        try:
            connection.execute(statement, prepare=False)
        except Error as error:  # its operating system may lack one
            logger.warning("PostgreSQL refused “%s”: %s", statement, error)

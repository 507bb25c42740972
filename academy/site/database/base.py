"""Django's PostgreSQL backend, with a pool that recovers at once from a restart of the server.

The pool's own health check discards one dead connection at a time and doubles its pause after
each, so a request times out if five are dead. One dead connection usually means that all are.

It also works behind a pooler such as PgBouncer, which may run each transaction in another session
of the server. There it uses nothing that a session would have to remember, which means no prepared
statements and no cursors that outlive their transaction.
"""

from typing import Any
from weakref import WeakSet

from django.db.backends.postgresql import base, operations
from psycopg import Error
from psycopg_pool import ConnectionPool

behind_pooler: WeakSet[Any] = WeakSet()  # of psycopg's connections


class DatabaseOperations(operations.DatabaseOperations):
    def last_executed_query(self, cursor: Any, sql: Any, params: Any) -> Any:
        """psycopg's cursor does not remember a statement that it has prepared."""
        return super().last_executed_query(cursor, sql, params) or sql


class DatabaseWrapper(base.DatabaseWrapper):
    ops_class = DatabaseOperations
    pool: ConnectionPool[Any] | None

    def get_new_connection(self, conn_params: dict[str, Any]) -> Any:
        connection = super().get_new_connection(conn_params)
        if self.pool is None:
            return connection
        try:
            self.pool.check_connection(connection)
        except Error:
            self.pool.drain()
            self.pool.putconn(connection)
            return super().get_new_connection(conn_params)
        except BaseException:  # such as a task's time limit: the pool must not lose the connection
            self.pool.putconn(connection)
            raise
        return connection

    def _configure_connection(self, connection: Any) -> Any:
        # A pooler greets its client with a process id of its own invention.
        (server_pid,) = connection.execute("SELECT pg_backend_pid()", prepare=False).fetchone()
        if server_pid != connection.info.backend_pid:
            behind_pooler.add(connection)
            connection.prepare_threshold = None
        return super()._configure_connection(connection)  # type: ignore[misc]

    def create_cursor(self, name: str | None = None) -> Any:
        is_unsafe = self.connection in behind_pooler and self.connection.autocommit
        return super().create_cursor(None if is_unsafe else name)

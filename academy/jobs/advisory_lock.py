"""PostgreSQL's advisory locks, for things that have no row to lock.

All of them belong to a transaction. A lock that belongs to a session does not work behind a pooler
in transaction mode, where clients share sessions and the unlock may reach another one.
"""

import time
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress

from django.db import DEFAULT_DB_ALIAS, Error, connection, connections

POLL_S = 0.2
TRY_LOCK = """
    SELECT pg_try_advisory_xact_lock(hashtextextended(%s, 0)),
        set_config('idle_in_transaction_session_timeout', '0', true)"""


@contextmanager
def try_advisory_lock(name: str) -> Iterator[bool]:
    """Whether the block has the lock, without waiting for it. A transaction on a second connection
    holds it, so the block can commit as it goes. It is released if the process or host dies.
    """
    with closing(connections.create_connection(DEFAULT_DB_ALIAS)) as holder:
        holder.set_autocommit(False)
        try:
            with holder.cursor() as cursor:
                cursor.execute(TRY_LOCK, [name])
                locked, _ = cursor.fetchone()
            yield locked
        finally:
            with suppress(Error):  # a connection that broke has released its lock
                holder.rollback()


@contextmanager
def advisory_lock(name: str) -> Iterator[None]:
    """Waits for the lock. It polls, because queries that wait could take all of a pooler's
    connections from the process that they wait for.
    """
    while True:
        with try_advisory_lock(name) as locked:
            if locked:
                yield
                return
        time.sleep(POLL_S)


def lock_until_commit(name: str) -> None:
    """Waits for the lock, for something that has no row to lock yet."""
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(hashtextextended(%s, 0))", [name])

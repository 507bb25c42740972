"""How the site learns that it was down.

Every web process that accepts requests writes the time into one row, every few seconds. Whoever
finds that row too old records the gap as an outage. So it makes no difference whether the processes
were stopped, killed or frozen, or whether the database was away. The row's lock records it once.
"""

from __future__ import annotations

import asyncio
import logging

from django.db import Error, close_old_connections, connection

logger = logging.getLogger(__name__)
BEAT_S = 2
OUTAGE_S_MIN = 3 * BEAT_S
# One statement, so that a process that freezes or dies cannot keep the lock from the others.
BEAT = """
    WITH last AS (SELECT at FROM quizzes_heartbeat FOR UPDATE),
    new AS (
        INSERT INTO quizzes_heartbeat (id, at)
        VALUES (1, greatest((SELECT at FROM last), clock_timestamp()))
        ON CONFLICT (id) DO UPDATE SET at = excluded.at RETURNING at
    )
    INSERT INTO quizzes_outage (start, "end")
    SELECT last.at, new.at FROM last, new WHERE new.at - last.at >= make_interval(secs => %s)"""


def beat() -> None:
    with connection.cursor() as cursor:
        cursor.execute(BEAT, [OUTAGE_S_MIN])


async def keep_beating() -> None:
    """In a thread apart from those of pages and sockets, because a busy site is not down."""
    while True:
        await asyncio.to_thread(try_to_beat)
        await asyncio.sleep(BEAT_S)


def try_to_beat() -> None:
    try:
        beat()
    except Error as error:
        logger.warning("Cannot record the heartbeat: %s", error)
    finally:
        close_old_connections()

"""How the site learns that it was down, as a whole or in part.

Every web process that accepts requests writes the time every few seconds, into the site's row and
into its host's. Whoever finds a row too old records the gap as an outage. So it makes no difference
whether the processes were stopped, killed or frozen, or whether the database was away. The lock of
the site's row records it once.

A host that is stopped in good order removes its row. Any other silent host has an outage until it
returns, or until `VANISHED_S` have passed and the others remove its row. If it was only cut off, it
may have failed requests all along, so on its return it records the rest.
"""

import asyncio
import logging
import socket
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import datetime
from pathlib import Path

from django.db import Error, close_old_connections, connection

from academy.quizzes.models import WebHost
from academy.web import lifespan

logger = logging.getLogger(__name__)
BEAT_S = 2
OUTAGE_S_MIN = 3 * BEAT_S
VANISHED_S = 30  # by then, its locks are free and the browsers have sent their saves again
# One message, so that a process that freezes or dies cannot keep the lock from the others. The
# second statement sees what the lock's last holder has written.
BEAT = """
    SELECT FROM quizzes_heartbeat FOR UPDATE;
    WITH last AS (SELECT (SELECT at FROM quizzes_heartbeat) AS at),
    new AS (
        INSERT INTO quizzes_heartbeat (id, at)
        VALUES (1, greatest((SELECT at FROM last), clock_timestamp()))
        ON CONFLICT (id) DO UPDATE SET at = excluded.at
        RETURNING at, at - make_interval(secs => %(outage_s)s) AS silent_at
    ), own AS (
        INSERT INTO quizzes_webhost (name, at) SELECT %(host)s, at FROM new
        ON CONFLICT (name) DO UPDATE SET at = excluded.at
    ), vanished AS (
        DELETE FROM quizzes_webhost AS host USING last, new
        WHERE name <> %(host)s
            AND (last.at <= silent_at OR host.at <= new.at - make_interval(secs => %(vanished_s)s))
        RETURNING host.at
    ), ended AS (
        SELECT at FROM last UNION ALL SELECT at FROM vanished UNION ALL
        SELECT coalesce((SELECT at FROM quizzes_webhost WHERE name = %(host)s), %(remembered)s)
    ), gap AS (
        SELECT greatest(
            least(min(at), (SELECT min(at) FROM quizzes_webhost)),
            (SELECT max("end") FROM quizzes_outage)
        ) AS start
        FROM ended HAVING min(at) <= (SELECT silent_at FROM new)
    ), recorded AS (
        INSERT INTO quizzes_outage (start, "end", is_partial)
        SELECT start, new.at, coalesce(last.at > silent_at, false)
        FROM gap, last, new WHERE start <= silent_at
    )
    SELECT at FROM new"""


def beat(host: str, remembered: datetime | None = None) -> datetime:
    """Returns the time, which the process passes to its next beat."""
    given = {"host": host, "remembered": remembered}
    with connection.cursor() as cursor:
        cursor.execute(BEAT, given | {"outage_s": OUTAGE_S_MIN, "vanished_s": VANISHED_S})
        cursor.nextset()
        return cursor.fetchone()[0]


def name_host() -> str:
    """Containers on one machine may share its name, but each has its own network namespace."""
    namespace = ""
    with suppress(OSError):  # only Linux has them
        namespace = str(Path("/proc/self/ns/net").readlink())
    return f"{socket.gethostname()} {namespace}"


async def keep_beating() -> None:
    """In a thread apart from those of pages and sockets, because a busy site is not down."""
    heart, thread = Heart(name_host()), ThreadPoolExecutor(1, thread_name_prefix="heartbeat")

    async def stop() -> None:
        await asyncio.wrap_future(thread.submit(heart.stop))

    try:
        while True:
            await asyncio.wrap_future(thread.submit(heart.try_to_beat))
            await asyncio.sleep(BEAT_S)
    finally:
        await lifespan.finish_before_exit(stop())


class Heart:
    def __init__(self, host: str) -> None:
        self.host = host
        self.last_at: datetime | None = None
        self.is_connected = False

    def try_to_beat(self) -> None:
        try:
            self.last_at, self.is_connected = beat(self.host, self.last_at), True
        except Error as error:
            self.is_connected = False
            logger.warning("Cannot record the heartbeat: %s", error)
        finally:
            close_old_connections()

    def stop(self) -> None:
        """Another process on this host writes the row again."""
        with suppress(Error):
            if self.is_connected:
                WebHost.objects.filter(name=self.host).delete()
        close_old_connections()

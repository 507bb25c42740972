"""Point-in-time recovery. The backup server keeps the template as its base backup, and archives the
WAL with pg_receivewal, because `archive_command` and `restore_command` need a shell.
"""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from itertools import product
from typing import TYPE_CHECKING

from labs.engine.process import DOWN
from labs.real.errors import CommandError
from labs.real.system import Launch, Machine
from labs.real.systems.postgresql.server import CONFIGURATION, DATA, POSTGRESQL, WAL_SEGMENT_BYTES
from labs.sandbox.server.agent import DISK, TEMPLATE

if TYPE_CHECKING:
    from labs.real.systems.postgresql.replication.system import Replication

BACKUP, ARCHIVE = "backup", "/data/archive"
BASE_BACKUP = DATA.replace(DISK, TEMPLATE)
EXPORT = "SELECT json_agg(orders) FROM orders"
CREATE = "CREATE TABLE IF NOT EXISTS orders (id integer PRIMARY KEY, item text)"
IMPORT = """
    INSERT INTO orders (id, item) SELECT * FROM json_to_recordset($1) AS (id integer, item text)
    ON CONFLICT DO NOTHING"""


class Backup:
    def __init__(self, system: Replication) -> None:
        self.system, self.cluster = system, system.cluster
        self.target = 0  # the order up to which it is restored; 0 while it archives
        self.archived = ""  # where the archive ended at the last restore

    def settings(self) -> Mapping[str, object]:
        if not self.target:
            return {}
        transaction = self.system.shop.acknowledged[self.target]
        return {"recovery_target_xid": transaction, "recovery_target_action": "pause"}

    def machine(self, postgres: Machine, sources: Sequence[str]) -> Machine:
        if self.target:
            return postgres
        self.cluster.update(BACKUP, role="archive", recent=[], lsn=self.archived)
        source = self.system.connection_to(*sources, name=BACKUP)
        options = [f"--directory={ARCHIVE}", f"--dbname={source} target_session_attrs=primary"]
        receiver = Launch(
            program=POSTGRESQL, command="pg_receivewal", arguments=[*options, "--synchronous"]
        )
        return replace(postgres, launches=[receiver], running=False)

    def stop(self) -> None:
        if self.cluster.status(BACKUP) != DOWN:
            self.cluster.crash(self.cluster.processes[BACKUP])

    async def archive(self) -> None:
        self.stop()
        self.target = 0
        await self.cluster.machines[BACKUP].jail.write(f"{ARCHIVE}/.keep", "")
        self.cluster.restart(self.cluster.processes[BACKUP])

    async def restore(self, order: int) -> None:
        cluster, system = self.cluster, self.system
        if BACKUP not in cluster.servers:
            raise CommandError("This cluster has no backup. Use the point-in-time recovery figure.")
        if order not in system.shop.acknowledged:
            raise CommandError(f"The shop has not been told that order {order} committed.")
        async with system.procedure("The recovery, which needs the order in the archive,"):
            server = cluster.machines[BACKUP]
            self.stop()
            if not self.target:
                self.archived = cluster.state(BACKUP)["lsn"]
            self.target = order
            cluster.update(BACKUP, role="restoring", recent=[])
            await server.jail.remove(DATA)
            await server.jail.copy(BASE_BACKUP, DATA)
            await server.jail.copy(ARCHIVE, f"{DATA}/pg_wal")
            for name in self.last_segments():
                with suppress(OSError):
                    await server.jail.copy(f"{ARCHIVE}/{name}.partial", f"{DATA}/pg_wal/{name}")
            await server.write(f"{DATA}/standby.signal", "")
            await server.write(CONFIGURATION, system.configuration(BACKUP))
            cluster.restart(cluster.processes[BACKUP])
            await system.until(BACKUP, role="restored")
            admin = system.admins[BACKUP]
            while await admin.value("SELECT pg_get_wal_replay_pause_state()") != "paused":
                await asyncio.sleep(0.1)
            await system.refresh(BACKUP)
            cluster.report(BACKUP, "restored", order=order)

    def last_segments(self) -> list[str]:
        """The names that the segment may have which pg_receivewal was still writing."""
        position = int(self.archived.partition("/")[2] or "0", 16)
        newest = max(self.cluster.state(id)["timeline"] for id in self.cluster.servers)
        last, timelines = position // WAL_SEGMENT_BYTES, range(max(1, newest - 3), newest + 1)
        return [f"{line:08X}{one:016X}" for line, one in product(timelines, (last, last + 1))]

    async def copy_back(self) -> None:
        """Insert the restored orders into the primary, and go back to archiving."""
        cluster, system = self.cluster, self.system
        if not self.target:
            raise CommandError("Restore the backup first.")
        async with system.procedure("Copying the orders"):
            rows = await system.readers[BACKUP].value(EXPORT)
            session, before = system.session(system.primary, "restore"), len(system.missing)
            # Counted now, because the shop resumes as soon as a dropped table is back.
            newer = sum(order > self.target for order in system.shop.acknowledged)
            try:
                await session.run("BEGIN")
                await session.run(CREATE)
                await session.run(IMPORT, rows or "[]")
                await session.run("COMMIT")
            finally:
                session.close()
            await system.refresh()
            cluster.report(
                system.primary,
                "copied_back",
                count=before - len(system.missing),
                missing=len(system.missing),
                newer=newer,
            )
            await self.archive()

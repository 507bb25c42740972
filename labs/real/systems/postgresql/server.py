"""What all PostgreSQL servers of the labs have in common: the program, the disk and the settings.

The role `postgres` must never read a relation that a student can own, because a view or an index
would run the student's expressions with its rights. Use the role `student` for those.
"""

import asyncio
from collections.abc import Mapping
from contextlib import closing, suppress
from hashlib import blake2b
from pathlib import Path

from labs.engine.process import UP
from labs.real.cluster import Cluster
from labs.real.errors import CommandError
from labs.real.programs import Program, Runner, Template
from labs.real.system import Launch, Machine, System
from labs.real.systems.postgresql.client import DATABASE, PORT, Session
from labs.real.systems.postgresql.psql_jail import PsqlJail

POSTGRESQL = Program(title="PostgreSQL", package="postgresql", version="18", command="postgres")
DATA, CONFIGURATION, ACCESS = "/data/pg", "/data/postgresql.conf", "/data/pg_hba.conf"
WAL_SEGMENT_BYTES = 1 << 20
TERMINATE_S = 3
TERMINATE = """
    SELECT pg_terminate_backend(pid, $2) FROM pg_stat_activity
    WHERE pid = $1 AND usename = 'student'"""

SETTINGS = {
    "hba_file": ACCESS,
    "port": PORT,
    "unix_socket_directories": "",
    "max_connections": 20,
    "shared_buffers": "8MB",
    "dynamic_shared_memory_type": "mmap",
    "io_method": "sync",
    "jit": "off",
    "autovacuum": "off",
    "max_parallel_workers_per_gather": 0,
    "max_parallel_maintenance_workers": 0,
    "max_logical_replication_workers": 0,
    "temp_file_limit": "16MB",
    "min_wal_size": "2MB",
    "max_wal_size": "16MB",
    "client_connection_check_interval": "1s",
    "restart_after_crash": "off",
    "log_line_prefix": "",
}
RULES = (
    "# Only the lab can connect, because the jail has no other network.\n"
    f"host {DATABASE} student,postgres 127.0.0.0/24 trust\n"
    "host replication postgres 127.0.0.0/24 trust\n"
)


def template(schema: Path) -> Template:
    """A data directory whose only database has this schema. In the file, a semicolon before an
    empty line ends a transaction.
    """
    scripts = [
        one.read_text(encoding="utf-8") for one in (Path(__file__).with_name("roles.sql"), schema)
    ]

    def build(bin: Path, folder: Path, run: Runner) -> None:
        data = folder / Path(DATA).name
        shared = ("max_connections", "dynamic_shared_memory_type", "io_method", "max_wal_size")
        options = [f"-c{name}={SETTINGS[name]}" for name in (*shared, "min_wal_size")]
        layout = ("--wal-segsize=1", "--locale=C", "--encoding=UTF8", "--no-sync")
        run(bin / "initdb", "-D", data, "-U", "postgres", *layout, *options)
        single = (bin / "postgres", "--single", "-j", "-F", "-D", data, "-cexit_on_error=on")
        run(*single, "postgres", input=f"CREATE DATABASE {DATABASE} STRATEGY file_copy")
        run(*single, DATABASE, input="\n".join(scripts))
        # An archive begins with the current WAL segment, so the last checkpoint has to begin one.
        run(bin / "pg_resetwal", data)
        run(*single, DATABASE, input="SELECT 1")
        (data / "postgresql.conf").unlink()
        run("chmod", "-R", "a+rX", folder)

    digest = blake2b("".join(scripts).encode(), digest_size=4).hexdigest()
    return Template(name=f"{schema.parent.name}-{digest}", program=POSTGRESQL, build=build)


class PostgreSQL(System):
    def __init__(self, cluster: Cluster) -> None:
        super().__init__(cluster)
        self.psql = PsqlJail(cluster, POSTGRESQL)

    def settings(self, id: str) -> Mapping[str, object]:
        """Those that matter to the lab."""
        return {}

    def configuration(self, id: str) -> str:
        def lines(settings: Mapping[str, object]) -> str:
            return "".join(f"{name} = '{value}'\n" for name, value in settings.items())

        own = self.settings(id)
        common = {"listen_addresses": self.cluster.addresses[id], **SETTINGS}
        rest = {name: value for name, value in common.items() if name not in own}
        return f"{lines(own)}\n# These make the server fit into its jail.\n{lines(rest)}"

    def machine(self, id: str) -> Machine:
        arguments = [f"-D{DATA}", f"--config-file={CONFIGURATION}"]
        return Machine(
            launches=[Launch(program=POSTGRESQL, arguments=arguments)],
            files={CONFIGURATION: self.configuration(id), ACCESS: RULES},
        )

    def session(self, id: str, name: str, **settings: str) -> Session:
        return Session(self.cluster, id, user="student", application_name=name, **settings)

    def superuser(self, id: str) -> Session:
        safe = {"search_path": "pg_catalog", "lock_timeout": "200ms"}
        return Session(self.cluster, id, user="postgres", application_name="lab", **safe)

    async def end_backend(self, id: str, pid: int) -> bool:
        """Whether that took a restart. Some functions, such as LIKE, never look for signals, and
        killing one backend stops the whole server. A server that does not answer is left alone.
        """
        with suppress(CommandError, OSError, EOFError), closing(self.superuser(id)) as session:
            async with asyncio.timeout(TERMINATE_S + 2):
                has_ended = await session.value(TERMINATE, pid, 1000 * TERMINATE_S) != "f"
                if has_ended or not await session.value(TERMINATE, pid, 0):
                    return False
            self.cluster.crash(self.cluster.processes[id])
            self.cluster.restart(self.cluster.processes[id])
            await self.wait_for_recovery(id)
            return True
        return False

    async def wait_for_recovery(self, id: str) -> None:
        with closing(self.superuser(id)) as session:
            while self.cluster.status(id) == UP:
                with suppress(CommandError, OSError, EOFError):
                    await session.run("SELECT 1")
                    return
                await asyncio.sleep(0.1)

"""Finds the executables of the servers on PATH and where packages install them. What the machine
lacks is downloaded from conda-forge, once.
"""

import os
import re
import shutil
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

from academy.operations.launch.data_directory import DataDirectory
from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import Processes, error_message
from academy.operations.launch.processes.account import Account, reachable
from academy.operations.launch.terminal import say
from labs.real import conda_forge

POSTGRESQL_MAJOR_MIN = 15  # Django asks for it
POSTGRESQL_MAJOR, VALKEY_MAJOR = 18, 9  # what a machine without servers gets
POSTGRESQL_PLACES = (
    "/usr/lib/postgresql/*/bin",
    "/usr/pgsql-*/bin",
    "/opt/homebrew/opt/postgresql*/bin",
    "/usr/local/opt/postgresql*/bin",
    "/Applications/Postgres.app/Contents/Versions/*/bin",
)
REDIS_MIN = (6, 2)  # GETDEL, and ranges of streams that leave out their first id
REDIS_NAMES = ("redis-server", "valkey-server")
REDIS_PLACES = ("/usr/bin", "/usr/local/bin", "/usr/sbin", "/opt/homebrew/bin")


@dataclass(frozen=True, kw_only=True, slots=True)
class PostgreSQL:
    bin: Path
    major: int


@dataclass(frozen=True, kw_only=True, slots=True)
class Fetcher:
    """Brings a program that this machine lacks."""

    folder: Path
    account: Account | None
    processes: Processes

    @classmethod
    def of(cls, data: DataDirectory, account: Account | None, processes: Processes) -> Fetcher:
        """All sites of an environment share what was fetched; where the servers' account cannot go
        there, each has its own.
        """
        shared = Path(sys.prefix)
        usable = os.access(shared, os.W_OK) and reachable(shared, account)
        home = shared if usable else data.servers(account)
        return cls(folder=(home / "servers").resolve(), account=account, processes=processes)

    def postgresql(self, major: int = POSTGRESQL_MAJOR) -> PostgreSQL:
        return PostgreSQL(bin=self.program("postgresql", major), major=major)

    def valkey(self) -> Path:
        return self.program("valkey-server", VALKEY_MAJOR) / "valkey-server"

    def program(self, package: str, major: int) -> Path:
        """The folder with its commands."""
        folder = self.folder / f"{package}-{major}"
        if not (folder / conda_forge.COMPLETE).exists():
            say(f"Fetching {package} {major} from conda-forge (once; some seconds).")
            command = [
                *(sys.executable, "-P", conda_forge.__file__),
                *(f"{package} {major}.*", str(folder)),
            ]
            code, said = self.processes.run(command, os.environ, Path("/"))
            if code:
                raise LaunchError(
                    f"This machine has no {package} {major}, and fetching it from "
                    f"{conda_forge.CHANNEL} failed: {error_message(said)}"
                )
        return folder / "bin"


def postgresqls() -> list[PostgreSQL]:
    """Every PostgreSQL of this machine, the best first: PATH, then packages by version."""
    on_path = shutil.which("postgres")
    folders = [Path(on_path).resolve().parent] if on_path else []
    packaged = [bin for pattern in POSTGRESQL_PLACES for bin in Path("/").glob(pattern.lstrip("/"))]
    found = [p for p in map(postgresql_in, folders) if p]
    found += sorted(filter(None, map(postgresql_in, packaged)), key=lambda p: -p.major)
    return [p for p in found if p.major >= POSTGRESQL_MAJOR_MIN]


def postgresql_in(bin: Path) -> PostgreSQL | None:
    if not (bin / "initdb").exists():
        return None
    try:
        answer = subprocess.run(
            [bin / "postgres", "--version"], capture_output=True, text=True, timeout=10, cwd="/"
        ).stdout
    except OSError, subprocess.TimeoutExpired:
        return None
    number = re.search(r"(\d+)(\.\d+|devel|beta\d|rc\d)", answer)
    return PostgreSQL(bin=bin, major=int(number[1])) if number else None


def redis_servers() -> list[Path]:
    """Every Redis or Valkey of this machine that is new enough: PATH, then packages."""
    on_path = [Path(found) for name in REDIS_NAMES if (found := shutil.which(name))]
    packaged = [
        Path(place) / name
        for place in REDIS_PLACES
        for name in REDIS_NAMES
        if (Path(place) / name).exists()
    ]
    return [server for server in on_path + packaged if redis_version(server) >= REDIS_MIN]


def redis_version(server: Path) -> tuple[int, ...]:
    """`Redis server v=7.0.15 sha=...`; () for a program that does not say."""
    try:
        answer = subprocess.run(
            [server, "--version"], capture_output=True, text=True, timeout=10, cwd="/"
        ).stdout
    except OSError, subprocess.TimeoutExpired:
        return ()
    number = re.search(r"\bv=([\d.]+)", answer)
    return version_of(number[1]) if number else ()


def version_of(text: str) -> tuple[int, ...]:
    return tuple(map(int, re.findall(r"\d+", text)))


def check_reachable(program: Path, account: Account | None) -> None:
    if not reachable(program, account):
        raise LaunchError(
            f"The account that runs the servers cannot execute {program}: make it and the folders "
            f"above it readable."
        )

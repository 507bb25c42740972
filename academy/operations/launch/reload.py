"""`manage.py up --reload`: keeps a running site in step with its files.

    static files    are served from their sources (`ACADEMY_RELOAD` in the settings)
    lesson texts    are imported again
    anything else   restarts the web processes and the workers, while PostgreSQL and Redis go on

The launcher holds the site's socket, so a request waits during a restart. If the new code cannot be
loaded, the launcher itself answers with 503 until the next change. Migrations are never applied,
because a new one is usually saved before it is finished.
"""

import os
import select
import socket
import time
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cache
from pathlib import Path

import psycopg

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes import (
    PROGRAMS,
    Supervisor,
    error_message,
    last_lines,
    watchdog,
)
from academy.operations.launch.site_programs import start_programs
from academy.operations.launch.terminal import complain, say
from academy.runtime.paths import ROOT, TYPED, command_line, data_directory, shipped

VARIABLE = "ACADEMY_RELOAD"
POLL_S = 0.4
GRACE_S = 1.0
STATIC_SUFFIXES = (".css", ".js")
IGNORED_FOLDERS = ("__pycache__", "tests", "node_modules")
UNAVAILABLE = (
    b"HTTP/1.1 503 Service Unavailable\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n"
    b"The site's code has an error. The terminal that runs the site shows it.\n"
)

type Snapshot = dict[str, tuple[int, int]]  # the time of change and the size of each file


@dataclass(frozen=True, kw_only=True, slots=True)
class Steps:
    restart: bool = False
    import_course: bool = False
    forget_posters: bool = False


def list_lab_folders() -> list[Path]:
    from labs.catalog.own_folders import own_folders  # here, or every launcher holds the engine

    return [ROOT / "labs", *own_folders("LABS_DIR", "academy.labs")]


def list_lesson_folders() -> list[Path]:
    from lessons.own_folders import lesson_folders

    return list(lesson_folders())


@cache
def list_watched_folders() -> list[Path]:
    project = [ROOT / "academy", ROOT / "lessons"]
    shipped_folders = map(shipped, ("templates", "static", "docs/teaching"))
    return [*project, *shipped_folders, *list_lab_folders(), *list_lesson_folders()]


def take_snapshot() -> Snapshot:
    snapshot = {}
    for file in (file for folder in list_watched_folders() for file in list_files(folder)):
        with suppress(OSError):  # it was deleted this moment
            status = os.stat(file)  # noqa: PTH116 - there are thousands in each poll
            snapshot[file] = (status.st_mtime_ns, status.st_size)
    return snapshot


def list_files(folder: Path) -> Iterator[str]:
    data = str(data_directory())  # it may be inside somebody's folder of labs
    for parent, children, names in os.walk(folder, followlinks=True):
        children[:] = [one for one in children if is_watched(one) and f"{parent}/{one}" != data]
        yield from (f"{parent}/{name}" for name in names if is_watched(name))


def is_watched(name: str) -> bool:
    is_temporary = name.startswith((".", "#")) or name.endswith(("~", ".swp", ".tmp"))
    return not is_temporary and name not in IGNORED_FOLDERS


def list_changes(before: Snapshot, after: Snapshot) -> list[Path]:
    """An edited static file needs no step. A new one may, since the site lists panels only once."""
    edited_static = {name for name in before.keys() & after if name.endswith(STATIC_SUFFIXES)}
    different = {name for name, _ in before.items() ^ after.items()}
    return sorted(map(Path, different - edited_static))


def choose_steps(changes: list[Path]) -> Steps:
    def is_in(path: Path, folders: Iterable[Path]) -> bool:
        return any(map(path.is_relative_to, folders))

    texts, labs = [ROOT / "lessons" / "text", *list_lesson_folders()], list_lab_folders()
    return Steps(
        restart=any(path.suffix != ".md" or path.parent not in texts for path in changes),
        import_course=any(is_in(path, [ROOT / "lessons", *texts, *labs]) for path in changes),
        forget_posters=any(path.suffix == ".py" and is_in(path, labs) for path in changes),
    )


class Reloader:
    def __init__(
        self,
        supervisor: Supervisor,
        environment: Mapping[str, str],
        listener: socket.socket,
        snapshot: Snapshot,
    ) -> None:
        """Takes the site's own programs from `supervisor`, because their failure must not end the
        site. `snapshot` is from before they were started.
        """
        self.servers, self.site = supervisor, Supervisor(supervisor.processes)
        self.site.watched = [one for one in supervisor.watched if one.program.stage == PROGRAMS]
        supervisor.watched = [one for one in supervisor.watched if one.program.stage != PROGRAMS]
        self.programs = [one.program for one in self.site.watched]
        self.processes, self.environment = supervisor.processes, environment
        self.listener = listener
        self.applied = self.seen = snapshot
        self.waiting: list[Path] = []  # changes whose steps an error has held up

    def run_forever(self) -> None:
        say("Files that change are reloaded.")
        while True:
            self.servers.poll()
            self.poll()
            self.processes.pause(POLL_S)

    def poll(self) -> None:
        current = take_snapshot()
        is_settled, self.seen = current == self.seen, current  # git writes many files in a row
        try:
            if is_settled and current != self.applied:
                changes, self.applied = list_changes(self.applied, current), current
                self.apply(changes)
            self.site.poll()
        except LaunchError as error:
            self.stop_programs()
            complain(f"{error}\nThe site starts again when a file changes.")
        if not self.site.watched:
            self.refuse_requests()

    def apply(self, changes: list[Path]) -> None:
        if not changes:
            return
        began = time.monotonic()
        first = changes[0].relative_to(ROOT) if changes[0].is_relative_to(ROOT) else changes[0]
        say(f"Changed: {first}" + (f" and {len(changes) - 1} more" if changes[1:] else ""))
        self.waiting += changes
        steps = choose_steps(self.waiting)
        if steps.restart or not self.site.watched:
            self.stop_programs()
            if steps.forget_posters:
                self.forget_posters()
            self.start_programs()
        if steps.import_course:
            self.import_course()
        if any(path.parent.name == "migrations" for path in self.waiting):
            say(f"When the migration is finished, apply it with: {TYPED} migrate")
        self.waiting = []
        say(f"Reloaded in {time.monotonic() - began:.0f} s.")

    def start_programs(self) -> None:
        try:
            start_programs(self.site, self.programs)
        except LaunchError as error:  # the end of the traceback names the file and the line
            raise LaunchError(f"{error}\n  {last_lines(self.programs[0].log, 4)}") from None

    def stop_programs(self) -> None:
        running = [(one.child, one.program) for one in self.site.watched if one.child]
        watchdog.stop_stage([(child.pid, one.stop_signal, GRACE_S) for child, one in running])
        for child, _ in running:
            child.poll()  # collects its exit code
            self.processes.clear(child)
        self.site.watched = []

    def forget_posters(self) -> None:
        """They are stored by a lab's version, which stays the same while somebody works on it."""
        with suppress(psycopg.Error), psycopg.connect(self.environment["DATABASE_URL"]) as database:
            database.execute("DELETE FROM labs_poster")

    def import_course(self) -> None:
        """Pages compute the posters that they lack."""
        command = command_line("content", "import", "--keep-going", "--no-posters")
        code, output = self.processes.run(command, self.environment, ROOT)
        if code:
            complain(f"The course could not be imported: {error_message(output)}")
            return
        for line in output.splitlines():
            if not line.endswith((": unchanged", " entries to search.")):
                say(line)

    def refuse_requests(self) -> None:
        while select.select([self.listener], [], [], 0)[0]:
            with suppress(OSError), self.listener.accept()[0] as connection:
                connection.settimeout(POLL_S)
                connection.recv(65536)  # a request that is left unread would reset the connection
                connection.sendall(UNAVAILABLE)

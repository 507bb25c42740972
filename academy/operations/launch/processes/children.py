"""Starts child processes and tells the watchdog about them.

`start` returns while a program keeps running, `run` waits for a command and captures its output,
and `foreground` waits for a command that has the terminal. All three go through `_spawn`.
`preload` starts several Python programs that share their imports.

Signal handlers only set a flag. `pause` turns it into the exception `Stopped`, so the launcher is
never interrupted between starting a child and registering it.
"""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from queue import Empty, SimpleQueue
from typing import Any

from academy.operations.launch.errors import LaunchError, Stopped
from academy.operations.launch.processes import watchdog
from academy.operations.launch.processes.account import Account
from academy.operations.launch.processes.logs import error_message, open_log
from academy.operations.launch.processes.watchdog import COMMANDS, PROGRAMS
from academy.runtime import child_process, preloader

SCRIPT = [sys.executable, "-I", "-S"]  # for scripts that need only the standard library


@dataclass(frozen=True, kw_only=True, slots=True)
class Command:
    command: Sequence[str]
    environment: Mapping[str, str]
    directory: Path
    account: Account | None = None
    descriptors: tuple[int, ...] = ()  # open files that it inherits
    stage: int = COMMANDS  # see `watchdog`
    stop_signal: int = signal.SIGTERM
    grace_s: float = 12.0  # between the stop signal and SIGKILL


@dataclass(frozen=True, kw_only=True, slots=True)
class Program(Command):
    """A command that keeps running and writes to a log."""

    name: str
    log: Path
    stage: int = PROGRAMS
    stand_in: Callable[[], None] | None = None  # runs while it rests, and returns when it is needed


class Adopted:
    """A child that the preloader has forked, with the part of `Popen` that supervision needs."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self.returncode: int | None = None

    def poll(self) -> int | None:
        if self.returncode is None:
            with suppress(ChildProcessError):  # the launcher was stopped before it adopted it
                ended, status = os.waitpid(self.pid, os.WNOHANG)
                self.returncode = os.waitstatus_to_exitcode(status) if ended else None
        return self.returncode


Spawned = subprocess.Popen[bytes]
Child = Spawned | Adopted


class Processes:
    def __init__(self, lock: int | None = None) -> None:
        """`lock` is a descriptor that the watchdog holds until the last child has ended."""
        self.lock = lock
        self.stopping = False
        self.news: SimpleQueue[None] = SimpleQueue()  # ends a pause; safe in a signal handler
        self.children: dict[Child, str] = {}  # with the line that registered each
        self.removals: list[str] = []
        self.watchdog = self._start_watchdog()

    def start(self, program: Program) -> Spawned:
        with open_log(program.log) as log:
            return self._spawn(program, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def preload(self, programs: Sequence[Program], module: str) -> Callable[[], list[Child]]:
        """Starts a process that calls `load()` of the module, and returns a function that forks the
        programs from it. They must have the form `python -m`. The process has the directory and
        environment of the first one, to which the others may add variables. Without Linux, the
        function starts each program by itself.
        """
        with preloader.adopt_orphans() as able:
            if not able:
                return lambda: [self.start(program) for program in programs]
        longest = max(
            (program.command for program in programs), key=lambda words: len(" ".join(words))
        )
        inherited = {number for program in programs for number in program.descriptors}
        with tempfile.TemporaryFile("w+") as plan:
            json.dump([describe(program) for program in programs], plan)
            plan.seek(0)
            loader = self.begin(
                [sys.executable, "-m", preloader.__name__, module, str(plan.fileno()), *longest],
                programs[0].environment,
                programs[0].directory,
                stdin=subprocess.PIPE,
                descriptors=(plan.fileno(), *inherited),
            )
        return lambda: self._fork(loader, programs)

    def _fork(self, loader: Spawned, programs: Sequence[Program]) -> list[Child]:
        children: list[Child] = []
        first = programs[0]

        def note(line: str) -> None:
            if line.startswith(preloader.FORKED):
                child = Adopted(int(line.removeprefix(preloader.FORKED)))
                self._register(child, child.pid, programs[len(children)])
                children.append(child)
            elif line:
                with open_log(first.log) as log:
                    log.write(f"{line}\n".encode())

        assert loader.stdin
        with preloader.adopt_orphans():
            with suppress(BrokenPipeError), loader.stdin:  # its output says why it has ended
                loader.stdin.write(b"\n")
            code, output = self.finish(loader, note)
        if code:
            why = error_message(output) or f"exit code {code}"
            raise LaunchError(f"The site's code could not be loaded: {why}. See {first.log}.")
        return children

    def run(
        self,
        command: Sequence[str],
        environment: Mapping[str, str],
        directory: Path,
        *,
        account: Account | None = None,
        stdin: int = subprocess.DEVNULL,
        on_line: Callable[[str], None] = lambda line: None,
    ) -> tuple[int, str]:
        """The command's exit code and output. `on_line` gets each line as it is printed."""
        child = self.begin(command, environment, directory, account=account, stdin=stdin)
        return self.finish(child, on_line)

    def begin(
        self,
        command: Sequence[str],
        environment: Mapping[str, str],
        directory: Path,
        *,
        account: Account | None = None,
        stdin: int = subprocess.DEVNULL,
        descriptors: tuple[int, ...] = (),
    ) -> Spawned:
        """The first half of `run`, for a caller that has other work before it calls `finish`."""
        return self._spawn(
            Command(
                command=command,
                environment=environment,
                directory=directory,
                account=account,
                descriptors=descriptors,
            ),
            stdin=stdin,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
        )

    def finish(
        self, child: Spawned, on_line: Callable[[str], None] = lambda line: None
    ) -> tuple[int, str]:
        assert child.stdout
        os.set_blocking(child.stdout.fileno(), False)
        output = b""
        with child.stdout:
            while True:
                running = child.poll() is None  # asked first, so that the last lines are read too
                new = child.stdout.read() or b""
                for line in (output.rpartition(b"\n")[2] + new).split(b"\n")[:-1]:
                    on_line(line.decode(errors="replace"))
                output += new
                if not running:
                    break
                self.pause(0.02)
        self.clear(child)
        return child.returncode, output.decode(errors="replace")

    def foreground(
        self, command: Sequence[str], environment: Mapping[str, str], directory: Path
    ) -> int:
        """The command's exit code. It stays in our process group, so Ctrl-C reaches it directly
        and it decides whether to end.
        """
        child = self._spawn(
            Command(command=command, environment=environment, directory=directory),
            own_session=False,
        )
        # Only now, because a child would inherit that the signal is ignored.
        on_interrupt = signal.signal(signal.SIGINT, signal.SIG_IGN)
        while child.poll() is None:
            if self.stopping:
                child.terminate()
                self.stopping = False
            time.sleep(0.05)
        signal.signal(signal.SIGINT, on_interrupt)
        self.clear(child)
        return child.returncode if child.returncode >= 0 else 128 - child.returncode

    def _spawn(self, what: Command, own_session: bool = True, **streams: Any) -> Spawned:
        """In a session of its own, a child is stopped by the watchdog and not by the terminal."""
        account = f"{what.account.uid}:{what.account.gid}" if what.account else "-"
        arguments = (os.getpid(), int(what.stop_signal), account, what.directory, *what.command)
        child = subprocess.Popen(
            [*SCRIPT, child_process.__file__, *map(str, arguments)],
            env=dict(what.environment),
            pass_fds=what.descriptors,
            start_new_session=own_session,
            **streams,
        )
        self._register(child, child.pid if own_session else -child.pid, what)
        return child

    def _register(self, child: Child, target: int, what: Command) -> None:
        self.children[child] = f"watch {target} {what.stage} {int(what.stop_signal)} {what.grace_s}"
        self._tell_watchdog(self.children[child])

    def clear(self, child: Child) -> None:
        """Forget a child that has ended, and kill what is left of its process group."""
        with suppress(ProcessLookupError, PermissionError):
            os.killpg(child.pid, signal.SIGKILL)
        target = self.children.pop(child).split()[1]
        self._tell_watchdog(f"forget {target}")

    def remove_at_end(self, path: Path) -> None:
        self.removals.append(f"remove {path}")
        self._tell_watchdog(self.removals[-1])

    def pause(self, seconds: float) -> None:
        """Sleep, until there are `news`. Raises Stopped after Ctrl-C, SIGTERM or SIGHUP."""
        if not self.stopping:
            with suppress(Empty):
                self.news.get(timeout=seconds)
        if self.stopping:
            raise Stopped

    def close(self) -> None:
        """Have the watchdog stop all children in order, and wait until it has."""
        self.revive_watchdog()
        self._tell_watchdog("end")
        assert self.watchdog.stdin
        self.watchdog.stdin.close()
        while self.watchdog.poll() is None:
            for child in self.children:
                child.poll()  # without /proc, a zombie would look alive to the watchdog
            time.sleep(0.01)

    def revive_watchdog(self) -> None:
        """If somebody killed the watchdog, start a new one and tell it what the old one knew."""
        if self.watchdog.poll() is not None:
            self.watchdog = self._start_watchdog()
            self._tell_watchdog(*self.children.values(), *self.removals)

    def _start_watchdog(self) -> Spawned:
        return subprocess.Popen(
            [*SCRIPT, watchdog.__file__],
            stdin=subprocess.PIPE,
            bufsize=0,
            start_new_session=True,
            pass_fds=() if self.lock is None else (self.lock,),
        )

    def _tell_watchdog(self, *lines: str) -> None:
        assert self.watchdog.stdin
        try:
            self.watchdog.stdin.writelines(os.fsencode(f"{line}\n") for line in lines)
        except BrokenPipeError:
            self.watchdog.wait()
            self.revive_watchdog()


def describe(program: Program) -> preloader.Entry:
    return {
        "command": list(program.command),
        "environment": dict(program.environment),
        "log": str(program.log),
        "descriptors": list(program.descriptors),
        "stop_signal": int(program.stop_signal),
    }


@contextmanager
def processes(lock: int | None = None) -> Iterator[Processes]:
    """Children that are stopped when the block ends."""
    ours = Processes(lock)

    def stop(*_: object) -> None:
        ours.stopping = True
        ours.news.put(None)

    signals = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
    before = {number: signal.signal(number, stop) for number in signals}
    try:
        yield ours
    finally:
        ours.close()
        for number, handler in before.items():
            signal.signal(number, handler)

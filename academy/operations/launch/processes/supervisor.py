"""Keeps programs running. A program that dies is restarted at once, and with exponential backoff if
it dies again. One that keeps dying stops the whole site, unless the site has started and can report
the failure without it. One that rests is started again when its stand-in returns.
"""

import math
import signal
import threading
import time
from collections.abc import Callable, Collection, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass

from academy.operations.launch.errors import LaunchError
from academy.operations.launch.processes.children import Child, Processes, Program
from academy.operations.launch.processes.logs import last_lines, trim_log
from academy.operations.launch.terminal import complain
from academy.runtime.child_process import RESTS

POLL_S = 2  # a death or a stand-in ends that pause at once
QUICK_S = 20  # dying sooner than this after its start is quick
# After each death in a row. PostgreSQL refuses to start until its old backends have ended.
PAUSES_S = (0, 0.2, 1, 4, 10)
RETRY_S = 30  # after those pauses
TRIM_EVERY_S = 5
SLOW_START_S = 60
SERVER_START_S = 1800  # PostgreSQL begins its crash recovery anew each time that it is stopped


@dataclass(kw_only=True, slots=True)
class Watched:
    program: Program
    child: Child | None
    started_at: float
    quick_deaths: int = 0
    start_at: float = 0.0  # when child is None


class Supervisor:
    def __init__(self, processes: Processes) -> None:
        self.processes = processes
        self.watched: list[Watched] = []
        self.essential: Collection[str] | None = None  # None while starting, when all are
        self.trimmed_at = time.monotonic()

    def start(self, program: Program) -> None:
        self._watch(program, self.processes.start(program))

    @contextmanager
    def preload(self, programs: Sequence[Program], module: str) -> Iterator[None]:
        """Loads their code during the block, and starts them after it (`Processes.preload`). One
        that dies is restarted by itself.
        """
        fork = self.processes.preload(programs, module)
        yield
        for program, child in zip(programs, fork(), strict=True):
            self._watch(program, child)

    def start_server(self, title: str, program: Program, answers: Callable[[], bool]) -> None:
        """Start a server and wait until it answers. If it dies before that, it is not restarted."""
        child, deadline = self.processes.start(program), time.monotonic() + SERVER_START_S
        notice_at = time.monotonic() + SLOW_START_S
        while not answers():
            if time.monotonic() > notice_at:
                complain(f"{title} is still starting. Its log: {program.log}")
                notice_at += SLOW_START_S
            if child.poll() is not None:
                problem = "ended while starting"
            elif time.monotonic() > deadline:
                problem = f"did not answer within {SERVER_START_S} s"
            else:
                self.processes.pause(0.03)
                continue
            raise LaunchError(
                f"{title} {problem}. {program.log} says:\n  {last_lines(program.log)}"
            )
        self._watch(program, child)

    def _watch(self, program: Program, child: Child) -> None:
        self.watched.append(Watched(program=program, child=child, started_at=time.monotonic()))

    def poll(self) -> None:
        """Notice the programs that have died, restart those that are due, and rotate the logs."""
        self.processes.revive_watchdog()
        now = time.monotonic()
        for watched in self.watched:
            if watched.child is None and now >= watched.start_at:
                watched.child = self.processes.start(watched.program)
                watched.started_at = now
            elif watched.child is not None and watched.child.poll() is not None:
                self._schedule_restart(watched, now)
        if now - self.trimmed_at > TRIM_EVERY_S:
            self.trimmed_at = now
            for watched in self.watched:
                trim_log(watched.program.log)

    def _schedule_restart(self, watched: Watched, now: float) -> None:
        assert watched.child
        program, code = watched.program, watched.child.returncode
        assert code is not None
        self.processes.clear(watched.child)
        watched.child = None
        if code == RESTS and program.stand_in:
            watched.start_at = math.inf
            threading.Thread(target=self._stand_in, args=(watched,), daemon=True).start()
            return
        how = f"was ended by signal {-code}" if code < 0 else f"ended with exit code {code}"
        watched.quick_deaths = watched.quick_deaths + 1 if now - watched.started_at < QUICK_S else 1
        keeps_dying = watched.quick_deaths > len(PAUSES_S)
        if keeps_dying and (self.essential is None or program.name in self.essential):
            raise LaunchError(
                f"{program.name} {how}, for the {watched.quick_deaths}th time within seconds of "
                f"its start, so everything is stopped. "
                f"{program.log} says:\n  {last_lines(program.log)}"
            )
        pause_s = RETRY_S if keeps_dying else PAUSES_S[watched.quick_deaths - 1]
        watched.start_at = now + pause_s
        when = f"in {pause_s:g} s" if pause_s else "now"
        complain(f"{program.name} {how}; it is started again {when}. Its log: {program.log}")

    def _stand_in(self, watched: Watched) -> None:
        assert watched.program.stand_in
        try:
            watched.program.stand_in()
        finally:
            watched.start_at = 0
            self.processes.news.put(None)

    def run_forever(self, essential: Collection[str]) -> None:
        """From now on, only the programs with these names can stop the site."""
        self.essential = essential
        self.run_for(math.inf)

    def run_for(self, seconds: float) -> None:
        until = time.monotonic() + seconds
        before = signal.signal(signal.SIGCHLD, lambda *_: self.processes.news.put(None))
        try:
            while time.monotonic() < until:
                self.poll()
                due_at = min([until, *(one.start_at for one in self.watched if not one.child)])
                self.processes.pause(min(max(due_at - time.monotonic(), 0), POLL_S))
        finally:
            signal.signal(signal.SIGCHLD, before)

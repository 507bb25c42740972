"""Runs one call into a lab's code, a *step*, within the budget.

A watchdog thread reads the processor time of each step's thread, and raises an exception in one
that is over its budget. The process lives on, with its other runs. Two kinds of step can only be
stopped by ending the process:

- One that swallows the exception and goes on. The watchdog ends the process after `GRACE_S`.
- One that loops in C code, which never lets the watchdog run. The kernel's profiling timer then
  sends SIGPROF, because the watchdog no longer restarts it.

The steps of a process take turns, as they would for the interpreter anyway. So its memory limit
and its crash note belong to one step.
"""

import ctypes
import gc
import os
import signal
import sys
import threading
import time
import traceback
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

import psutil

from labs.budget import crash_notes, memory, overruns
from labs.budget.overruns import BLOCKED, MEMORY, TIME, Frame

TICK_S = 0.1
# A thread is blocked if it gets next to no processor time in so many ticks in a row. A busy machine
# would not let the watchdog run that often, and the thread never.
IDLE_TICKS_MAX, IDLE_S = 100, 0.0005
TURN_WAIT_S_MAX = 10  # the step that has the turn may be waiting for this thread's import


class Interrupt(BaseException):
    """Not an Exception, or the engine would take it for a node's failure and go on."""


class Step:
    """A step without an `account` waits for other processes, so it takes no turn and may block.

    The class attributes are the watchdog's. It never sees most steps, because they are so short.
    """

    reason = ""  # why it was interrupted
    frames: Sequence[Frame] = ()  # where the watchdog saw it last
    first_s: float | None = None
    seen_s = moved_s = interrupted_s = 0.0
    progress = (0, 0)  # the virtual time, and the number of commands applied
    first_bytes = idle_ticks = 0

    def __init__(self, lab: str, simulation: Any, account: memory.Account | None) -> None:
        self.lab, self.simulation, self.account = lab, simulation, account
        self.thread, self.subject = threading.get_ident(), crash_notes.subject.get()
        self.stall_s_max = overruns.STALL_S_MAX

    def inspect(self) -> None:
        cpu_s = measure_cpu_s(self.thread)
        is_idle = self.account is not None and cpu_s - self.seen_s < IDLE_S
        self.idle_ticks, self.seen_s = self.idle_ticks + 1 if is_idle else 0, cpu_s
        if not self.reason:
            self.note_frames()
            if reason := self.find_excess(cpu_s):
                self.interrupt(reason)
        elif (
            cpu_s > self.interrupted_s + overruns.GRACE_S
            or self.idle_ticks > IDLE_TICKS_MAX + overruns.GRACE_S / TICK_S
        ):
            crash_notes.write_note(self.thread, self.lab, self.reason, self.subject)
            crash_notes.end_process()

    def find_excess(self, cpu_s: float) -> str:
        progress = getattr(self.simulation, "now_us", 0), getattr(self.simulation, "applied", 0)
        is_limited = memory.CAN_LIMIT and self.account is not None
        size_bytes = 0 if is_limited else psutil.Process().memory_info().rss
        if self.first_s is None:
            self.first_s, self.moved_s, self.first_bytes = cpu_s, cpu_s, size_bytes
        if progress != self.progress:
            self.progress, self.moved_s = progress, cpu_s
        if cpu_s > min(self.moved_s + self.stall_s_max, self.first_s + overruns.STEP_S_MAX):
            return TIME
        if size_bytes > self.first_bytes + overruns.MEMORY_BYTES_MAX:
            return MEMORY
        return BLOCKED if self.idle_ticks > IDLE_TICKS_MAX else ""

    def note_frames(self) -> None:
        stack = traceback.walk_stack(sys._current_frames()[self.thread])
        self.frames = [
            (frame.f_code.co_filename, line or frame.f_code.co_firstlineno) for frame, line in stack
        ]

    def interrupt(self, reason: str) -> None:
        self.reason, self.interrupted_s = reason, self.seen_s
        thread, exception = ctypes.c_ulong(self.thread), ctypes.py_object(Interrupt)
        ctypes.pythonapi.PyThreadState_SetAsyncExc(thread, exception)


def measure_cpu_s(thread: int) -> float:
    if hasattr(time, "pthread_getcpuclockid"):
        return time.clock_gettime(time.pthread_getcpuclockid(thread))
    return time.process_time()  # macOS


class Watchdog:
    def __init__(self) -> None:
        self.reset()

    def reset(self) -> None:
        self.steps: dict[int, Step] = {}  # by thread
        self.lock = threading.Lock()  # so that no step is interrupted after it has left
        self.turn = threading.Lock()
        self.stopping, self.needed = threading.Event(), threading.Event()
        self.thread: threading.Thread | None = None

    def enter(self, step: Step) -> None:
        with self.lock:
            if self.thread is None:
                crash_notes.handle_sigprof()
                self.thread = threading.Thread(target=self.watch, name="budget", daemon=True)
                self.thread.start()
            if not self.needed.is_set():
                self.needed.set()
            self.steps[step.thread] = step
            restart_timer()

    def leave(self, step: Step) -> None:
        with self.lock:
            self.steps.pop(step.thread, None)
            if not self.steps:
                signal.setitimer(signal.ITIMER_PROF, 0)

    def watch(self) -> None:
        while not self.stopping.is_set():
            with suppress(MemoryError):  # a step has used it up
                self.needed.wait()
                time.sleep(TICK_S)
                with self.lock:
                    if not self.steps:
                        self.needed.clear()
                    for step in self.steps.values():
                        step.inspect()
                        restart_timer()


def restart_timer() -> None:
    signal.setitimer(signal.ITIMER_PROF, overruns.STALL_S_MAX + overruns.GRACE_S)


watchdog = Watchdog()
os.register_at_fork(after_in_child=watchdog.reset)


def stop_watchdog() -> None:
    """For a process that is about to fork. The next step starts the thread again."""
    if watchdog.thread is not None:
        watchdog.stopping.set()
        watchdog.needed.set()
        watchdog.thread.join()
        watchdog.reset()


def wait_for_turn() -> None:
    """Returns once no other thread of this process is in a step."""
    with watchdog.turn:
        pass


def is_in_step() -> bool:
    return threading.get_ident() in watchdog.steps


def run_step[Result](
    step: Step, work: Callable[..., Result], /, *args: Any, **kwargs: Any
) -> Result:
    """Raises Overrun, even if the lab has swallowed the interrupt and returned."""
    try:
        result = _run_watched(step, work, args, kwargs)
    except BaseException as error:
        if not step.reason:
            if not isinstance(error, MemoryError):
                raise
            # Small objects can leave no room for a traceback.
            step.reason, step.frames = MEMORY, [*overruns.list_frames(error), *step.frames]
        overrun = overruns.locate_overrun(step.lab, step.reason, step.frames)
        traceback.clear_frames(error.__traceback__)  # which hold what the lab has allocated
        raise overrun.with_traceback(error.__traceback__) from None
    if step.reason:
        raise overruns.locate_overrun(step.lab, step.reason, step.frames)
    return result


def _run_watched[Result](step: Step, work: Callable[..., Result], args: Any, kwargs: Any) -> Result:
    has_turn = step.account is not None and watchdog.turn.acquire(True, TURN_WAIT_S_MAX)
    account = step.account if has_turn and memory.CAN_LIMIT else None
    pauses_gc = has_turn and gc.isenabled()
    try:
        try:
            if has_turn or not watchdog.turn.locked():
                crash_notes.write_note(step.thread, step.lab, TIME, step.subject)
            if pauses_gc:
                gc.disable()  # collecting the whole process's garbage is not this lab's time
            watchdog.enter(step)
            if account:
                account.open()
            return work(*args, **kwargs)
        finally:
            watchdog.leave(step)
    except BaseException:
        watchdog.leave(step)  # the one interrupt may have hit the call above
        raise
    finally:
        if account:
            account.close()
        if pauses_gc:
            gc.enable()
        if has_turn:
            watchdog.turn.release()

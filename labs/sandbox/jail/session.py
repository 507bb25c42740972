"""The exchange of JSON lines with a jailed process, within its limits.

The first line comes from the guard and says that all layers are in place. A failure before that
line is the machine's. Everything after it is hostile. The first error ends the process, and every
later exchange raises the same error.
"""

import signal
import time
import weakref
from typing import Any, NoReturn, Self

import msgspec

from labs.sandbox.jail import errors, guard
from labs.sandbox.jail.deadline import Deadline
from labs.sandbox.jail.layers import Layer
from labs.sandbox.jail.limits import MIB, START_WALL_S, Limits
from labs.sandbox.jail.pipes import Pipes
from labs.sandbox.jail.process import Process
from labs.sandbox.jail.program import Program

TICK_S = 0.02
EXIT_WALL_S = 5.0  # a process closes its pipes a moment before it has ended
OBJECT = msgspec.json.Decoder(dict[str, Any])


class Session:
    """Only probes and tests choose the layers. Everything else uses the subclass `Jail`."""

    def __init__(self, program: Program, limits: Limits, layers: Layer) -> None:
        self.limits = limits
        self._began_s = self._next_check_s = time.monotonic()
        self._ready = False
        self._error: errors.JailError | None = None
        self._process = process = Process(program, limits, layers)
        self._pipes = Pipes(process.stdin, process.stdout, process.stderr, limits)
        self._release = weakref.finalize(self, release, process, self._pipes)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.kill()

    def send(self, value: object) -> None:
        self.send_line(msgspec.json.encode(value))

    def send_line(self, line: bytes) -> None:
        """Never blocks. If the guest is gone, the next `receive` or `poll` says why."""
        self._require_open()
        try:
            self._pipes.write(line + b"\n")
        except errors.JailError as error:
            self._fail(error)

    def receive(self, processor_s: float | None = None) -> dict[str, Any]:
        line = self.receive_line(processor_s)
        try:
            return OBJECT.decode(line)
        except msgspec.DecodeError, ValueError, RecursionError:
            shown = line[:80].decode(errors="replace")
            self._fail(errors.ProtocolError(f"Expected a JSON object on a line, got {shown!r}."))

    def receive_line(self, processor_s: float | None = None) -> bytes:
        """Waits for the next line. `processor_s` replaces the limit `answer_processor_s`."""
        self._require_open()
        self._await_guard()
        if not self._pipes.lines:
            self._transfer(TICK_S)  # most answers come at once, and reading a guest's clock is slow
        if not self._pipes.lines:
            self._await_line(self.limits.answer_processor_s if processor_s is None else processor_s)
        return self._pipes.lines.popleft()

    def poll(self) -> list[bytes]:
        """The whole lines that have arrived. It does not wait for more."""
        self._require_open()
        if not self._pipes.lines:
            self._transfer(0)
        lines = list(self._pipes.lines)
        self._pipes.lines.clear()
        return lines

    def fileno(self) -> int:
        """For selectors: readable when a pipe needs a `poll`."""
        return self._pipes.events.fileno()

    def reset_output_counts(self) -> None:
        """The limits on standard output and standard error count from now."""
        self._pipes.reset_counts()

    def stop(self) -> None:
        self._await_guard()  # until then, a stopped process could outlive its host
        self._process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self._process.send_signal(signal.SIGCONT)

    def kill(self) -> None:
        """Ends the process, waits for it and closes the pipes. It may be called again."""
        self._release()
        self._error = self._error or errors.Exited(self._process.kill(), self.stderr)

    @property
    def pid(self) -> int:
        return self._process.pid

    @property
    def stderr(self) -> str:
        """The end of the guest's standard error, without NUL, which PostgreSQL cannot store."""
        return self._pipes.stderr_tail.decode(errors="replace").replace("\0", "\ufffd")

    def processor_s(self) -> float:
        return self._process.processor_s()

    def memory_bytes(self) -> int:
        return self._process.memory_bytes()

    def _await_guard(self) -> None:
        while not self._ready:
            self._require_open()
            self._transfer(TICK_S)

    def _await_line(self, processor_s: float) -> None:
        deadline = Deadline(self._process, processor_s, self.limits.answer_wall_s)
        while True:
            if not self._transfer(TICK_S):
                deadline.sample()
            if self._pipes.lines:
                return
            try:
                deadline.check()
            except errors.JailError as error:
                self._fail(error)

    def _transfer(self, timeout_s: float) -> bool:
        pipes = self._pipes
        try:
            moved = pipes.transfer(timeout_s)
            if not self._ready and pipes.lines:
                self._ready = pipes.lines.popleft() == guard.READY
                self._process.offer_to_oom_killer()
            if pipes.output_closed or (pipes.input_closed and not moved):
                raise self._why_closed()
            if (now_s := time.monotonic()) >= self._next_check_s:
                self._next_check_s = now_s + TICK_S
                self._check_lifetime()
        except errors.JailError as error:
            self._fail(error)
        return moved

    def _check_lifetime(self) -> None:
        age_s = time.monotonic() - self._began_s
        if not self._ready:
            if age_s > START_WALL_S:
                raise errors.Unavailable(f"The sandbox did not start within {START_WALL_S:g} s.")
        elif self.processor_s() > (limit := self.limits.processor_s):
            raise errors.ProcessorLimit(
                "processor_s", f"The process used more than {limit:g} s of processor time."
            )
        elif age_s > (limit := self.limits.wall_s):
            raise errors.WallLimit("wall_s", f"The process ran for more than {limit:g} s.")

    def _why_closed(self) -> errors.JailError:
        end_s = time.monotonic() + EXIT_WALL_S
        while (alive := self._process.is_alive()) and time.monotonic() < end_s:
            time.sleep(0.001)
        status = self._process.kill()
        self._release()
        if not self._ready:
            said = self.stderr or self._process.server_failure or ""
            last_line = said.strip().rpartition("\n")[2] or f"status {status}"
            return errors.Unavailable(f"The sandbox did not start: {last_line}")
        if self._process.server_failure is not None:
            return errors.Unavailable("The sandbox's fork server has ended.")
        self._check_lifetime()
        if status == guard.OUT_OF_MEMORY:
            limit = self.limits.memory_bytes / MIB
            return errors.MemoryLimit(
                "memory_bytes", f"The process needed more than {limit:g} MiB of memory."
            )
        if alive and status == -signal.SIGKILL:
            pipe = "output" if self._pipes.output_closed else "input"
            return errors.ProtocolError(f"The process closed its standard {pipe}.")
        return errors.Exited(status, self.stderr)

    def _require_open(self) -> None:
        if self._error:
            raise self._error

    def _fail(self, error: errors.JailError) -> NoReturn:
        self._error = error
        self.kill()
        raise error from None


def release(process: Process, pipes: Pipes) -> None:
    process.kill()
    pipes.close()
    process.close()

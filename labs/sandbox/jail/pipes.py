"""The host's ends of a guest's three pipes. Nothing blocks, and every buffer is bounded."""

import os
import select
from collections import deque
from io import FileIO

from labs.sandbox.jail.errors import LimitExceeded, OutputLimit
from labs.sandbox.jail.limits import STDERR_KEPT_BYTES, Limits

READ_BYTES = 65536


class Pipes:
    def __init__(self, stdin: FileIO, stdout: FileIO, stderr: FileIO, limits: Limits) -> None:
        self.stdin, self.stdout, self.stderr, self.limits = stdin, stdout, stderr, limits
        self.lines: deque[bytes] = deque()
        self.stderr_tail = b""
        self.input_closed = self.output_closed = False
        self._backlog = bytearray()  # `events` watches stdin exactly while this is not empty
        self._unfinished = bytearray()
        self._output_bytes = self._stderr_bytes = 0
        self._handlers = {
            stdin.fileno(): self._write_backlog,
            stdout.fileno(): self._read_stdout,
            stderr.fileno(): self._read_stderr,
        }
        for descriptor in self._handlers:
            os.set_blocking(descriptor, False)
        self.events = select.epoll()
        self.events.register(stdout, select.EPOLLIN)
        self.events.register(stderr, select.EPOLLIN)

    def write(self, data: bytes) -> None:
        """What does not fit into the pipe waits for `transfer`."""
        if not self._backlog:
            data = data[self._write_some(data) :]
            if not data:
                return
            self.events.register(self.stdin, select.EPOLLOUT)
        self._backlog += data
        if len(self._backlog) > (limit := self.limits.backlog_bytes):
            raise LimitExceeded(
                "backlog_bytes", f"The process left more than {limit:,} bytes of its input unread."
            )

    def transfer(self, timeout_s: float) -> bool:
        """Serves each ready pipe once. Returns False if none became ready in time."""
        ready = self.events.poll(timeout_s, len(self._handlers))
        for descriptor, _ in ready:
            self._handlers[descriptor]()
        return bool(ready)

    def reset_counts(self) -> None:
        self._output_bytes = self._stderr_bytes = 0

    def close(self) -> None:
        if not self.events.closed:
            self._keep(self.stderr.read(READ_BYTES) or b"")
            self.events.close()

    def _write_some(self, data: bytes | bytearray) -> int:
        try:
            return self.stdin.write(data) or 0
        except BrokenPipeError:
            self.input_closed = True
            return len(data)

    def _write_backlog(self) -> None:
        del self._backlog[: self._write_some(self._backlog)]
        if not self._backlog:
            self.events.unregister(self.stdin)

    def _read_stdout(self) -> None:
        data = self.stdout.read(READ_BYTES)
        if not data:
            self.output_closed = data is not None
            return
        self._output_bytes += len(data)
        self._check("output_bytes", self._output_bytes, "of output")
        *lines, rest = data.split(b"\n")
        if lines and self._unfinished:
            lines[0] = bytes(self._unfinished) + lines[0]
            self._unfinished.clear()
        self._unfinished += rest
        self._check("line_bytes", max([len(self._unfinished), *map(len, lines)]), "in one line")
        self.lines += lines

    def _read_stderr(self) -> None:
        data = self.stderr.read(READ_BYTES)
        if data == b"":
            self.events.unregister(self.stderr)
        self._keep(data or b"")
        self._check("stderr_bytes", self._stderr_bytes, "to standard error")

    def _keep(self, data: bytes) -> None:
        self._stderr_bytes += len(data)
        self.stderr_tail = (self.stderr_tail + data)[-STDERR_KEPT_BYTES:]

    def _check(self, name: str, size_bytes: int, where: str) -> None:
        if size_bytes > (limit := getattr(self.limits, name)):
            raise OutputLimit(name, f"The process wrote more than {limit:,} bytes {where}.")

"""The system calls of WASI preview 1, in a simulated world.

A module gets standard input, output and error, two clocks, random numbers and one environment
variable. Every other call fails, and none of them reaches the operating system. Addresses are
hostile, so all of them go through `_span`.

Time stands still until the module has to wait, in `poll_oneoff` or for input. `wait` returns when
something has happened. Standard input is declared non-blocking, because Go would otherwise stop all
goroutines while one of them reads.
"""

import struct
from collections.abc import Callable
from random import Random

from labs.sandbox.student.wasm.guest import CALLS_MAX, LIFE_CALLS_MAX, TRANSFER_BYTES_MAX, Failed
from labs.sandbox.student.wasm.guest.maelstrom import Adapter

OK, EAGAIN, EBADF, EINVAL, ENOSYS = 0, 6, 8, 28, 52
STDIN, STDOUT, STDERR = 0, 1, 2
CLOCK, FD_READ = 0, 1  # kinds of events; the third is FD_WRITE
REALTIME, ABSOLUTE, NONBLOCK = 0, 1, 4
READ_RIGHTS, WRITE_RIGHTS = 1 << 1 | 1 << 27, 1 << 6 | 1 << 27  # with the right to poll
LIST_MAX = 1024  # buffers or subscriptions of one call
STDERR_KEPT_BYTES = 1 << 16
U32 = (1 << 32) - 1
# Go's receiver of signals polls with `sched_yield` on WASI, and so keeps time from moving.
YIELDING = (
    "In Go, signal.Notify and signal.NotifyContext cause this, because WebAssembly has no signals. "
    "Remove the call: the judge stops your node without one."
)

BUFFER = struct.Struct("<II")
SUBSCRIPTION = struct.Struct("<QB7xI4xQ8xH6x")  # userdata, kind, clock or fd, timeout, flags
EVENT = struct.Struct("<QHB5xQ8x")  # userdata, errno, kind, bytes
FDSTAT = struct.Struct("<BxH4xQQ")


class Exit(Exception):
    """The module has called `proc_exit`."""


class System:
    """One life of one node. Each public method has the name of its system call."""

    def __init__(
        self,
        adapter: Adapter,
        environment: bytes,
        seed: int,
        wait: Callable[[int | None], None],
        view_memory: Callable[[], memoryview],
    ) -> None:
        self.adapter, self.environment, self.random = adapter, environment, Random(seed)  # noqa: S311
        self.wait, self.view_memory = wait, view_memory
        self.memory = memoryview(bytearray())
        self.realtime_ns = self.monotonic_ns = 0
        self.stderr = bytearray()  # its end, which a panic may reach over several steps
        self.unread_bytes = 0  # of that
        self.calls = self.transferred_bytes = self.yields = 0  # since it last waited
        self.life_calls = 0
        self.may_block = True  # until it has been told otherwise

    def _span(self, address: int, size: int) -> memoryview:
        """Arguments arrive as signed numbers."""
        address, size = address & U32, size & U32
        if address + size > len(self.memory):
            self.memory = self.view_memory()  # it may have grown
            if address + size > len(self.memory):
                raise Failed("It made a system call with an address outside its memory.")
        return self.memory[address : address + size]

    def _put(self, address: int, number: int, size: int = 4) -> int:
        self._span(address, size)[:] = number.to_bytes(size, "little")
        return OK

    def _buffers(self, address: int, count: int) -> list[memoryview]:
        listed = self._span(address, BUFFER.size * min(count & U32, LIST_MAX))
        return [self._span(*buffer) for buffer in BUFFER.iter_unpack(listed)]

    def _count(self, size: int = 0) -> None:
        self.calls += 1
        self.transferred_bytes += size
        if self.calls > CALLS_MAX:
            advice = YIELDING if self.yields > CALLS_MAX // 4 else "Look for an endless loop."
            raise Failed(f"It made {CALLS_MAX:,} system calls and did not wait. {advice}")
        if self.transferred_bytes > TRANSFER_BYTES_MAX:
            raise Failed(
                f"It wrote or drew more than {TRANSFER_BYTES_MAX:,} bytes and did not wait. "
                "Look for an endless loop."
            )

    def _wait(self, until_ns: int | None) -> None:
        self.life_calls += self.calls
        if self.life_calls > LIFE_CALLS_MAX:
            raise Failed(f"It made more than {LIFE_CALLS_MAX:,} system calls in one run.")
        self.calls = self.transferred_bytes = self.yields = 0
        self.wait(until_ns)

    # Standard input and output

    def fd_read(self, fd: int, buffers: int, count: int, result: int) -> int:
        if fd != STDIN:
            return EBADF
        while not (waiting := self.adapter.input):
            if not self.may_block:
                return EAGAIN
            self._wait(None)
        read = 0
        for buffer in self._buffers(buffers, count):
            size = min(len(buffer), len(waiting))
            buffer[:size] = waiting[:size]
            del waiting[:size]
            read += size
        return self._put(result, read)

    def fd_write(self, fd: int, buffers: int, count: int, result: int) -> int:
        if fd not in (STDOUT, STDERR):
            return EBADF
        pieces = self._buffers(buffers, count)
        self._count(sum(map(len, pieces)))
        data = b"".join(pieces)
        if fd == STDOUT:
            self.adapter.write(data)
        else:
            self.stderr += data
            self.unread_bytes += len(data)
            del self.stderr[:-STDERR_KEPT_BYTES]
        return self._put(result, len(data))

    def fd_fdstat_get(self, fd: int, result: int) -> int:
        if fd not in (STDIN, STDOUT, STDERR):
            return EBADF
        self.may_block &= fd != STDIN
        flags, rights = (NONBLOCK, READ_RIGHTS) if fd == STDIN else (0, WRITE_RIGHTS)
        FDSTAT.pack_into(self._span(result, FDSTAT.size), 0, 0, flags, rights, 0)
        return OK

    def fd_fdstat_set_flags(self, fd: int, flags: int) -> int:
        if fd == STDIN:
            self.may_block = not flags & NONBLOCK
        return OK

    def fd_prestat_get(self, fd: int, result: int) -> int:
        return EBADF  # there are no directories

    # Waiting

    def poll_oneoff(self, subscriptions: int, events: int, count: int, result: int) -> int:
        if not 0 < count <= LIST_MAX:
            return EINVAL
        wanted = list(
            SUBSCRIPTION.iter_unpack(self._span(subscriptions, SUBSCRIPTION.size * count))
        )
        began_ns, realtime_ns = self.monotonic_ns, self.realtime_ns
        while True:
            ready, until_ns = b"", None
            for userdata, kind, clock, due_ns, flags in wanted:
                if kind == CLOCK:
                    if not flags & ABSOLUTE:
                        due_ns += began_ns
                    elif clock == REALTIME:
                        due_ns += began_ns - realtime_ns
                    if due_ns > self.monotonic_ns:
                        until_ns = due_ns if until_ns is None else min(until_ns, due_ns)
                        continue
                elif kind == FD_READ and not self.adapter.input:
                    continue
                ready += EVENT.pack(userdata, OK, kind, len(self.adapter.input))
            if ready:
                self._span(events, len(ready))[:] = ready
                return self._put(result, len(ready) // EVENT.size)
            self._wait(until_ns)

    def sched_yield(self) -> int:
        self.yields += 1
        return OK

    # The rest of a process; `clock_time_get` is in `clock`

    def clock_res_get(self, clock: int, result: int) -> int:
        return self._put(result, 1000, 8)

    def random_get(self, address: int, size: int) -> int:
        buffer = self._span(address, size)
        self._count(len(buffer))
        buffer[:] = self.random.randbytes(len(buffer))
        return OK

    def args_sizes_get(self, count: int, size: int) -> int:
        return self._put(count, 1) or self._put(size, len(b"node\0"))

    def args_get(self, pointers: int, text: int) -> int:
        return self._put_string(pointers, text, b"node")

    def environ_sizes_get(self, count: int, size: int) -> int:
        return self._put(count, 1) or self._put(size, len(self.environment) + 1)

    def environ_get(self, pointers: int, text: int) -> int:
        return self._put_string(pointers, text, self.environment)

    def _put_string(self, pointers: int, text: int, string: bytes) -> int:
        self._span(text, len(string) + 1)[:] = string + b"\0"
        return self._put(pointers, text & U32)

    def proc_exit(self, status: int) -> int:
        raise Exit(status)


def perform(system: System, name: str, *arguments: int) -> int:
    """Makes the system call that a module imports under this name."""
    system._count()
    call = CALLS.get(name)
    return ENOSYS if call is None else call(system, *arguments)


CALLS: dict[str, Callable[..., int]] = {
    name: call for name, call in vars(System).items() if not name.startswith("_")
}

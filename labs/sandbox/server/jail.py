"""The host's side of a server's jail. Nothing that comes out of the jail is trusted.

A jail has a network namespace with nothing but loopback. The only way in is a socket that the agent
makes and passes out, because a socket stays in the namespace where it was made.
"""

import asyncio
import os
import resource
import shutil
import socket
import subprocess
from collections import deque
from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import msgspec

from labs.sandbox.jail import guard
from labs.sandbox.jail.bubblewrap import ISOLATION
from labs.sandbox.jail.errors import JailError, Unavailable
from labs.sandbox.jail.runtime import ENVIRONMENT, outermost, runtime
from labs.sandbox.server import agent, syscalls
from labs.sandbox.server.usage import Usage, usage_of

LINE_BYTES_MAX = 2000
READ_BYTES = 16 << 10
LINES_PER_S, BYTES_PER_S = 2000, 1 << 20  # a program that prints faster has to wait
STOPPED = "The jail of a server has stopped."


@dataclass(frozen=True, slots=True, kw_only=True)
class ServerLimits:
    """The kernel enforces the first three. The owner of the jail asks `excess` about the others,
    which are totals for the jail.
    """

    disk_mb: int = 64
    heap_mb: int = 192  # of each process. RLIMIT_AS cannot be used, since Go reserves gigabytes.
    descriptors: int = 512
    memory_mb: int = 320
    processor_s: int = 240
    tasks: int = 96  # processes and threads


class Packet(msgspec.Struct):
    result: str | None = None
    error: str = ""
    exited: str = ""
    status: int = 0


class ServerJail:
    """Make it inside a running event loop. It dies with the thread that made it.

    Requests are sent at once and carried out in order. Their futures raise OSError for what failed
    in the jail, and JailError if the jail is gone.
    """

    def __init__(
        self,
        *,
        read_only: Iterable[str] = (),
        template: Path | None = None,
        limits: ServerLimits = ServerLimits(),
        on_line: Callable[[str], None] = lambda line: None,
        on_exit: Callable[[str, int], None] = lambda name, status: None,
    ) -> None:
        self.limits, self.on_line, self.on_exit = limits, on_line, on_exit
        self.loop = asyncio.get_running_loop()
        self.waiting: deque[asyncio.Future[Any]] = deque()
        self.unfinished_line = b""
        self.closed = False
        command = _command(read_only, template, limits)
        self.line, theirs = socket.socketpair(type=socket.SOCK_SEQPACKET)
        with theirs:
            self.process = subprocess.Popen(  # noqa: S603 - bubblewrap and our agent
                [*command, str(theirs.fileno())],
                env=ENVIRONMENT | {"PYTHONPATH": "/agent"},
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                pass_fds=[theirs.fileno()],
                start_new_session=True,
            )
        assert self.process.stdout
        self.output = self.process.stdout.fileno()
        self.line.setblocking(False)
        self.loop.add_reader(self.line, self._receive)
        self._listen()
        seccomp = syscalls.program(os.uname().machine).hex()
        self.locked = self._ask("lock", rlimits=_rlimits(limits), seccomp=seccomp)

    def start(
        self,
        name: str,
        command: Sequence[str],
        environment: Mapping[str, str],
        output_port: int = 0,
    ) -> asyncio.Future[None]:
        """With `output_port`, the program prints to that port of the jail and not to `on_line`."""
        if not self.locked.done() or self.locked.exception():
            raise Unavailable("A program can start only after the jail is locked.")
        return self._ask(
            "start",
            name=name,
            command=command,
            environment=dict(environment),
            output_port=output_port,
        )

    def signal(self, number: int, name: str = "") -> asyncio.Future[None]:
        return self._ask("signal", number=int(number), name=name)

    def kill(self) -> asyncio.Future[None]:
        return self._ask("kill")

    def write(self, path: str, text: str) -> asyncio.Future[None]:
        return self._ask("write", path=path, text=text)

    def read(self, path: str) -> asyncio.Future[str]:
        return self._ask("read", path=path)

    def copy(self, source: str, target: str) -> asyncio.Future[None]:
        return self._ask("copy", source=source, target=target)

    def remove(self, path: str) -> asyncio.Future[None]:
        return self._ask("remove", path=path)

    async def new_socket(self) -> socket.socket:
        """An unconnected TCP socket in the jail's network."""
        made = await self._ask("socket")
        if not isinstance(made, socket.socket):
            raise JailError("The jail sent no socket.")
        if (made.family, made.type) != (socket.AF_INET, socket.SOCK_STREAM):
            made.close()
            raise JailError("The jail sent a socket of the wrong kind.")
        made.setblocking(False)
        return made

    def usage(self) -> Usage:
        return usage_of(self.process.pid)

    def excess(self) -> str:
        """Which total is over its limit, in words. Empty if none is."""
        used, limits = self.usage(), self.limits
        if used.tasks > limits.tasks:
            return f"more than {limits.tasks} processes and threads"
        if used.memory_mb > limits.memory_mb:
            return f"more than {limits.memory_mb} MB of memory"
        if used.processor_s > limits.processor_s:
            return f"more than {limits.processor_s} seconds of processor time"
        return ""

    def close(self) -> None:
        if self.closed:
            return
        self.closed = True
        self.loop.remove_reader(self.line)
        self.loop.remove_reader(self.output)
        self.line.close()
        self.process.kill()
        self.process.wait()
        assert self.process.stdout
        self.process.stdout.close()
        while self.waiting:
            _fail(self.waiting.popleft(), JailError(STOPPED))

    def _ask(self, do: str, **arguments: Any) -> asyncio.Future[Any]:
        answer = self.loop.create_future()
        try:
            self.line.send(msgspec.json.encode({"do": do, **arguments}))
        except OSError:
            _fail(answer, JailError(STOPPED))
        else:
            self.waiting.append(answer)
        return answer

    def _receive(self) -> None:
        passed: socket.socket | None = None
        try:
            data, descriptors, _, _ = socket.recv_fds(self.line, agent.PACKET_BYTES, 1)
            passed = _socket_of(descriptors)
            packet = msgspec.json.decode(data, type=Packet)
            answer = None if packet.exited else self.waiting.popleft()
        except BlockingIOError:
            return
        except OSError, IndexError, msgspec.DecodeError:
            self._read_output()  # bubblewrap's reason, if it did not start
            self.close()
            return
        if answer is None:
            self.on_exit(packet.exited, packet.status)
        elif packet.error:
            _fail(answer, OSError(packet.error))
        elif not answer.done():
            answer.set_result(passed or packet.result)
            return
        if passed:
            passed.close()

    def _listen(self) -> None:
        if not self.closed:
            os.set_blocking(self.output, False)
            self.loop.add_reader(self.output, self._read_output)

    def _read_output(self) -> None:
        self.loop.remove_reader(self.output)
        pause_s = 0.0
        with suppress(BlockingIOError):
            data = os.read(self.output, READ_BYTES)
            if not data:
                return
            *lines, rest = (self.unfinished_line + data).split(b"\n")
            self.unfinished_line = rest[:LINE_BYTES_MAX]
            for line in lines:
                self.on_line(line[:LINE_BYTES_MAX].decode(errors="replace"))
            pause_s = len(lines) / LINES_PER_S + len(data) / BYTES_PER_S
        self.loop.call_later(pause_s, self._listen)


def _fail(answer: asyncio.Future[Any], error: Exception) -> None:
    if not answer.done():
        answer.set_exception(error)
        answer.exception()  # nobody has to wait for an answer, so asyncio must not complain


def _socket_of(descriptors: list[int]) -> socket.socket | None:
    """Raises OSError for a descriptor that is no socket."""
    try:
        made = socket.socket(fileno=descriptors[0]) if descriptors else None
        descriptors = descriptors[1:]
    finally:
        for descriptor in descriptors:
            os.close(descriptor)
    return made


def _rlimits(limits: ServerLimits) -> list[tuple[int, int]]:
    return [
        (resource.RLIMIT_DATA, limits.heap_mb << 20),
        (resource.RLIMIT_NOFILE, limits.descriptors),
        (resource.RLIMIT_CPU, limits.processor_s + 1),
        (resource.RLIMIT_CORE, 0),
    ]


def _command(read_only: Iterable[str], template: Path | None, limits: ServerLimits) -> list[str]:
    """The jail has no /proc, /tmp or shell, and can write only to its disk."""
    program, python = shutil.which("bwrap"), runtime()
    if program is None:
        raise Unavailable("bubblewrap is not installed.")
    mounts = {path: path for path in outermost([*python.files, *python.folders, *read_only])}
    mounts["/agent/agent.py"] = agent.__file__
    mounts["/agent/labs/sandbox/jail/guard.py"] = guard.__file__
    if template:
        mounts[agent.TEMPLATE] = str(template)
    words = [program, *ISOLATION, "--new-session"]
    for inside, outside in mounts.items():
        words += ["--ro-bind", outside, inside]
    for path in python.hidden:
        words += ["--tmpfs", path, "--remount-ro", path]
    for device in ("/dev/null", "/dev/urandom"):
        words += ["--dev-bind", device, device]
    words += ["--perms", "0700", "--size", str(limits.disk_mb << 20), "--tmpfs", agent.DISK]
    return [*words, "--remount-ro", "/", "--", *python.command, "/agent/agent.py"]

"""A student's module, and the jails that compile and run it.

Neither the module nor its machine code is ever parsed in this process. One jail compiles it, and
this process passes the result on to the jails that run it, as an opaque line of base64.

Loading that code takes much longer than starting a node from it. So while a module is `reusing`
its jails, the jail of a node that has ended serves the next one. The node itself is always a new
WebAssembly instance, which has nothing left of the one before.
"""

from base64 import b64encode
from collections.abc import Iterator
from contextlib import contextmanager
from functools import cached_property
from hashlib import sha256

from labs.sandbox.jail import (
    Exited,
    Jail,
    JailError,
    LimitExceeded,
    Limits,
    Overloaded,
    ProcessorLimit,
    Unavailable,
    WallLimit,
)
from labs.sandbox.student import limits
from labs.sandbox.student.protocol import InvalidSyntax, sanitized
from labs.sandbox.student.wasm.guest import COMPILED, READY
from labs.sandbox.student.wasm.install import provide_wasmtime

GUEST = "labs.sandbox.student.wasm.guest"
MAGIC = b"\0asm"
TOO_COSTLY = (
    f"The module could not be compiled within {limits.COMPILER_JAIL.memory_bytes >> 20} MiB "
    "of memory."
)


class Module:
    """The bytes of a `.wasm` file. They are compiled at most once, when they are first needed."""

    def __init__(self, data: bytes) -> None:
        self.data = data
        self._idle: list[Jail] | None = None  # None: jails are not reused

    @staticmethod
    def is_one(data: bytes) -> bool:
        return data.startswith(MAGIC)

    @cached_property
    def digest(self) -> str:
        return sha256(self.data).hexdigest()

    def compile(self) -> bytes:
        """Raises InvalidSyntax if the module is to blame, and else Unavailable or Overloaded."""
        if not self._compiled.startswith(COMPILED):
            text, _, details = self._compiled[:4000].decode(errors="replace").partition("\t")
            raise InvalidSyntax(sanitized(text, 400), 0, sanitized(details, 400))
        return self._compiled

    @cached_property
    def _compiled(self) -> bytes:
        """The machine code, or why there is none."""
        if len(self.data) > limits.MODULE_BYTES_MAX:
            return f"The module has more than {limits.MODULE_BYTES_MAX:,} bytes.".encode()
        with start_jail("compiler", limits.COMPILER_JAIL) as jail:
            await_ready(jail)
            jail.send_line(b64encode(self.data))
            try:
                return receive_answer(jail)
            except LimitExceeded, Exited:  # the compiler aborts if it gets no memory
                return TOO_COSTLY.encode()

    @contextmanager
    def reusing(self) -> Iterator[None]:
        """For one thread. No jail outlives the block."""
        self._idle = []
        try:
            yield
        finally:
            idle, self._idle = self._idle, None
            for jail in idle:
                jail.kill()

    def take_jail(self) -> tuple[Jail, bool]:
        """A jail with the machine code, and whether it has yet to say that it is ready."""
        if self._idle:
            return self._idle.pop(), False
        code = self.compile()
        jail = start_jail("runner", limits.MODULE_JAIL)
        jail.send_line(code)
        return jail, True

    def give_back(self, jail: Jail) -> None:
        """Only a jail that waits for its next input."""
        if self._idle is None:
            jail.kill()
        else:
            self._idle.append(jail)


def start_jail(program: str, within: Limits) -> Jail:
    libraries = provide_wasmtime()
    modules = (GUEST, "wasmtime")
    return Jail(f"{GUEST}.{program}", modules=modules, read_only=libraries, limits=within)


def receive_answer(jail: Jail) -> bytes:
    """A module is limited by counted work, so running out of time is the machine's fault."""
    try:
        return jail.receive_line()
    except (ProcessorLimit, WallLimit) as error:
        raise Overloaded("The machine ran out of time for the module.") from error


def await_ready(jail: Jail) -> None:
    """Until then nothing of the module has run, so a failure is the machine's."""
    try:
        line = jail.receive_line()
    except JailError as error:
        why = jail.stderr.strip().rpartition("\n")[2] or str(error)
        raise Unavailable(f"wasmtime did not start: {sanitized(why, 300)}") from error
    if line != READY:
        raise Unavailable("wasmtime did not start.")

"""Where a node's source runs. A text or a module always runs in a jail.

Only a `Trusted` source runs in this process. It is made from a file of the project and never from
a text, so nothing that was submitted or stored can be one.
"""

from collections.abc import Iterator
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

from labs.engine.errors import DefinitionError
from labs.sandbox.jail import Jail, JailError, Overloaded, Unavailable, keeping_fork_servers
from labs.sandbox.student import limits
from labs.sandbox.student.jail_pool import JailPool
from labs.sandbox.student.library.runtime import Runtime
from labs.sandbox.student.protocol import Crash, sanitized
from labs.sandbox.student.wasm.module import Module, await_ready, receive_answer

LIBRARY = "labs.sandbox.student.library"
PRELOAD = (f"{LIBRARY}.preload",)
PROJECT = Path(__file__).resolve().parents[2]

Replacements = tuple[tuple[str, str], ...]


class Interrupted(BaseException):
    """The run cannot go on, and the node is not to blame. It is no Exception, since the engine
    takes those for the failure of a node.
    """


class TransientFailure(Interrupted):
    """The machine was too slow or had no jail, so another try may succeed."""


@dataclass(frozen=True)
class Trusted:
    """A file of the project, with replacements (old, new) that stand in the project's code."""

    path: Path
    replacements: Replacements = ()

    def __post_init__(self) -> None:
        if not self.path.resolve().is_relative_to(PROJECT):
            raise DefinitionError(f"{self.path} is not a file of the project.")

    def replaced(self, replacements: Replacements) -> Trusted:
        return Trusted(self.path, self.replacements + replacements)

    @cached_property
    def text(self) -> str:
        text = self.path.read_text(encoding="utf-8")
        for old, new in self.replacements:
            if text.count(old) != 1:
                raise DefinitionError(f"{self.path} has {old!r} {text.count(old)} times, not once.")
            text = text.replace(old, new)
        return text


Source = str | Trusted | Module


class InProcess:
    def __init__(self, source: Trusted) -> None:
        self.text = source.text
        self.exchange = Runtime().step

    def kill(self) -> None:
        pass


def assign_blame(error: JailError) -> TransientFailure | Crash:
    """The end of a jail is either the machine's fault or the node's."""
    if isinstance(error, Unavailable | Overloaded):
        return TransientFailure(str(error))
    return Crash(sanitized(str(error), 300))


@contextmanager
def assigning_blame() -> Iterator[None]:
    try:
        yield
    except JailError as error:
        raise assign_blame(error) from error


class Jailed:
    """One life of a Python source. With a pool, its jail may have served an earlier run."""

    def __init__(self, source: str, pool: JailPool | None = None) -> None:
        data = source.encode(errors="replace")
        if len(data) > limits.SOURCE_BYTES_MAX:
            raise Crash(f"Its source has more than {limits.SOURCE_BYTES_MAX} bytes.")
        self.text = data.decode("utf-8-sig").replace("\r\n", "\n").replace("\r", "\n")
        self.pool, used = pool, pool and pool.take()
        self.is_idle = False  # the jail has answered all that it was asked
        with assigning_blame():
            self.jail = used or self.open_jail()
        self.began_processor_s = used.processor_s() if used else 0.0
        self.processor_s = self.began_processor_s  # at the last `check_time`

    def open_jail(self) -> Jail:
        return Jail(f"{LIBRARY}.guest", modules=(LIBRARY,), preload=PRELOAD, limits=limits.JAIL)

    def exchange(self, line: bytes) -> bytes:
        self.is_idle = False
        try:
            self.jail.send_line(line)
            answer = self.jail.receive_line()
        except JailError as error:
            raise assign_blame(error) from error
        self.is_idle = True
        return answer

    def check_time(self) -> None:
        """After each step that ended well. Raises TransientFailure."""
        before_s, self.processor_s = self.processor_s, self.jail.processor_s()
        if self.processor_s - before_s > limits.STEP_PROCESSOR_S:
            excess = f"{limits.STEP_PROCESSOR_S:g} s for one message or timer"
        elif self.processor_s - self.began_processor_s > limits.LIFE_PROCESSOR_S:
            excess = f"{limits.LIFE_PROCESSOR_S:g} s in one run"
        else:
            return
        raise TransientFailure(
            f"A node computed for more than {excess} on this machine. Make it compute less."
        )

    def kill(self) -> None:
        if self.pool and self.is_idle:
            self.pool.give_back(self.jail)
        else:
            self.jail.kill()


class Instance:
    """One life of a module, in a jail that it borrows."""

    def __init__(self, module: Module) -> None:
        self.module, self.output_bytes = module, 0
        self.is_idle = False  # the jail has answered all that it was asked
        with assigning_blame():
            self.jail, self.is_loading = module.take_jail()

    def exchange(self, line: bytes) -> bytes:
        self.is_idle = False
        with assigning_blame():
            if self.is_loading:
                await_ready(self.jail)
                self.is_loading = False
            self.jail.send_line(line)
            answer = receive_answer(self.jail)
        self.is_idle = True
        self.output_bytes += len(answer)
        if self.output_bytes > limits.JAIL.output_bytes:
            raise Crash(f"It wrote more than {limits.JAIL.output_bytes:,} bytes of output.")
        return answer

    def kill(self) -> None:
        if self.is_idle:
            self.module.give_back(self.jail)
        else:
            self.jail.kill()


Program = InProcess | Jailed | Instance


@contextmanager
def reusing(source: Source) -> Iterator[None]:
    """For many runs of one source in one thread. No process outlives the block."""
    with keeping_fork_servers(), source.reusing() if isinstance(source, Module) else nullcontext():
        yield


def start(source: Source, pool: JailPool | None = None) -> Program:
    if isinstance(source, Module):
        return Instance(source)
    return InProcess(source) if isinstance(source, Trusted) else Jailed(source, pool)

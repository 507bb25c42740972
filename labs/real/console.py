"""Consoles: a student enters commands, and a `Shell` of the lab parses them and talks to a server.

A console runs one command at a time, and bounds its duration and its output. A command that waits
for others, such as a watch, detaches itself. It then keeps running as if in another terminal.

Each command is a numbered job, which leaves the notes `typed`, `printed`, perhaps `detached`, and
`answered`.
"""

import asyncio
import logging
import re
import shlex
import time
from collections.abc import Callable, Mapping, Sequence
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Literal

import msgspec

from labs.engine.errors import ParameterError
from labs.real import limits
from labs.real.errors import CommandError, NotAllowed
from labs.real.journal import encode

if TYPE_CHECKING:
    from labs.real.cluster import Cluster

log = logging.getLogger(__name__)

QUOTED = r"""'[^']*'|"(?:\\.|[^"\\])*"|\\."""
CARET = re.compile(r"^ *\^$", re.MULTILINE)  # points into the line above it
COMMENT = r"(?<!\S)#[^\n]*"


class Text(msgspec.Struct, tag="text", frozen=True):
    text: str
    tone: Literal["plain", "error", "notice"] = "plain"
    wraps: bool = True  # False for columns, which scroll sideways instead


class Table(msgspec.Struct, tag="table", frozen=True):
    columns: list[str]
    rows: list[list[str | None]]


class PlanStep(msgspec.Struct, frozen=True):
    depth: int
    label: str
    detail: str = ""
    share: float = 0  # of the whole cost, from 0 to 1, drawn as a bar


class Plan(msgspec.Struct, tag="plan", frozen=True):
    steps: list[PlanStep]


Block = Text | Table | Plan


@dataclass(frozen=True, slots=True, kw_only=True)
class Console:
    name: str
    shell: Callable[[Any, str], Shell]  # made from the lab's `System` and this name
    title: str = "Console"
    prompt: str = "{node} $"
    nodes: tuple[str, ...] = ()  # that it can talk to; all servers if empty
    examples: tuple[str, ...] = ()
    # The words that Tab offers after a word, which is given in lower case. Those under "" begin a
    # command, and those under "*" follow any other word.
    completions: Mapping[str, Sequence[str]] = field(default_factory=dict, hash=False)
    terminator: str = ""  # until a typed statement ends with it, Enter begins another line


@dataclass(slots=True)
class Job:
    number: int
    node: str
    room: int = limits.OUTPUT_BYTES_MAX  # bytes that it may still print
    deadline: asyncio.Timeout | None = None
    is_interrupted: bool = False
    released: asyncio.Event = field(default_factory=asyncio.Event)  # the next command may begin


CURRENT_JOB: ContextVar[Job] = ContextVar("job")


class Shell:
    """One console's session. It lives as long as the cluster, so it can keep a connection."""

    timeout_s: float = 10
    is_reading = False  # the last command has asked for more lines, which may be empty

    def __init__(self, system: Any, name: str) -> None:
        self.system, self.name = system, name
        self.cluster: Cluster = system.cluster
        self.jobs: dict[int, Job] = {}  # that are running

    @property
    def job(self) -> Job:
        return CURRENT_JOB.get()

    @property
    def node(self) -> str:
        """The server to which the current command goes."""
        return self.job.node

    @node.setter
    def node(self, id: str) -> None:
        self.job.node = id

    def split(self, text: str) -> list[str]:
        """The commands in what was entered. Each is executed even if an earlier one failed."""
        return [text]

    async def execute(self, line: str) -> None:
        """Raise CommandError to refuse the line. The call is cancelled after `timeout_s`, and when
        the student interrupts it.
        """
        raise NotImplementedError

    async def interrupted(self) -> None:
        """Called after `execute` was cancelled, to stop the work on the server too."""

    def detach(self, after_s: float = 0.3) -> None:
        """Unless the command ends within `after_s`, let it go on without a timeout, and free the
        console for the next one. Raises CommandError if too many are running.
        """
        job = self.job
        if len(self.jobs) > limits.DETACHED_MAX:
            reason = f"{limits.DETACHED_MAX} are running already. Stop one with Ctrl-C"
            raise NotAllowed("Another waiting command", reason)

        def release() -> None:
            if job.deadline and not job.deadline.expired() and not job.is_interrupted:
                job.deadline.reschedule(None)
                self.note("detached")
                job.released.set()

        asyncio.get_running_loop().call_later(after_s, release)

    def print(self, block: Block | str) -> None:
        """Raises CommandError when the line has printed too much, after printing what fits."""
        block = Text(block) if isinstance(block, str) else block
        job, shown = self.job, block
        while len(encode(shown)) > job.room and (half := _half(shown)):
            shown = half
        job.room -= len(encode(shown))
        if job.room >= 0:
            self.show(shown)
        if shown is not block or job.room < 0:
            raise CommandError("The output is too long, so the rest is left out.")

    def show(self, block: Block) -> None:
        self.note("printed", block=block)

    def note(self, name: str, **fields: Any) -> None:
        self.cluster.note(self.node, name, {"console": self.name, "job": self.job.number, **fields})
        self.cluster.hurry()


def _half(block: Block) -> Block | None:
    """The first half, or None if there is nothing to halve."""
    if isinstance(block, Text):
        half = block.text[: len(block.text) // 2]
        return Text(half, block.tone, block.wraps) if block.text else None
    if isinstance(block, Table):
        return Table(block.columns, block.rows[: len(block.rows) // 2]) if block.rows else None
    return Plan(block.steps[: len(block.steps) // 2]) if block.steps else None


class Terminal:
    """Feeds a shell the lines that were typed."""

    def __init__(self, shell: Shell) -> None:
        self.shell = shell
        self.lines: asyncio.Queue[tuple[str, str]] = asyncio.Queue(limits.LINES_WAITING_MAX)
        self.latest = Job(0, "")

    def enter(self, node: str, line: str) -> bool:
        """False if too many lines are waiting."""
        if accepted := not self.lines.full():
            self.lines.put_nowait((node, line))
        return accepted

    def interrupt(self, number: int = 0) -> None:
        """Stop the job with this number, or else the newest."""
        shell = self.shell
        if shell.is_reading and number in (0, self.latest.number):
            shell.is_reading = False
            shell.cluster.spawn(self._abandon(self.latest))
            return
        job = shell.jobs.get(number or max(shell.jobs, default=0))
        if job and job.deadline and not job.deadline.expired():
            job.is_interrupted = True
            job.deadline.reschedule(0)

    async def serve(self) -> None:
        shell = self.shell
        while True:
            node, text = await self.lines.get()
            for line in shell.split(text) if text.strip() else [""]:
                if not line.strip() and not shell.is_reading:
                    continue
                job = self.latest = Job(self.latest.number + 1, node)
                shell.cluster.spawn(self._run(job, line))
                await job.released.wait()
                if job.is_interrupted:
                    break
            self.lines.task_done()

    async def _abandon(self, job: Job) -> None:
        CURRENT_JOB.set(job)
        self.shell.show(Text("^C", "error"))
        self.shell.note("answered", ms=0, refused=False, reading=False)

    async def _run(self, job: Job, line: str) -> None:
        shell, began = self.shell, time.monotonic()
        CURRENT_JOB.set(job)
        shell.jobs[job.number] = job
        shell.note("typed", line=line)
        if error := await self._execute(job, line):
            text = error[: limits.LINE_MAX].encode(errors="replace").decode()
            shell.show(Text(text, "error", wraps=not CARET.search(text)))
        del shell.jobs[job.number]
        shell.note(
            "answered",
            ms=round(1000 * (time.monotonic() - began), 1),
            refused=bool(error) and not job.is_interrupted,
            reading=shell.is_reading and job is self.latest,
        )
        job.released.set()

    async def _execute(self, job: Job, line: str) -> str:
        """What went wrong, if anything did."""
        shell = self.shell
        try:
            async with asyncio.timeout(shell.timeout_s) as job.deadline:
                await shell.execute(line)
        except CommandError as error:
            return str(error)
        except TimeoutError:
            job.deadline = None
            await asyncio.wait([shell.cluster.spawn(shell.interrupted())], timeout=limits.CANCEL_S)
            return "^C" if job.is_interrupted else f"No answer within {shell.timeout_s:g} seconds."
        except OSError, EOFError:
            return f"The connection to {job.node} was refused or closed."
        except Exception:  # the answer may be anything
            log.exception("A console of %s failed.", shell.cluster.lab.slug)
            return "The answer of the server could not be read."
        finally:
            job.deadline = None
        return ""


def read_line(value: Any) -> str:
    """The argument of the action `console`. Raises ParameterError."""
    if value == "\n":  # an empty line, for a shell that is reading
        return "\n"
    if not isinstance(value, str) or not 0 < len(value.strip()) <= limits.LINE_MAX:
        raise ParameterError(f"A command has 1 to {limits.LINE_MAX} characters.")
    if not " ".join(value.split()).isprintable():
        raise ParameterError("This command has characters that cannot be printed.")
    return value.strip().replace("\r\n", "\n").replace("\xa0", " ")  # as pasted from a web page


def split_lines(text: str) -> list[str]:
    """Split where a shell would: at line breaks that are neither quoted nor escaped."""
    return re.findall(rf"((?:{COMMENT}|{QUOTED}|[^\n])*+)(?:\n|$)", text, re.DOTALL)[:-1]


def words_of(line: str) -> list[str]:
    """Split as a shell would, but expand nothing. Raises CommandError."""

    def keep_quoted(found: re.Match[str]) -> str:
        return "" if found[0].startswith(("#", "\\\n")) else found[0]

    try:
        return shlex.split(re.sub(f"{COMMENT}|{QUOTED}", keep_quoted, line, flags=re.DOTALL))
    except ValueError as error:
        raise CommandError(f"This line cannot be read: {str(error).lower()}.") from error

"""The node of the engine that stands for a student's process.

The process lives as long as the node's memory: when the engine takes the memory away, the process
is killed, or kept for a later run (`jail_pool`). A trusted program can also be dumped and loaded.
Its memory is the journal of its inputs, and a new program that is given them again arrives at the
same state.
"""

from contextlib import suppress
from dataclasses import dataclass
from typing import Any

import msgspec

from labs.engine.node import Context, Node
from labs.sandbox.student import limits, programs
from labs.sandbox.student.jail_pool import JailPool
from labs.sandbox.student.library.messages import explain_missing_node
from labs.sandbox.student.library.source_files import name_line
from labs.sandbox.student.messages import Message, message
from labs.sandbox.student.programs import Instance, Jailed, Program, Source, Trusted
from labs.sandbox.student.protocol import (
    Answer,
    Crash,
    InvalidSyntax,
    Save,
    Send,
    SetTimer,
    ShownLog,
    parse,
    sanitized,
)
from labs.sandbox.student.tracing import Trace, Traced, TracedStep

ROLES = ("leader", "candidate", "follower")
MSG_IDS_PER_LIFE = 1_000_000  # so that a late reply never fits a call of the next life
NOTES: dict[str, dict[str, Any]] = {
    "print": {"text": "{node} printed: {text}", "mark": "", "routine": True},
    "traceback": {"text": "{node}: {text}", "mark": "", "routine": True},
    "failed": {"text": "{node} failed. {error}", "mark": "fault"},
}


@dataclass(frozen=True, slots=True, kw_only=True)
class StudentConfig:
    source: Source
    nodes: tuple[str, ...]  # all that run this source
    reachable: tuple[str, ...]  # these, the services and the clients
    disk_bytes_max: int = limits.DISK_BYTES_MAX
    work_max: int = limits.WORK_MAX
    shows_log: bool = False  # the lab has a panel for it
    topology: bool = False  # a module gets Maelstrom's message of this name


class StudentNode(Node):
    class Disk(msgspec.Struct):
        values: dict[str, str] = {}
        lives: int = 0

    class Memory(msgspec.Struct):
        steps: int = 0
        work: int = 0
        prints: int = 0
        shown: dict[str, str] = {}
        log: ShownLog = msgspec.field(default_factory=lambda: ShownLog((), 1, 0))
        journal: list[bytes] = []

    config: StudentConfig
    program: Program | None = None
    trace: Trace | None = None  # only in the run that explains a failure
    pool: JailPool | None = None  # only in the judge's search
    skipped_us = 0  # by fast-forwards; both of its clocks are this far ahead

    @property
    def memory(self) -> Any:
        return self._memory

    @memory.setter
    def memory(self, memory: Any) -> None:
        self.kill()
        self._memory = memory

    def kill(self) -> None:
        if self.program is not None:
            self.program.kill()
            self.program = None

    def prepare(self) -> None:
        """Start the process without waiting for it, so that those of a cluster start together."""
        with suppress(Crash):  # the first step meets it again, and reports it
            self._running()

    def on_start(self, ctx: Context) -> None:
        start = {
            "id": ctx.me,
            "nodes": self.config.nodes,
            "reachable": self.config.reachable,
            "seed": ctx.random(0, 2**62),
            "disk": self.disk.values,
            "msg_id": self.disk.lives * MSG_IDS_PER_LIFE,
        }
        self.disk.lives += 1
        ctx.sync()
        self.step(ctx, "start", start)

    def on_message(self, src: str, body: Message, ctx: Context) -> None:
        self.step(ctx, "message", src, body.type, body.fields, body.msg_id, body.in_reply_to)

    def on_timer(self, timer: str, ctx: Context) -> None:
        # A timer that ran out during a pause may have been replaced by one of the same name.
        if timer not in ctx._process.timers:
            self.step(ctx, "timer", timer)

    def snapshot(self) -> dict[str, Any]:
        shown = self.memory.shown
        first = next((f"{name} {text}" for name, text in shown.items() if name != "role"), "")
        return {
            "role": shown["role"] if shown.get("role") in ROLES else "node",
            "badge": sanitized(first, 16),
            "shown": tuple(shown.items()),
            **(msgspec.structs.asdict(self.memory.log) if self.config.shows_log else {}),
        }

    def step(self, ctx: Context, kind: str, *arguments: Any) -> None:
        """Give the program one input and do what it answers. Raises Crash."""
        program, memory = self._running(), self.memory
        if kind == "start":
            if isinstance(program, Instance):
                arguments = (arguments[0] | {"topology": self.config.topology},)
            else:
                arguments = (arguments[0] | {"source": program.text},)
        memory.steps += 1
        clocks = (ctx.now_us + self.skipped_us, ctx.monotonic_us + self.skipped_us)
        line = msgspec.json.encode((memory.steps, *clocks, kind, *arguments))
        if isinstance(self.config.source, Trusted):
            memory.journal.append(line)
        if self.trace:
            self.trace.begin(self._describe_step(ctx, kind, arguments))
        answer = parse(program.exchange(line), memory.steps)
        if self.trace:
            self.trace.steps[-1].effects = answer.effects
        self.hint(tuple(sanitized(text, 200) for text in answer.hints), ctx)
        self._show_output(answer, ctx)
        if isinstance(program, Jailed):
            program.check_time()
        memory.work += 1 + len(answer.effects)
        if memory.work > self.config.work_max:
            raise Crash(
                f"It had more than {self.config.work_max} messages, timers and saves in one run. "
                f"Do the nodes answer each other for ever?"
            )
        for effect in answer.effects:
            self._apply(effect, ctx)

    def send(self, dest: str, body: Message, ctx: Context) -> None:
        if dest == ctx.me or dest not in self.config.reachable:
            text = f"It sent a message to {dest}, which is no other node of this cluster."
            raise Crash(text + explain_missing_node(dest))
        ctx.send(dest, body)

    def hint(self, hints: tuple[str, ...], ctx: Context) -> None:
        """Is told after each step what looks like a mistake in the source."""

    def _describe_step(self, ctx: Context, kind: str, arguments: tuple[Any, ...]) -> TracedStep:
        return TracedStep(
            node=ctx.me,
            t_us=ctx._simulation.now_us,
            after_seq=ctx._simulation.seq,
            kind=kind,
            arguments=arguments,
            disk=self.disk.values,
        )

    def _running(self) -> Program:
        if self.program is None and self.trace and isinstance(self.config.source, str):
            self.program = Traced(self.config.source, self.trace)
        if self.program is None:
            self.program = programs.start(self.config.source, self.pool)
            for line in self.memory.journal:
                self.program.exchange(line)
        return self.program

    def _show_output(self, answer: Answer, ctx: Context) -> None:
        memory = self.memory
        for name, text in answer.shown.items():
            if (name := sanitized(name, 40)) in memory.shown or len(
                memory.shown
            ) < limits.SHOWN_MAX:
                memory.shown[name] = sanitized(text, limits.SHOWN_CHARACTERS_MAX)
        if log := answer.log:
            entries = tuple((term, sanitized(label)) for term, label in log.entries)
            memory.log = ShownLog(entries, log.first, log.committed)
        if answer.printed and memory.prints < limits.PRINTS_MAX:
            memory.prints += 1
            ctx.note("print", text=sanitized(answer.printed.removesuffix("\n")))
            if memory.prints == limits.PRINTS_MAX:
                ctx.note("print", text=f"(Only the first {limits.PRINTS_MAX} prints are shown.)")
        if failure := answer.failure:
            ctx.note("traceback", text=sanitized(failure.traceback), line=failure.line)
            source = self.config.source if isinstance(self.config.source, str) else ""
            where = f"Line {sanitized(name_line(source, failure.line))}: " if failure.line else ""
            text = where + sanitized(failure.summary, 400)
            if failure.syntax:
                raise InvalidSyntax(text, failure.line, sanitized(failure.traceback))
            raise Crash(text)

    def _apply(self, effect: Send | SetTimer | Save, ctx: Context) -> None:
        match effect:
            case Send(dest, type, fields, msg_id, in_reply_to):
                self.send(dest, message(type, fields, msg_id, in_reply_to), ctx)
            case SetTimer(name, int(delay_us)):
                ctx.set_timer(name, delay_us)
            case SetTimer(name):
                ctx.cancel_timer(name)
            case Save(values):
                self._save(values)
                ctx.sync()

    def _save(self, values: dict[str, str]) -> None:
        kept = {name: text for name, text in (self.disk.values | values).items() if text != "null"}
        if len(kept) > limits.DISK_NAMES_MAX:
            raise Crash(f"Its disk is full: it has room for {limits.DISK_NAMES_MAX} names.")
        size = len("".join((*kept, *kept.values())).encode())
        if size > self.config.disk_bytes_max:
            raise Crash(f"Its disk is full: {size} bytes, of {self.config.disk_bytes_max}.")
        self.disk.values = kept

"""Runs a node's source in lock-step: one input comes in, and all its effects go out as one line.

`labs/sandbox/student/protocol.py` describes both.

This is an event loop without a clock or sockets. An input starts a handler, fires a timer or
settles the future of a call, and then the queue `ready` runs until every task has ended or is
waiting. Sends, timers and saves are not carried out here. They are collected in `effects` for the
engine, which owns the time, the network and the disk, so the same inputs always give the same
effects. If the step raises an exception, its effects are discarded and the node has crashed.
"""

import builtins
import io
import json
import sys
from _random import Random
from collections import deque
from functools import lru_cache, partial
from types import CoroutineType, ModuleType

from labs.sandbox.student.library import without_asyncio
from labs.sandbox.student.library.futures import Future, Task
from labs.sandbox.student.library.importer import Importer
from labs.sandbox.student.library.messages import Error, Message, explain_missing_node
from labs.sandbox.student.library.node import Node, encoded
from labs.sandbox.student.library.source_files import name_line, split_files
from labs.sandbox.student.library.tracebacks import FILE, describe_exception, describe_syntax_error

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from typing import Any

PRINTED_CHARACTERS_MAX = 4_000  # in one step
TIMER_MS_MAX = 86_400_000
HINTS_MAX = 3

_encode = json.JSONEncoder(ensure_ascii=False, check_circular=False).encode
_compile = lru_cache(maxsize=8)(compile)  # trusted nodes start many times in one process


class Output(io.StringIO):
    """What one step prints, up to a limit."""

    def write(self, text: str) -> int:
        super().write(text[: PRINTED_CHARACTERS_MAX - self.tell()])
        return len(text)

    def take(self) -> str:
        text = self.getvalue()
        self.seek(0)
        self.truncate()
        return text


class Timer:
    def __init__(
        self, runtime: Runtime, name: str, callback: Callable[[], Any], every_us: int
    ) -> None:
        self.runtime, self.name, self.callback, self.every_us = runtime, name, callback, every_us
        self.due_us = 0  # by the monotonic clock

    def arm(self, delay_us: int) -> None:
        self.due_us = self.runtime.monotonic_us + delay_us
        self.runtime.emit("timer", self.name, delay_us)

    def cancel(self) -> None:
        if self.runtime.timers.get(self.name) is self:
            del self.runtime.timers[self.name]
            self.runtime.emit("timer", self.name, None)


class Runtime:
    """One life of one node."""

    def __init__(self, lend: Callable[[ModuleType], ModuleType] = lambda module: module) -> None:
        self.lend = lend  # sees each module that the source imports
        self.source = self.id = ""
        self.compiled = False
        self.now_us = self.monotonic_us = self.msg_id = 0
        self.reachable: list[str] = []
        self.disk: dict[str, str] = {}
        self.handlers: dict[str, Callable[[Message], Any]] = {}
        self.calls: dict[int, Future] = {}  # by msg_id
        self.timers: dict[str, Timer] = {}
        self.ready: deque[Callable[[], object]] = deque()
        self.soon = self.ready.append
        self.effects: list[tuple[Any, ...]] = []
        self.shown: dict[str, str] = {}
        self.log: tuple[Any, ...] | None = None
        self.output = Output()
        self.hints: dict[str, None] = {}  # what looks like a mistake, but does not crash the node
        self.awaited: set[tuple[str, int]] = set()  # functions of `node` with the lines that call
        self.random_bits = Random(0).getrandbits

    def step(self, line: bytes) -> bytes:
        number, self.now_us, self.monotonic_us, kind, *arguments = json.loads(line.decode())
        self.effects, self.shown, self.log, failure = [], {}, None, None
        try:
            getattr(self, f"on_{kind}")(*arguments)
            self._run_ready()
        except KeyboardInterrupt:
            raise
        except BaseException as error:
            self.effects, failure = [], self._failure(error)
        hints = list(self.hints)[:HINTS_MAX]
        answer = (number, self.effects, self.shown, self.output.take(), failure, self.log, hints)
        return _encode(answer).encode(errors="replace")

    def _run_ready(self) -> None:
        while self.ready:
            self.ready.popleft()()

    def _failure(self, error: BaseException) -> tuple[Any, ...]:
        if isinstance(error, SyntaxError) and not self.compiled:
            return (*describe_syntax_error(error, self.source), True)
        return describe_exception(error, self.source)

    def expect_await(self, function: str, future: Future) -> Future:
        """Until a result of this line of the source is awaited, a hint says that none was."""
        line = sys._getframe(2).f_lineno
        if (function, line) not in self.awaited:
            place = name_line(self.source, line)
            hint = f"Line {place} calls node.{function} without await, so the code goes on at once."
            self.hints[hint] = None

            def retract() -> None:
                self.awaited.add((function, line))
                self.hints.pop(hint, None)

            future.on_await = retract
        return future

    # Inputs

    def on_start(self, start: dict[str, Any]) -> None:
        self.source, self.id, self.disk = start["source"], start["id"], start["disk"]
        self.reachable, self.msg_id = start["reachable"], start["msg_id"]
        self.random_bits = Random(start["seed"]).getrandbits
        cluster = ModuleType("cluster")
        node = Node(self, self.id, start["nodes"])
        vars(cluster).update(node=node, Error=Error, Message=Message)

        def find(name: str, *args: Any, **named: Any) -> ModuleType:
            given = {"cluster": cluster, "asyncio": without_asyncio}
            return given.get(name) or self.lend(__import__(name, *args, **named))

        # Builtins of its own, since trusted nodes share one interpreter.
        own = vars(builtins) | {"__import__": find, "print": partial(print, file=self.output)}
        (_, code), *others = (
            (path, _compile("\n" * offset + text, FILE, "exec", dont_inherit=True))
            for path, offset, text in split_files(self.source)
        )
        self.compiled = True
        if others:  # only in a jail, because a trusted source is one file
            sys.meta_path.insert(0, Importer(dict(others), own))
            for path, _ in others:  # such as token.py, which would lose to a preloaded module
                sys.modules.pop(path.partition("/")[0].removesuffix(".py"), None)
        exec(code, {"__name__": "__main__", "__builtins__": own})  # noqa: S102

    def on_message(
        self, src: str, type: str, fields: str, msg_id: int | None, in_reply_to: int | None
    ) -> None:
        message = Message(self, src, {**json.loads(fields), "type": type})
        if msg_id is not None:
            message.body["msg_id"] = msg_id
        if in_reply_to is None:
            Task(self.soon, self._handle(message))
        elif call := self.calls.pop(in_reply_to, None):
            failed = type == "error"
            call.settle(message, Error(message.code, message.get("text", "")) if failed else None)

    def on_timer(self, name: str) -> None:
        timer = self.timers.get(name)
        if timer is None:
            return
        if timer.every_us:
            timer.arm(timer.every_us)
        else:
            del self.timers[name]
        if isinstance(result := timer.callback(), CoroutineType):
            Task(self.soon, result)

    def on_run_alone(self, span_us: int, count: int) -> None:
        """Run up to `count` timers that are due within the span, without waiting for the engine.
        The messages are lost, so the only effects are the final state of the timers and the disk.
        """
        end_us, names, disk = self.monotonic_us + span_us, list(self.timers), dict(self.disk)
        for _ in range(count):
            timer = min(self.timers.values(), key=lambda one: one.due_us, default=None)
            if timer is None or timer.due_us > end_us:
                break
            wait_us = max(0, timer.due_us - self.monotonic_us)
            self.now_us += wait_us
            self.monotonic_us += wait_us
            self.on_timer(timer.name)
            self._run_ready()
        saved = {name: text for name, text in self.disk.items() if text != disk.get(name)}
        delays = {name: max(1000, timer.due_us - end_us) for name, timer in self.timers.items()}
        timers = dict.fromkeys(names) | delays  # None cancels one that is gone
        self.effects = [("save", saved), *(("timer", *one) for one in timers.items())]

    async def _handle(self, message: Message) -> None:
        try:
            result = self.handlers.get(message.type, self._unhandled)(message)
            if isinstance(result, CoroutineType):
                await result
        except Error as error:
            if "msg_id" not in message:
                raise
            message.fail(error.code, error.text)

    def _unhandled(self, message: Message) -> None:
        text = f'no function has @node.on("{message.type}")'
        self.hints[f'No function handles the message "{message.type}".'] = None
        if "msg_id" in message:
            raise Error(Error.NOT_SUPPORTED, text)
        print(f"A message from {message.src} was ignored: {text}.", file=self.output)

    def load(self, name: str) -> str:
        return self.disk.get(name, "null")

    # Effects

    def emit(self, *effect: Any) -> None:
        self.effects.append(effect)

    def send(
        self,
        dest: str,
        type: str,
        fields: dict[str, Any],
        msg_id: int | None = None,
        in_reply_to: int | None = None,
    ) -> None:
        if dest not in self.reachable:
            known, advice = ", ".join(self.reachable), explain_missing_node(dest)
            raise ValueError(f"There is no node {dest!r}; there are {known}.{advice}")
        if not isinstance(type, str):
            raise TypeError('The type of a message is a text: node.send("n2", "hello", x=1).')
        for name in ("type", "msg_id", "in_reply_to"):  # so that a whole body can be passed on
            fields.pop(name, None)
        message = (dest, type, encoded(fields), msg_id, in_reply_to)
        if dest == self.id:
            self.soon(partial(self.on_message, *message))
        else:
            self.emit("send", *message)

    def set_timer(
        self, ms: float, function: Callable[..., Any], args: tuple[Any, ...], repeats: bool
    ) -> Timer:
        """The player shows a timer by the name of its function."""
        if not callable(function):
            raise TypeError("Name the function without calling it: node.after(100, retry, key).")
        name = stem = getattr(function, "__name__", "timer").strip("<>")[:30]
        number = 1
        while name in self.timers:
            number += 1
            name = f"{stem} {number}"
        delay_us = int(min(max(ms, 1), TIMER_MS_MAX) * 1000)
        self.timers[name] = Timer(self, name, partial(function, *args), delay_us if repeats else 0)
        self.timers[name].arm(delay_us)
        return self.timers[name]

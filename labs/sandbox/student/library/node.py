"""The object `node` of a student's source. `interface.md` is its manual."""

import json

from labs.sandbox.student.library.futures import Future, Quorum, Task
from labs.sandbox.student.library.messages import Error
from labs.sandbox.student.library.tracebacks import AWAIT_IT

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable, Coroutine, Iterable
    from typing import Any

    from labs.sandbox.student.library.runtime import Runtime, Timer

    Function = Callable[..., Any]

ENTRIES_MAX = 32  # of a log that is shown
LABEL_MAX = 12  # characters


def encoded(value: Any) -> str:
    return _ENCODER.encode(value)


def _refuse(value: Any) -> None:
    advice = " Make it a list with sorted(...)." if hasattr(value, "__iter__") else ""
    advice = f" {AWAIT_IT}" if hasattr(value, "__await__") else advice
    raise TypeError(f"A {type(value).__name__} cannot be sent or saved: it is not JSON.{advice}")


_ENCODER = json.JSONEncoder(allow_nan=False, ensure_ascii=False, default=_refuse)


class Node:
    def __init__(self, runtime: Runtime, id: str, nodes: list[str]) -> None:
        self._runtime = runtime
        self.id, self.nodes = id, nodes
        self.peers = [other for other in nodes if other != id]

    # Messages

    def on(self, type: str) -> Callable[[Function], Function]:
        if not isinstance(type, str):
            raise TypeError('Name the type of the message: @node.on("echo").')

        def register(handler: Function) -> Function:
            self._runtime.handlers[type] = handler
            return handler

        return register

    def send(self, dest: str, type: str, /, **fields: Any) -> None:
        self._runtime.send(dest, type, fields)

    def call(self, dest: str, type: str, /, *, timeout_ms: float = 500, **fields: Any) -> Future:
        runtime = self._runtime
        runtime.msg_id = msg_id = runtime.msg_id + 1
        runtime.send(dest, type, fields, msg_id=msg_id)
        reply = runtime.calls[msg_id] = runtime.expect_await("call", Future(runtime.soon))

        def timeout() -> None:
            del runtime.calls[msg_id]
            reply.settle(error=Error(Error.TIMEOUT, f"{dest} did not answer {type} in time"))

        reply.then(self.after(timeout_ms, timeout).cancel)
        return reply

    def quorum(self, calls: Iterable[Any], count: int) -> Future:
        futures = [call if isinstance(call, Future) else self.spawn(call) for call in calls]
        return self._runtime.expect_await("quorum", Quorum(self._runtime.soon, futures, count))

    def spawn(self, coroutine: Coroutine[Any, Any, Any]) -> Future:
        if not hasattr(coroutine, "throw"):
            raise TypeError("Call an async function to spawn it: node.spawn(fetch(key)).")
        return Task(self._runtime.soon, coroutine)

    # Time and chance

    def after(self, ms: float, function: Function, *args: Any) -> Timer:
        return self._runtime.set_timer(ms, function, args, repeats=False)

    def every(self, ms: float) -> Callable[[Function], Function]:
        if callable(ms):
            raise TypeError("Name the milliseconds: @node.every(200).")

        def register(function: Function) -> Function:
            self._runtime.set_timer(ms, function, (), repeats=True)
            return function

        return register

    def sleep(self, ms: float) -> Future:
        future = self._runtime.expect_await("sleep", Future(self._runtime.soon))

        def sleep() -> None:
            future.settle()

        self.after(ms, sleep)
        return future

    def now(self) -> int:
        return self._runtime.now_us // 1000

    def random(self, low: int, high: int) -> int:
        if low > high:
            raise ValueError(f"There is no number from {low} to {high}.")
        span = high - low + 1
        return low + self._runtime.random_bits(int(span).bit_length() + 32) % span

    # State

    def save(self, /, **values: Any) -> None:
        texts = {name: encoded(value) for name, value in values.items()}
        self._runtime.disk.update(texts)
        self._runtime.emit("save", texts)

    def load(self, name: str, default: Any = None) -> Any:
        value = json.loads(self._runtime.load(name))
        return default if value is None else value

    def show(self, /, **values: Any) -> None:
        self._runtime.shown.update({name: str(value)[:1000] for name, value in values.items()})

    def show_log(self, entries: Iterable[Any], first: int = 1, committed: int = 0) -> None:
        entries = list(entries)
        last = [(int(term), str(label)[:LABEL_MAX]) for term, label in entries[-ENTRIES_MAX:]]
        self._runtime.log = (last, int(first) + len(entries) - len(last), int(committed))

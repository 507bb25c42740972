"""Clients make the calls of a case, one at a time, and write down what came of them.

As in Jepsen, a client has at most one operation under way, and that ends in one of three ways: `ok`
for a good reply, `fail` for a definite error, and `info` if the outcome is unknown. A timeout, an
indefinite error and a malformed reply are all `info`, so a checker lets the operation take effect
at any later time, or never. A call whose time comes while the client is busy waits its turn.
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import TYPE_CHECKING, Any, get_origin

import msgspec

from labs.engine.commands import resolve
from labs.engine.histories.history import Outcome
from labs.engine.node import Context, Node
from labs.exercises.cases import Call
from labs.exercises.history import Operation, Witness, quoted
from labs.sandbox.student.library.messages import Error
from labs.sandbox.student.messages import Message, message
from labs.sandbox.student.protocol import sanitized

if TYPE_CHECKING:
    from labs.exercises.strikes import Strike


@dataclass(frozen=True, slots=True, kw_only=True)
class Function:
    """A kind of operation: the request `name`, and the reply `name_ok`."""

    name: str
    keyed: bool = False  # the request has the field `key`
    sends: tuple[str, ...] = ()  # the field for the call's value; of several, the value is a list
    returns: str = ""  # the field of the reply that is the result
    type: Any = Any  # of the result, as msgspec checks it
    absent_ok: bool = False  # the error KEY_DOES_NOT_EXIST is the result None
    by_hand: bool = True  # the lab of a planted bug has an action that asks for it

    def request(self, call: Call) -> dict[str, Any]:
        values = call.value if len(self.sends) > 1 else [call.value]
        key = {"key": call.key} if self.keyed else {}
        return key | dict(zip(self.sends, values, strict=False))

    def read(self, reply: Message, operation: Operation) -> Outcome:
        """Fill in the result or the error. Raises ValueError for a malformed reply."""
        if reply.type == "error":
            error = Error(field(reply, "code", int))
            if self.absent_ok and error.code == Error.KEY_DOES_NOT_EXIST:
                operation.error = f"error {error.code} (the key does not exist)"
                return "ok"
            text = sanitized(str(reply.read().get("text", "")), 120)
            operation.code = error.code
            operation.error = f"error {quoted(error.code)}" + (f" ({text})" if text else "")
            return "fail" if error.definite else "info"
        if reply.type != f"{self.name}_ok":
            raise ValueError(f"a reply of the type {reply.type}, not {self.name}_ok")
        if self.returns:
            operation.result = field(reply, self.returns, self.type)
        return "ok"


def field(body: Message, name: str, type: Any = Any) -> Any:
    """A field of a student's message. Raises ValueError if it is missing or of another type.

    Go writes an empty slice or map as null, so null is read as an empty list or dict.
    """
    fields = body.read()
    if name not in fields:
        raise ValueError(f'{body.type} without the field "{name}"')
    if fields[name] is None and (container := get_origin(type) or type) in (list, dict):
        return container()
    try:
        msgspec.convert(fields[name], type)
    except msgspec.ValidationError as error:
        why = sanitized(str(error).replace("`", ""), 120)
        raise ValueError(f'{body.type} whose "{name}" is {quoted(fields[name])} ({why})') from None
    return fields[name]


@dataclass(frozen=True, slots=True, kw_only=True)
class ClientConfig:
    calls: tuple[Call, ...]  # in the order of time
    functions: Mapping[str, Function]
    nodes: tuple[str, ...]
    timeout_us: int
    cued: tuple[Call, ...] = ()  # these wait for a strike


class Client(Node):
    """It sends each request once. A subclass tries again or goes on with `follow`."""

    kind = "client"

    class Memory(msgspec.Struct):
        begun: int = 0  # calls of the case
        extra: list[Call] = []  # from `follow` or by hand; these go first
        waiting: int | None = None  # the place of its operation in the history
        msg_id: int = 0

    config: ClientConfig
    strike: Strike | None = None  # the latest one, which the first client keeps
    alarms: Mapping[str, Callable[[], None]] = {}  # the faults' timers, likewise

    def follow(self, operation: Operation, ctx: Context) -> Call | None:
        """What this client does next because of an operation that has ended."""
        return None

    def on_start(self, ctx: Context) -> None:
        self._go_on(ctx)

    def ask(self, call: Call, ctx: Context) -> None:
        self.memory.extra.append(call)
        self._go_on(ctx)

    def on_message(self, src: str, body: Message, ctx: Context) -> None:
        if self.memory.waiting is None or body.in_reply_to != self.memory.msg_id:
            return
        operation = Witness(ctx).history.operations[self.memory.waiting]
        if src != operation.node:  # or a node could answer in the name of a service
            return
        try:
            outcome = self.config.functions[operation.f].read(body, operation)
        except ValueError as error:
            outcome, operation.error, operation.malformed = "info", str(error), True
        self._end(operation, outcome, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "timeout":
            operation = Witness(ctx).history.operations[self.memory.waiting]
            operation.error = f"no reply within {self.config.timeout_us // 1000} ms"
            self._end(operation, "info", ctx)
        elif timer in self.alarms:
            self.alarms[timer]()
        else:
            self._go_on(ctx)

    @property
    def idle(self) -> bool:
        return self.memory.waiting is None and not self.memory.extra

    @property
    def finished(self) -> bool:
        return self.idle and self._next() is None

    def _next(self) -> Call | None:
        return next(iter(self.memory.extra or self.config.calls[self.memory.begun :]), None)

    def _go_on(self, ctx: Context) -> None:
        memory, call = self.memory, self._next()
        if call is None or memory.waiting is not None:
            return
        if call.at_us > ctx.now_us:
            ctx.set_timer("next", call.at_us - ctx.now_us)
            return
        if memory.extra:
            del memory.extra[0]
        else:
            memory.begun += 1
        memory.msg_id += 1
        witness = Witness(ctx)
        node = resolve(witness.simulation, call.node)[0]
        memory.waiting = witness.invoke(node, call.f, call.key, call.value)
        fields = self.config.functions[call.f].request(call)
        ctx.send(node, message(call.f, fields, memory.msg_id))
        ctx.set_timer("timeout", self.config.timeout_us)

    def _end(self, operation: Operation, outcome: Outcome, ctx: Context) -> None:
        ctx.cancel_timer("timeout")
        self.memory.waiting = None
        Witness(ctx).complete(operation, outcome)
        if call := self.follow(operation, ctx):
            self.memory.extra.insert(0, call)
        self._go_on(ctx)

"""The host's stand-in for a node whose handlers run in another process.

Snapshots, invariants, goals and actions use a node's class, `disk` and `memory`. A mirror is of a
subclass of that class, so they work unchanged:
- The first look at the state after a handler fetches the changed fields from the process.
- Whoever looks may also write, so the next call takes the fields along that differ by then.
A sampled run observes its nodes once per window, so most of its handlers move no state at all.
"""

from copy import copy
from typing import Any, cast

import msgspec

from labs.engine.definition import Lab
from labs.engine.node import Context, Node
from labs.engine.process import Process
from labs.sandbox.host.cluster import NodeProcess
from labs.sandbox.host.protocol import (
    Call,
    Changes,
    Effect,
    Read,
    Reply,
    StateSync,
    body_decoder,
    encode,
)

_reply = msgspec.json.Decoder(Reply).decode
_changes = msgspec.json.Decoder(Changes).decode
_sent = msgspec.json.Decoder(tuple[str, msgspec.Raw]).decode


class HandlerFailed(Exception):
    """A handler raised in its process. The text has the type and the words of its exception."""


class Remote:
    """Calls the handlers of one node in its process, and keeps the host's copy of its state."""

    def __init__(self, lab: Lab, process: Process, guest: NodeProcess) -> None:
        self.guest, self.rng, self.bodies = guest, process.rng, body_decoder(lab)
        self.state = StateSync({"disk": process.node.disk, "memory": process.node.memory})
        self.is_stale = False  # a handler has run since the last look
        self.was_seen = True  # since the last handler

    def look(self) -> dict[str, Any]:
        """`disk` and `memory` as they are now."""
        if self.is_stale:
            self.state.apply(_changes(self.guest.ask(Read())))
        self.is_stale, self.was_seen = False, True
        return self.state.parts

    def become(self, status: str) -> None:
        self.look()  # a killed or stopped process cannot be asked
        self.guest.become(status)
        self.state.known.clear()  # the next call may reach a new process

    def call(self, handler: str, name: str | None, body: Any, ctx: Context) -> None:
        changes = self.state.changes() if self.was_seen else {}
        sent = msgspec.Raw(encode(body))
        request = Call(handler, name, sent, ctx.now_us, ctx.monotonic_us, self.rng.state, changes)
        self.is_stale = False  # until the handler has ended, its effects bring the state along
        try:
            reply = self._converse(request, ctx)
        finally:
            self.is_stale, self.was_seen = True, False
        self.rng.state = reply.rng
        if reply.error:
            raise HandlerFailed(reply.error)

    def _converse(self, request: Any, ctx: Context) -> Reply:
        while True:
            reply = _reply(self.guest.ask(request))
            for effect in reply.effects:
                request = self._carry_out(effect, ctx)
            if not reply.waits:
                return reply

    def _carry_out(self, effect: Effect, ctx: Context) -> Any:
        self.state.apply(effect.changes)
        if effect.method == "send":
            dst, body = _sent(effect.arguments)
            return ctx.send(dst, self.bodies.decode(body))
        args, kwargs = msgspec.json.decode(effect.arguments)
        return getattr(ctx, effect.method)(*args, **kwargs)


def _mirrored(part: str) -> Any:
    return property(
        lambda node: node._remote.look()[part],
        lambda node, value: node._remote.look().update({part: value}),
    )


class Mirror(Node):
    _remote: Remote
    disk = _mirrored("disk")
    memory = _mirrored("memory")

    def on_start(self, ctx: Context) -> None:
        self._remote.call("on_start", None, None, ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        self._remote.call("on_message", src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self._remote.call("on_timer", timer, None, ctx)


def mirror_of(node: Node, remote: Remote) -> Mirror:
    mirror = cast(Mirror, copy(node))
    mirror.__class__ = type(type(node).__name__, (Mirror, type(node)), {})
    mirror._remote = remote
    return mirror

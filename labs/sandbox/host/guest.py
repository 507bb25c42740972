"""The program in the jail of one node: it runs the handlers that the host calls.

Its arguments are the lab's module, the parameters as JSON, and the id of the node.
"""

import sys
from functools import partialmethod
from importlib import import_module
from typing import Any

import msgspec

from labs.engine.definition import Lab
from labs.engine.events import MessageEvent
from labs.engine.rng import Rng
from labs.sandbox.host.protocol import Call, Effect, Read, Reply, StateSync, body_decoder, encode

# With these the host copies the disk, or checkers look at the node in the middle of its handler.
SHOW_STATE = {"sync", "note", "invoke", "complete"}
INPUT, OUTPUT = sys.stdin.buffer, sys.stdout.buffer


class GuestContext:
    """The engine's `Context`, in another process: it lists what a handler asks for."""

    def __init__(self, me: str, peers: tuple[str, ...], state: StateSync, shows: set[str]) -> None:
        self.me, self.peers, self.state = me, peers, state
        self.shows = shows  # the methods whose effects bring the state along
        self.now_us = self.monotonic_us = 0
        self.rng = Rng(0)
        self.random, self.random_bits = self.rng.between, self.rng.bits
        self.effects: list[Effect] = []

    def begin(self, call: Call) -> None:
        self.state.apply(call.changes)
        self.now_us, self.monotonic_us = call.now_us, call.monotonic_us
        if self.rng.state != call.rng:  # setting it discards the current batch
            self.rng.state = call.rng

    def reply(self, *, waits: bool = False, error: str = "") -> None:
        write(Reply(self.effects, self.rng.state, waits, error))
        self.effects = []

    def _ask(self, method: str, /, *args: Any, **kwargs: Any) -> None:
        self._add(method, (args, kwargs))

    def _add(self, method: str, arguments: Any) -> None:
        changes = self.state.changes() if method in self.shows else {}
        self.effects.append(Effect(method, msgspec.Raw(encode(arguments)), changes))

    def send(self, dst: str, body: Any) -> None:
        self._add("send", (dst, body))

    def invoke(self, f: str, key: str, value: Any) -> int:
        self._ask("invoke", f, key, value)
        self.reply(waits=True)
        return int(INPUT.readline())

    set_timer = partialmethod(_ask, "set_timer")
    cancel_timer = partialmethod(_ask, "cancel_timer")
    sync = partialmethod(_ask, "sync")
    note = partialmethod(_ask, "note")
    measure = partialmethod(_ask, "measure")
    share = partialmethod(_ask, "share")
    complete = partialmethod(_ask, "complete")


def write(value: Any) -> None:
    OUTPUT.write(encode(value) + b"\n")
    OUTPUT.flush()


def serve(lab: Lab, parameters: dict[str, Any], me: str) -> None:
    nodes = lab.setup(parameters).nodes
    peers = tuple(id for id, node in nodes.items() if node.kind == "server" and id != me)
    state = StateSync(vars(nodes[me]))
    watched = any(MessageEvent in challenge.goal.watches for challenge in lab.challenges)
    shows = SHOW_STATE | {"send"} if watched else SHOW_STATE
    context, bodies = GuestContext(me, peers, state, shows), body_decoder(lab)
    write("ready")
    for call in map(msgspec.json.Decoder(Call | Read).decode, INPUT):
        if isinstance(call, Read):
            write(state.changes())
            continue
        context.begin(call)
        inputs = [] if call.name is None else [call.name]
        if call.handler == "on_message":
            inputs.append(bodies.decode(call.body))
        try:
            getattr(nodes[me], call.handler)(*inputs, context)
        except MemoryError:
            raise  # a limit of the jail, which the node would not meet in the simulator
        except Exception as error:
            context.reply(error=f"{type(error).__name__}: {error}")
        else:
            context.reply()


if __name__ == "__main__":
    sys.stdout = sys.stderr  # a print in a lab must not end up between the replies
    serve(import_module(sys.argv[1]).LAB, msgspec.json.decode(sys.argv[2]), sys.argv[3])

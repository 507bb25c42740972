"""A strike is a fault in several steps, each of which waits for the nodes to do something.

The damage of a bug often heals with the next heartbeat, so a fault at a fixed time misses it. A
strike is a generator that yields what it waits for. Between two waits it may lose, hold and replay
messages, let faults take effect, and cue the calls that have the same time as the strike.

All of this may happen in any network, so a strike that misreads a node merely misses. No rule
demands progress until its last step. Like a tap, it is for tests and not for a live lab.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any, Literal

from msgspec.structs import replace

from labs.engine import limits
from labs.engine.definition import Action, Arg
from labs.engine.events import FaultEvent, MessageEvent
from labs.engine.simulation import Simulation
from labs.exercises.cases import Call
from labs.exercises.clients import Client
from labs.exercises.history import history_of
from labs.exercises.taps import deliver_at, install, set_alarm

HOLD_US = 5_000_000  # longer than any strike
REPLAY_NEWEST, REPLAY_OTHERS = 6, 16  # messages at a time at most, because each costs a step

Fate = Literal["deliver", "hold", "lose"]


@dataclass(frozen=True, slots=True)
class Wait:
    """`until` is asked whenever a node has sent a message."""

    ms: int  # at most
    until: Callable[[], object] = lambda: False


class Strike:
    """A subclass defines `play` and `decide`. One strike is active at a time."""

    def __init__(self, simulation: Simulation, args: dict[str, Any]) -> None:
        self.simulation, self.args, self.history = simulation, args, history_of(simulation)
        self.began_us, self.command = simulation.now_us, simulation.applied
        self.host = get_host(simulation)
        self.earlier: Strike | None = self.host.node.strike
        # Between nodes, whatever their fate, in the order of time. Later strikes share the list.
        self.sent: list[MessageEvent] = self.earlier.sent if self.earlier else []
        self.held: list[int] = []
        self.unanswered: set[tuple[str, int]] = set()  # cued calls, by client and msg_id
        self.wait: Wait | None = None  # None after its last step
        self.steps = self.play()

    def play(self) -> Iterator[Wait]:
        raise NotImplementedError

    def decide(self, sent: MessageEvent) -> Fate:
        """What happens to a message between nodes."""
        raise NotImplementedError

    def begin(self) -> None:
        if self.earlier:
            self.earlier.end()
        else:
            host = self.host.node
            ms = limits.RUN_US_MAX // 1000
            install(self.simulation, self.history.nodes, ms, lambda sent: host.strike.see(sent))
        self.host.node.strike, self.span = self, len(self.history.interference)
        self.history.interference.append((self.began_us, limits.RUN_US_MAX))
        self.sleep(Wait(0))

    def see(self, sent: MessageEvent) -> None:
        if sent.dst in self.history.nodes:
            self.sent.append(sent)
            fate = self.decide(sent) if self.wait else "deliver"
            if fate == "lose":
                self.simulation.drop(sent.seq, "cut")
            elif fate == "hold":
                self.held.append(sent.seq)
                deliver_at(self.simulation, sent, sent.t_us + HOLD_US)
        else:
            self.unanswered.discard((sent.dst, sent.body.in_reply_to))
        if self.wait and self.wait.until():
            self.sleep(Wait(0))

    def sleep(self, wait: Wait) -> None:
        self.wait = wait
        set_alarm(self.simulation, "strike", self.simulation.now_us + wait.ms * 1000, self.advance)

    def advance(self) -> None:
        if self.wait is None:
            return
        for wait in self.steps:
            if not wait.until():
                self.sleep(wait)
                return
        self.end()

    def end(self) -> None:
        if self.wait:
            self.wait = None
            self.release()
            self.history.interference[self.span] = (self.began_us, self.simulation.now_us)

    # What a step can do

    def tell(self, text: str) -> None:
        self.simulation.emit(FaultEvent, "strike", {}, self.command, text)

    def enact(self, action: str, **args: Any) -> None:
        self.simulation.enact(action, args, self.command)

    def restart(self, nodes: list[str]) -> None:
        self.enact("crash", node=nodes)
        self.enact("restart", node=nodes)

    def release(self) -> None:
        """The messages that are held arrive now."""
        for seq in self.held:
            if flight := self.simulation.flights.get(seq):
                deliver_at(self.simulation, flight, self.simulation.now_us + 1)
        self.held = []

    def replay(self, messages: Iterable[MessageEvent], text: str = "") -> None:
        """They arrive again now, the oldest last, so that no newer one repairs what it breaks."""
        distinct = {(one.src, one.dst, one.body.type, one.body.fields): one for one in messages}
        old = list(distinct.values())[::-1]
        if old and text:
            self.tell(text)
        newest, others = old[:REPLAY_NEWEST], old[REPLAY_NEWEST:]
        for place, one in enumerate([*newest, *others[:: len(others) // REPLAY_OTHERS + 1]], 1):
            self.simulation.fly(one.src, one.dst, place, "duplicate", one.body)

    def list_calls(self, cue: str) -> list[Call]:
        clients = (one.node for one in self.simulation.processes.values())
        calls = (call for one in clients if isinstance(one, Client) for call in one.config.cued)
        return [call for call in calls if (call.at_us, call.cue) == (self.began_us, cue)]

    def cue(self, cue: str, node: str) -> None:
        """The calls with this cue go to this node."""
        for call in self.list_calls(cue):
            self.ask(call, node)

    def ask(self, call: Call, node: str) -> None:
        process = self.simulation.processes[call.client]
        client = process.node
        assert isinstance(client, Client)
        memory = client.memory
        self.unanswered.add((call.client, memory.msg_id + len(memory.extra) + 1))
        self.simulation.call(process, client.ask, replace(call, node=node), process.context)

    def is_answered(self) -> bool:
        return not self.unanswered


def get_host(simulation: Simulation) -> Any:
    return simulation.processes["c1"]


def define_strike(name: str, title: str, kind: type[Strike], text: str, *flags: str) -> Action:
    """Its name begins with `strike`. The shrinker tries to turn each flag off."""

    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        kind(simulation, args).begin()
        return text

    args = tuple(Arg(name=flag, type="int", label=flag, default=False, max=1) for flag in flags)
    return Action(name=name, title=title, help=f"{text}.", apply=apply, args=args)


def call_off(simulation: Simulation, args: dict[str, Any]) -> str:
    if strike := get_host(simulation).node.strike:
        strike.end()
    return simulation.lab.action("heal").apply(simulation, {})


CALL_OFF = Action(
    name="call_off",
    title="End a strike",
    help="End the strike that is under way, and repair all links.",
    apply=call_off,
    shows=True,
)

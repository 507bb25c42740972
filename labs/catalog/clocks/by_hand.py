"""Servers that tell each other nothing until the student sends a message.

A message belongs to its sender's newest event, as it does in the rest of the lab, so sending
changes no clock. Every try begins with Ana's title at A, which is sent to B.
"""

from typing import Any, NamedTuple

from labs.catalog.clocks.messages import UpdateByHand
from labs.catalog.clocks.node import TITLES, Server
from labs.catalog.clocks.stamps import NOTHING, SERVERS, Stamps, Vector
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import act, find_nodes

EVENTS_KEPT = 12  # by each server, which is as many as the picture allows in one try
IDLE_US = 1_000_000  # a timer that does nothing, so that no chunk is empty
LINKS = ("A to B", "B to A", "B to C", "C to B")
NOT_BY_HAND = "Nothing done: in this scenario, the servers send their messages themselves"


class EventRow(NamedTuple):
    at_us: int
    name: str
    vector: Vector
    lamport: int
    cause: str  # of an arrival: the event whose message it was
    title: str = ""  # of a write


class HandServer(Server):
    class Disk(Server.Disk):
        attempt: int = 0
        events: tuple[EventRow, ...] = ()
        last_try: tuple[EventRow, ...] = ()

    disk: Disk

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("idle", IDLE_US)
        if ctx.me == "A" and not self.disk.history:
            self.set_title(TITLES[0][0], ctx)
            self.send_to("B", ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.attempt == self.disk.attempt:
            super().on_message(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "idle":
            ctx.set_timer("idle", IDLE_US)
        else:
            super().on_timer(timer, ctx)

    def tick(self, ctx: Context, heard: Stamps = NOTHING) -> Stamps:
        now = super().tick(ctx, heard)
        cause = heard.event if heard.count else ""
        row = EventRow(ctx.monotonic_us, now.event, now.vector, now.lamport, cause)
        self.disk.events = (*self.disk.events, row)[-EVENTS_KEPT:]
        return now

    def set_title(self, title: str, ctx: Context) -> None:
        super().set_title(title, ctx)
        *earlier, newest = self.disk.events
        self.disk.events = (*earlier, newest._replace(title=title))
        self.save(ctx)

    def broadcast(self, ctx: Context) -> None:
        self.save(ctx)

    def send_to(self, peer: str, ctx: Context) -> None:
        disk, now = self.disk, self.clocks
        confirms = disk.booked[SERVERS.index(peer)]
        ctx.send(
            peer,
            UpdateByHand(now.event, now, disk.versions, disk.unconfirmed, confirms, disk.attempt),
        )

    def forget(self, ctx: Context) -> None:
        disk = self.disk
        self.disk = self.Disk(attempt=disk.attempt + 1, last_try=disk.events, clock=disk.clock)
        self.memory = self.Memory()
        ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        disk = self.disk
        return super().snapshot() | {
            "attempt": disk.attempt,
            "events": disk.events,
            "last_try": disk.last_try,
        }


def send(simulation: Simulation, args: dict[str, Any]) -> str:
    sender, receiver = args["link"].split(" to ")
    if (server := find_nodes(simulation, HandServer).get(sender)) is None:
        return NOT_BY_HAND
    if not server.disk.history:
        return f"Nothing sent: {sender} has no data yet"
    if not act(simulation, sender, "send_to", receiver):
        return f"Nothing sent: {sender} is not running"
    return f"{sender} sent its data and its clocks to {receiver}"


def new_try(simulation: Simulation, args: dict[str, Any]) -> str:
    if not find_nodes(simulation, HandServer):
        return NOT_BY_HAND
    if any(simulation.processes[id].status != UP for id in SERVERS):
        return "Nothing done: all three servers must be running"
    for id in SERVERS:
        act(simulation, id, "forget")
    for invariant in simulation.invariants:  # or they would compare events of different tries
        invariant.state = invariant.State()
    act(simulation, "A", "on_start")
    return "The servers forgot everything, and A saved the first title again"


ACTIONS = (
    Action(
        name="send",
        title="Send a message",
        apply=send,
        args=(choice_arg("link", "From and to", LINKS),),
        fault=False,
        help="It carries the sender's data and the clocks of its newest event.",
    ),
    Action(
        name="new_try",
        title="Begin a new try",
        apply=new_try,
        fault=False,
        help="All servers forget their data and their clocks.",
    ),
)

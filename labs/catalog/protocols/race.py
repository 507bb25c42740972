"""Three browsers load the same page at once, each from its own server over one version of HTTP.

The first race loses nothing, and gives each image its usual time. The student then chooses one
packet, which all three servers lose once. Packets are numbered as HTTP/2 and HTTP/3 send them: the
first of each image, then the second of each, and so on.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.catalog.protocols import messages as m
from labs.catalog.protocols.page import HELD, Browser, WebServer
from labs.catalog.protocols.transport import packets_of
from labs.engine.arguments import int_arg
from labs.engine.definition import Action
from labs.engine.node import Context, Node
from labs.engine.simulation import Simulation
from labs.engine.tunable import Tunable
from labs.parts.access import act, find_nodes

VERSIONS = (1, 2, 3)
IMAGES, IMAGE_KB = 3, 4
PACKETS = IMAGES * packets_of(IMAGE_KB)
PAGE = {"files": IMAGES, "file_kb": IMAGE_KB, "connections": 1, "drop": "off", "loss_percent": 0}
IDLE_US = 1_000_000  # a timer that does nothing, so that no chunk is empty
FIRST_RACE_TRIPS = 7  # are enough for HTTP/1.1, which needs five and the time to transmit


class Handshake(NamedTuple):
    protocol: str
    done_us: int


class Result(NamedTuple):
    lost: int  # the number of the packet, or 0
    times_us: tuple[int, ...]  # from the start of the load until each image was complete


def number_packet(stream: int, offset: int) -> int:
    return offset * IMAGES + stream + 1


class Racer(Tunable):
    """The page of a race is fixed, so it ignores the commands that change other page loads."""

    def setting(self, name: str) -> Any:
        return self.config[name]

    def on_setting(self, name: str, ctx: Context) -> None:
        pass


class RacingBrowser(Racer, Browser):
    class Disk(Browser.Disk):
        next_lost: int = 0
        usual_us: tuple[int, ...] = ()
        result: Result | None = None

    class Memory(Browser.Memory):
        lost: int = 0
        last_try: Result | None = None
        handshakes: tuple[Handshake, ...] = ()
        waited: tuple[int, ...] = ()  # the packets that had to wait behind a gap

    disk: Disk
    memory: Memory

    @property
    def server(self) -> str:
        return f"server{self.config['version']}"

    def race(self, lost: int, delay_us: int, ctx: Context) -> None:
        self.disk.next_lost = lost
        ctx.sync()
        if delay_us:
            ctx.set_timer("race", delay_us)
        else:
            self.begin(ctx)

    def request(self, ctx: Context) -> None:
        memory = self.memory
        memory.lost, memory.last_try, memory.result = self.disk.next_lost, self.disk.result, {}
        super().request(ctx)

    def on_welcome(self, welcome: m.Welcome, ctx: Context) -> None:
        if all(one.protocol != welcome.protocol for one in self.memory.handshakes):
            self.memory.handshakes += (Handshake(welcome.protocol, ctx.now_us),)
        super().on_welcome(welcome, ctx)

    def on_segment(self, segment: m.Segment, ctx: Context) -> None:
        super().on_segment(segment, ctx)
        if self.memory.downloads[segment.stream].progress()[segment.offset] == HELD:
            self.memory.waited += (number_packet(segment.stream, segment.offset),)

    def finish(self, ctx: Context, **result: int) -> None:
        super().finish(ctx, **result)
        ctx.cancel_timer("reload")
        memory = self.memory
        times_us = tuple((one.done_us or 0) - memory.began_us for one in memory.downloads)
        self.disk.result = Result(memory.lost, times_us)
        if not memory.lost:
            self.disk.usual_us = times_us
        ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "lost": memory.lost,
            "handshakes": memory.handshakes,
            "waited": memory.waited,
            "usual_us": self.disk.usual_us,
            "last_try": memory.last_try,
        }


class RacingServer(Racer, WebServer):
    class Disk(WebServer.Disk):
        lost: int = 0

    class Memory(WebServer.Memory):
        has_lost: bool = False
        has_timed_out: bool = False

    disk: Disk
    memory: Memory

    @property
    def browser(self) -> str:
        return f"browser{self.config['version']}"

    def lose(self, packet: int, ctx: Context) -> None:
        self.disk.lost = packet
        ctx.sync()

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("idle", IDLE_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "idle":
            ctx.set_timer("idle", IDLE_US)
            return
        if timer != "transmit" and any(one.unacked for one in self.memory.senders.values()):
            self.memory.has_timed_out = True
        super().on_timer(timer, ctx)

    def is_chosen(self, segment: m.Segment) -> bool:
        is_spared = segment.load == 1 or self.memory.has_lost
        if is_spared or number_packet(segment.stream, segment.offset) != self.disk.lost:
            return False
        self.memory.has_lost = True
        return True

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "load": memory.load,
            "has_lost": memory.has_lost,
            "has_timed_out": memory.has_timed_out,
        }


def make_nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    nodes: dict[str, Node] = {}
    for version in VERSIONS:
        config = {**parameters, **PAGE, "http": f"http{version}", "version": version}
        nodes[f"server{version}"] = RacingServer(config)
        nodes[f"browser{version}"] = RacingBrowser(config)
    return nodes


def race(simulation: Simulation, args: dict[str, Any]) -> str:
    """A race that is asked for during the first one waits for it."""
    if not find_nodes(simulation, RacingBrowser):
        return "Nothing done: this scenario has only one version of HTTP"
    packet, first_us = args["packet"], FIRST_RACE_TRIPS * simulation.parameters["rtt_ms"] * 1000
    is_first = not all(one.disk.usual_us for one in find_nodes(simulation, RacingBrowser).values())
    delay_us = max(0, first_us - simulation.now_us) if is_first else 0
    for version in VERSIONS:
        act(simulation, f"server{version}", "lose", packet)
        act(simulation, f"browser{version}", "race", packet, delay_us)
    return (
        f"The browsers load the page again, and lose {f'packet {packet}' if packet else 'nothing'}"
    )


RACE = Action(
    name="race",
    topic="race",
    title="Race with a lost packet",
    apply=race,
    args=(int_arg("packet", "Packet", 2, 0, PACKETS),),
    help="All three versions of HTTP load the page, and lose this packet once. 0 loses none.",
)

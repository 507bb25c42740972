"""Three browsers load the same page at once, each from its own server over one version of HTTP.

The first race loses nothing, and shows when each packet is due. The student then chooses one
packet, which all three servers lose once, and the order in which HTTP/2 and HTTP/3 interleave the
images. A packet's number is its place in that order.

A loss that no later packet reveals is repaired by a tail loss probe, as in RFC 8985 for TCP and
RFC 9002 for QUIC. Here both send it two round trips after their last packet.
"""

from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.catalog.protocols import messages as m
from labs.catalog.protocols.page import HELD, Browser, WebServer
from labs.catalog.protocols.transport import Payload, packets_of
from labs.engine.arguments import int_arg
from labs.engine.definition import Action
from labs.engine.node import Context, Node
from labs.engine.simulation import Simulation
from labs.engine.tunable import Tunable
from labs.parts.access import act, find_nodes

VERSIONS = (1, 2, 3)
IMAGES, IMAGE_KB = 3, 4
PACKETS = IMAGES * packets_of(IMAGE_KB)
IN_TURN = tuple(place % IMAGES for place in range(PACKETS))  # the image of each packet
PROBE_TRIPS = 2
ONE_VERSION = "Nothing done: this scenario has only one version of HTTP"
PAGE = {"files": IMAGES, "file_kb": IMAGE_KB, "connections": 1, "drop": "off", "loss_percent": 0}
IDLE_US = 1_000_000  # a timer that does nothing, so that no chunk is empty
FIRST_RACE_TRIPS = 7  # are enough for HTTP/1.1, which needs five and the time to transmit


class Handshake(NamedTuple):
    protocol: str
    done_us: int


class Result(NamedTuple):
    lost: int  # the number of the packet, or 0
    times_us: tuple[int, ...]  # from the start of the load until each image was complete


def list_payloads(order: tuple[int, ...]) -> list[Payload]:
    return [(image, order[:place].count(image)) for place, image in enumerate(order)]


def number_packet(segment: m.Segment, order: tuple[int, ...]) -> int:
    return list_payloads(order).index((segment.stream, segment.offset)) + 1


class Racer(Tunable):
    """The page of a race is fixed, so it ignores the commands that change other page loads."""

    def setting(self, name: str) -> Any:
        return self.config[name]

    def on_setting(self, name: str, ctx: Context) -> None:
        pass


class RacingBrowser(Racer, Browser):
    class Disk(Browser.Disk):
        next_lost: int = 0
        next_order: tuple[int, ...] = IN_TURN
        usual_us: tuple[int, ...] = ()  # the arrivals of a race without a loss
        result: Result | None = None

    class Memory(Browser.Memory):
        lost: int = 0
        order: tuple[int, ...] = IN_TURN
        arrivals_us: tuple[int, ...] = ()
        last_try: Result | None = None
        handshakes: tuple[Handshake, ...] = ()
        waited: tuple[int, ...] = ()  # the packets that had to wait behind a gap

    disk: Disk
    memory: Memory

    @property
    def server(self) -> str:
        return f"server{self.config['version']}"

    @property
    def due_us(self) -> tuple[int, ...]:
        """When each image would be complete without a loss. Empty during the first race."""
        order = sorted(IN_TURN) if self.config["version"] == 1 else self.memory.order
        last_us = dict(zip(order, self.disk.usual_us, strict=False))
        return tuple(last_us[image] for image in sorted(last_us))

    def race(self, lost: int, order: tuple[int, ...], delay_us: int, ctx: Context) -> None:
        self.disk.next_lost, self.disk.next_order = lost, order
        ctx.sync()
        if delay_us:
            ctx.set_timer("race", delay_us)
        else:
            self.begin(ctx)

    def request(self, ctx: Context) -> None:
        memory = self.memory
        memory.lost, memory.last_try, memory.result = self.disk.next_lost, self.disk.result, {}
        memory.order = self.disk.next_order
        super().request(ctx)

    def on_welcome(self, welcome: m.Welcome, ctx: Context) -> None:
        if all(one.protocol != welcome.protocol for one in self.memory.handshakes):
            self.memory.handshakes += (Handshake(welcome.protocol, ctx.now_us),)
        super().on_welcome(welcome, ctx)

    def on_segment(self, segment: m.Segment, ctx: Context) -> None:
        memory = self.memory
        download = memory.downloads[segment.stream]
        if segment.offset not in download.arrived:
            memory.arrivals_us += (ctx.now_us - memory.began_us,)
        super().on_segment(segment, ctx)
        if download.progress()[segment.offset] == HELD:
            memory.waited += (number_packet(segment, memory.order),)

    def finish(self, ctx: Context, **result: int) -> None:
        super().finish(ctx, **result)
        ctx.cancel_timer("reload")
        memory = self.memory
        times_us = tuple((one.done_us or 0) - memory.began_us for one in memory.downloads)
        self.disk.result = Result(memory.lost, times_us)
        if not memory.lost:
            self.disk.usual_us = memory.arrivals_us
        ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "lost": memory.lost,
            "handshakes": memory.handshakes,
            "waited": memory.waited,
            "order": memory.order,
            "next_order": self.disk.next_order,
            "due_us": self.due_us,
            "last_try": memory.last_try,
        }


class RacingServer(Racer, WebServer):
    class Disk(WebServer.Disk):
        lost: int = 0
        order: tuple[int, ...] = IN_TURN

    class Memory(WebServer.Memory):
        has_lost: bool = False
        has_probed: bool = False

    disk: Disk
    memory: Memory

    @property
    def browser(self) -> str:
        return f"browser{self.config['version']}"

    def prepare(self, lost: int, order: tuple[int, ...], ctx: Context) -> None:
        self.disk.lost, self.disk.order = lost, order
        ctx.sync()

    def on_start(self, ctx: Context) -> None:
        ctx.set_timer("idle", IDLE_US)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "idle":
            ctx.set_timer("idle", IDLE_US)
        elif timer == "probe":
            self.probe(ctx)
        else:
            super().on_timer(timer, ctx)

    def order_packets(self, streams: list[int], packets: int) -> list[Payload]:
        order = IN_TURN if self.memory.load == 1 else self.disk.order
        return [(image, offset) for image, offset in list_payloads(order) if image in streams]

    def transmit(self, ctx: Context) -> None:
        if self.memory.queue and not self.memory.queue[0].retransmitted:
            ctx.set_timer("probe", PROBE_TRIPS * self.config["rtt_ms"] * 1000)
        super().transmit(ctx)

    def probe(self, ctx: Context) -> None:
        """Send the last unacknowledged packet again, whatever the window says."""
        sender = self.memory.senders.get("0")
        if not sender or not sender.unacked or sender.unacked[-1].retransmitted:
            return
        sender.unacked[-1].lost = sender.fast_retransmit = self.memory.has_probed = True
        self.send_more(0, self.memory.trip + 1, ctx)

    def is_chosen(self, segment: m.Segment) -> bool:
        is_spared = segment.load == 1 or self.memory.has_lost
        if is_spared or number_packet(segment, self.disk.order) != self.disk.lost:
            return False
        self.memory.has_lost = True
        return True

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return super().snapshot() | {
            "load": memory.load,
            "has_lost": memory.has_lost,
            "has_probed": memory.has_probed,
        }


def make_nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    nodes: dict[str, Node] = {}
    for version in VERSIONS:
        config = {**parameters, **PAGE, "http": f"http{version}", "version": version}
        nodes[f"server{version}"] = RacingServer(config)
        nodes[f"browser{version}"] = RacingBrowser(config)
    return nodes


def start_race(simulation: Simulation, lost: int, order: tuple[int, ...]) -> None:
    """A race that is asked for during the first one waits for it."""
    first_us = FIRST_RACE_TRIPS * simulation.parameters["rtt_ms"] * 1000
    is_first = not all(one.disk.usual_us for one in find_nodes(simulation, RacingBrowser).values())
    delay_us = max(0, first_us - simulation.now_us) if is_first else 0
    for version in VERSIONS:
        act(simulation, f"server{version}", "prepare", lost, order)
        act(simulation, f"browser{version}", "race", lost, order, delay_us)


def race(simulation: Simulation, args: dict[str, Any]) -> str:
    if (browser := find_nodes(simulation, RacingBrowser).get("browser2")) is None:
        return ONE_VERSION
    packet = args["packet"]
    start_race(simulation, packet, browser.disk.next_order)
    return (
        f"The browsers load the page again, and lose {f'packet {packet}' if packet else 'nothing'}"
    )


def reorder(simulation: Simulation, args: dict[str, Any]) -> str:
    if (browser := find_nodes(simulation, RacingBrowser).get("browser2")) is None:
        return ONE_VERSION
    order = list(browser.disk.next_order)
    order.insert(args["place"] - 1, order.pop(args["packet"] - 1))
    start_race(simulation, browser.disk.next_lost, tuple(order))
    return f"Packet {args['packet']} moves to place {args['place']}, and the page loads again"


RACE = Action(
    name="race",
    topic="race",
    title="Race with a lost packet",
    apply=race,
    args=(int_arg("packet", "Packet", 2, 0, PACKETS),),
    help="All three versions of HTTP load the page, and lose this packet once. 0 loses none.",
)
REORDER = Action(
    name="reorder",
    topic="race",
    title="Race with another order of packets",
    apply=reorder,
    args=(int_arg("packet", "Packet", 9, 1, PACKETS), int_arg("place", "New place", 1, 1, PACKETS)),
    fault=False,
    help="HTTP/2 and HTTP/3 send in the new order. The network drops the same place as before.",
)

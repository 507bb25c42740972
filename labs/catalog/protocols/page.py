"""A browser fetches a few images over HTTP/1.1, HTTP/2 or HTTP/3, packet by packet.

Every load opens new connections. TCP (RFC 9293) and TLS 1.3 (RFC 8446) need a round trip each,
and QUIC needs one for both (RFC 9001). HTTP/1.1 has one request at a time on a connection, while
the later versions send all of them at once and interleave the responses.
"""

from itertools import product
from typing import Any, NamedTuple

import msgspec

from labs.catalog.protocols import messages as m
from labs.catalog.protocols.loader import BROWSER, SERVER, Loader
from labs.catalog.protocols.transport import TIMEOUT_US, Payload, Receiver, Sender, packets_of
from labs.engine.node import Context
from labs.engine.tunable import Tunable

TRANSMIT_US = 2_000  # for a packet, which makes about 6 Mbit/s
DROPPED_PACKET = 2
MISSING, HELD, DELIVERED = "-", "h", "d"


class Span(NamedTuple):
    from_us: int
    to_us: int | None


class Download(msgspec.Struct):
    packets: int
    stream: Receiver = msgspec.field(default_factory=Receiver)  # only QUIC uses it
    arrived: list[int] = []
    delivered: list[int] = []
    asked_us: int | None = None
    done_us: int | None = None
    blocked: tuple[Span, ...] = ()  # when it had packets that it could not use

    def update(self, now_us: int) -> None:
        was_blocked = bool(self.blocked) and self.blocked[-1].to_us is None
        is_blocked = len(self.arrived) > len(self.delivered)
        if is_blocked and not was_blocked:
            self.blocked = (*self.blocked, Span(now_us, None))
        elif was_blocked and not is_blocked:
            self.blocked = (*self.blocked[:-1], Span(self.blocked[-1].from_us, now_us))
        if self.done_us is None and len(self.delivered) == self.packets:
            self.done_us = now_us

    def progress(self) -> str:
        marks = dict.fromkeys(self.arrived, HELD) | dict.fromkeys(self.delivered, DELIVERED)
        return "".join(marks.get(offset, MISSING) for offset in range(self.packets))


class Connection(msgspec.Struct):
    receiver: Receiver = msgspec.field(default_factory=Receiver)
    unanswered: m.Hello | m.Get | None = None
    streams: tuple[int, ...] = ()


class DownloadRow(NamedTuple):
    marks: str
    asked_us: int | None
    done_us: int | None
    blocked: tuple[Span, ...]


class Browser(Loader):
    class Memory(msgspec.Struct):
        began_us: int = 0
        result: dict[str, int] = {}
        http: str = ""
        downloads: list[Download] = []
        connections: list[Connection] = []
        trips: int = 0

    @property
    def server(self) -> str:
        return SERVER

    def request(self, ctx: Context) -> None:
        memory, packets = self.memory, packets_of(self.setting("file_kb"))
        memory.http = self.setting("http")
        memory.downloads = [Download(packets) for _ in range(self.config["files"])]
        count = min(self.config["connections"], self.config["files"])
        memory.connections = [Connection() for _ in range(count if memory.http == "http1" else 1)]
        protocol = "QUIC" if memory.http == "http3" else "TCP"
        for number in range(len(memory.connections)):
            self.ask(m.Hello(self.disk.load, number, 1, protocol), ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.load != self.disk.load:
            return
        if isinstance(body, m.Welcome):
            self.on_welcome(body, ctx)
        else:
            self.on_segment(body, ctx)

    def on_welcome(self, welcome: m.Welcome, ctx: Context) -> None:
        connection = self.memory.connections[welcome.connection]
        if connection.unanswered is None or connection.unanswered.trip != welcome.trip:
            return
        connection.unanswered = None
        if welcome.protocol == "TCP":
            self.ask(m.Hello(welcome.load, welcome.connection, welcome.trip + 1, "TLS"), ctx)
        else:
            self.get(welcome, ctx)

    def on_segment(self, segment: m.Segment, ctx: Context) -> None:
        memory, payload = self.memory, (segment.stream, segment.offset)
        connection, download = (
            memory.connections[segment.connection],
            memory.downloads[segment.stream],
        )
        receiver = connection.receiver
        ready = receiver.receive(segment.seq, payload)
        if memory.http == "http3":  # QUIC keeps order only within a stream
            ready = download.stream.receive(segment.offset, payload)
        ack = segment.load, segment.connection, segment.trip + 1
        ctx.send(self.server, m.Ack(*ack, receiver.expected, receiver.above()))
        if segment.offset in download.arrived:
            return
        connection.unanswered = None
        memory.trips = max(memory.trips, segment.trip)
        download.arrived.append(segment.offset)
        for stream, offset in ready:
            memory.downloads[stream].delivered.append(offset)
        for one in memory.downloads:
            one.update(ctx.now_us)
        if all(one.done_us for one in memory.downloads):
            self.finish(ctx, round_trips=memory.trips)
        elif all(memory.downloads[stream].done_us for stream in connection.streams):
            self.get(segment, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if not timer.startswith("resend"):
            super().on_timer(timer, ctx)
            return
        for number, connection in enumerate(self.memory.connections):
            if timer == f"resend {number + 1}" and connection.unanswered:
                self.ask(connection.unanswered, ctx)

    def get(self, after: m.OnConnection, ctx: Context) -> None:
        downloads = self.memory.downloads
        wanted = [stream for stream, one in enumerate(downloads) if one.asked_us is None]
        streams = tuple(wanted[:1] if self.memory.http == "http1" else wanted)
        self.memory.connections[after.connection].streams = streams
        for stream in streams:
            downloads[stream].asked_us = ctx.now_us
        if streams:
            packets = downloads[0].packets
            self.ask(m.Get(after.load, after.connection, after.trip + 1, streams, packets), ctx)

    def ask(self, message: m.Hello | m.Get, ctx: Context) -> None:
        self.memory.connections[message.connection].unanswered = message
        ctx.send(self.server, message)
        ctx.set_timer(f"resend {message.connection + 1}", TIMEOUT_US)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        done = sum(one.done_us is not None for one in memory.downloads)
        return {
            "role": "client",
            "says": f"{done} of {self.config['files']} images",
            "load": self.disk.load,
            "began_us": memory.began_us,
            "load_ms": memory.result.get("load_ms"),
            "round_trips": memory.result.get("round_trips"),
            "downloads": tuple(
                DownloadRow(one.progress(), one.asked_us, one.done_us, one.blocked)
                for one in memory.downloads
            ),
        }


class WebServer(Tunable):
    class Memory(msgspec.Struct):
        load: int = 0
        senders: dict[str, Sender] = {}  # by connection
        served: list[int] = []
        queue: list[m.Segment] = []  # for the link, which carries one packet at a time
        transmitted: int = 0
        trip: int = 0
        lose_next: bool = False

    @property
    def browser(self) -> str:
        return BROWSER

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if body.load < self.memory.load:
            return
        if body.load > self.memory.load:
            self.memory = self.Memory(load=body.load, lose_next=self.memory.lose_next)
        sender = self.memory.senders.setdefault(str(body.connection), Sender())
        if isinstance(body, m.Hello):
            ctx.send(src, m.Welcome(body.load, body.connection, body.trip, body.protocol))
        elif isinstance(body, m.Get):
            streams = [stream for stream in body.streams if stream not in self.memory.served]
            self.memory.served += streams
            sender.unsent += self.order_packets(streams, body.packets)
            self.send_more(body.connection, body.trip, ctx)
        elif isinstance(body, m.Ack):
            self.on_ack(body, sender, ctx)

    def order_packets(self, streams: list[int], packets: int) -> list[Payload]:
        return [(stream, offset) for offset, stream in product(range(packets), streams)]

    def on_ack(self, ack: m.Ack, sender: Sender, ctx: Context) -> None:
        window = sender.window
        if not sender.acknowledge(ack.expected, ack.above):
            return
        if sender.window < window:
            ctx.note("window_cut", before=window, after=sender.window)
        self.send_more(ack.connection, ack.trip, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "transmit":
            self.transmit(ctx)
            return
        connection = int(timer.removeprefix("retransmit ")) - 1
        sender = self.memory.senders.get(str(connection))
        if sender and sender.unacked:
            sender.time_out()
            ctx.note("timed_out")
            self.send_more(connection, self.memory.trip + 1, ctx)

    def send_more(self, connection: int, trip: int, ctx: Context) -> None:
        memory, sender = self.memory, self.memory.senders[str(connection)]
        memory.trip, was_idle = max(memory.trip, trip), not memory.queue
        memory.queue += [
            m.Segment(memory.load, connection, trip, one.seq, stream, offset, one.retransmitted)
            for one in sender.take()
            for stream, offset in [one.payload]
        ]
        if was_idle and memory.queue:
            ctx.set_timer("transmit", TRANSMIT_US)
        if sender.unacked:
            ctx.set_timer(f"retransmit {connection + 1}", sender.timeout_us)
        else:
            ctx.cancel_timer(f"retransmit {connection + 1}")

    def transmit(self, ctx: Context) -> None:
        memory = self.memory
        if not memory.queue:
            return
        segment = memory.queue.pop(0)
        memory.transmitted += 1
        chosen = self.is_chosen(segment)
        if chosen or memory.lose_next or ctx.random(1, 100) <= self.setting("loss_percent"):
            memory.lose_next = False
            ctx.note("packet_lost", packet=segment.seq + 1, load=segment.load, trip=segment.trip)
        else:
            ctx.send(self.browser, segment)
        if memory.queue:
            ctx.set_timer("transmit", TRANSMIT_US)

    def is_chosen(self, segment: m.Segment) -> bool:
        """Whether the student has asked the network to drop this packet."""
        is_dropping: bool = self.setting("drop") == "on"
        return is_dropping and self.memory.transmitted == DROPPED_PACKET

    def snapshot(self) -> dict[str, Any]:
        window = self.memory.senders.get("0", Sender()).window
        return {"role": "server", "says": f"window {window}", "window": window}

"""One direction of a voice call, over TCP or UDP.

The speaker sends a frame of audio every 20 ms. The listener plays each frame a fixed time after it
was spoken, and plays silence if it does not have the frame by then. The frames are so small that
TCP's congestion window never holds them back, and the handshake is left out.
"""

from typing import Any, NamedTuple

import msgspec

from labs.catalog.protocols import messages as m
from labs.catalog.protocols.transport import Receiver, Sender
from labs.engine.node import Context
from labs.engine.tunable import Tunable

SPEAKER, LISTENER = "speaker", "listener"
FRAME_US = 20_000
UNACKED_MAX = 100  # then the connection is given up, and a new one begins
REMEMBERED = 20  # frames that were played


class Speaker(Tunable):
    class Memory(msgspec.Struct):
        sender: Sender = msgspec.field(default_factory=Sender)
        lose_next: bool = False

    def on_start(self, ctx: Context) -> None:
        self.connect(ctx)
        self.speak(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.AudioAck) and self.memory.sender.acknowledge(
            body.expected, body.above
        ):
            ctx.set_timer("retransmit", self.memory.sender.timeout_us)
            self.send_more(ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if timer == "speak":
            self.speak(ctx)
        elif self.memory.sender.unacked:
            self.memory.sender.time_out()
            ctx.set_timer("retransmit", self.memory.sender.timeout_us)
            self.send_more(ctx)

    def connect(self, ctx: Context) -> None:
        """As in TCP, the clock keeps a new connection's numbers above those of the old one."""
        self.memory.sender = Sender(next_seq=ctx.now_us // FRAME_US)

    def speak(self, ctx: Context) -> None:
        frame = ctx.now_us // FRAME_US
        ctx.set_timer("speak", FRAME_US - ctx.now_us % FRAME_US)
        if self.setting("transport") == "udp":
            self.transmit(m.Datagram(frame), ctx)
            return
        if len(self.memory.sender.unacked) >= UNACKED_MAX:
            self.connect(ctx)
        sender = self.memory.sender
        if not sender.unacked:
            ctx.set_timer("retransmit", sender.timeout_us)
        sender.unsent.append((0, frame))
        self.send_more(ctx)

    def send_more(self, ctx: Context) -> None:
        sender = self.memory.sender
        for one in sender.take(windowed=False):
            oldest = sender.unacked[0].seq
            self.transmit(m.AudioSegment(one.payload[1], one.seq, oldest, one.retransmitted), ctx)

    def transmit(self, packet: m.Datagram | m.AudioSegment, ctx: Context) -> None:
        if self.memory.lose_next:
            self.memory.lose_next = False
            ctx.note("packet_lost", packet=packet.frame)
        else:
            ctx.send(LISTENER, packet)

    def snapshot(self) -> dict[str, Any]:
        return {"role": "server", "says": self.setting("transport").upper()}


class Played(NamedTuple):
    frame: int
    was_there: bool


class Listener(Tunable):
    class Memory(msgspec.Struct):
        receiver: Receiver = msgspec.field(default_factory=Receiver)
        buffered: tuple[int, ...] = ()
        next_frame: int = 0
        played: tuple[Played, ...] = ()

    def delay_us(self) -> int:
        """From the speaker's mouth to the listener's ear, without the time to record a frame."""
        return int(self.config["rtt_ms"] * 500 + self.setting("buffer_ms") * 1000)

    def on_start(self, ctx: Context) -> None:
        self.memory.next_frame = -(-ctx.now_us // FRAME_US)
        self.play(ctx)

    def on_setting(self, name: str, ctx: Context) -> None:
        self.memory.played = ()

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        memory = self.memory
        if isinstance(body, m.Datagram):
            frames = [body.frame]
        else:
            if body.oldest > memory.receiver.expected:
                memory.receiver = Receiver(expected=body.oldest)
            frames = [frame for _, frame in memory.receiver.receive(body.seq, (0, body.frame))]
            ctx.send(src, m.AudioAck(memory.receiver.expected, memory.receiver.above()))
        memory.buffered += tuple(frame for frame in frames if frame >= memory.next_frame)

    def on_timer(self, timer: str, ctx: Context) -> None:
        self.play(ctx)

    def play(self, ctx: Context) -> None:
        memory, due = self.memory, (ctx.now_us - self.delay_us()) // FRAME_US
        for frame in range(max(memory.next_frame, due - REMEMBERED), due + 1):
            if frame not in memory.buffered:
                ctx.note("blocked" if frame in self.held() else "silence", frame=frame)
            memory.played = (*memory.played, Played(frame, frame in memory.buffered))[-REMEMBERED:]
        memory.next_frame = max(memory.next_frame, due + 1)
        memory.buffered = tuple(one for one in memory.buffered if one >= memory.next_frame)
        ctx.set_timer("play", memory.next_frame * FRAME_US + self.delay_us() - ctx.now_us)

    def held(self) -> tuple[int, ...]:
        return tuple(frame for _, (_, frame) in self.memory.receiver.held)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        silent = sum(not heard for _, heard in memory.played)
        return {
            "role": "client",
            "says": f"{silent} silent frames",
            "silent": silent,
            "delay_ms": self.delay_us() // 1000,
            "held": self.held(),
            "buffered": memory.buffered,
            "played": memory.played,
        }

"""Reliable delivery and congestion control, counted in whole packets.

The sender follows RFC 5681 with the initial window of RFC 6928, and learns of losses from selective
acknowledgements. QUIC's rules (RFC 9002) are so similar that it uses the same sender here. What
differs is the order in which the receiver may hand packets to the application.

Every packet is acknowledged at once, and the retransmission timeout starts at RFC 6298's minimum
of one second instead of being estimated.
"""

import msgspec

PACKET_BYTES = 1460
INITIAL_WINDOW = 10
DUPLICATE_ACKS = 3
TIMEOUT_US, TIMEOUT_US_MAX = 1_000_000, 60_000_000

type Payload = tuple[int, int]


def packets_of(size_kb: int) -> int:
    return -(-size_kb * 1000 // PACKET_BYTES)


class Packet(msgspec.Struct):
    seq: int
    payload: Payload
    order: int = 0  # of its latest transmission
    overtaken: int = 0  # by so many later packets that were acknowledged
    lost: bool = False
    retransmitted: bool = False
    timed_out: bool = False  # a second timeout leaves the threshold alone


class Sender(msgspec.Struct):
    next_seq: int = 0
    unsent: list[Payload] = []
    unacked: list[Packet] = []  # by seq
    window: int = INITIAL_WINDOW  # cwnd
    threshold: int = 1 << 30  # ssthresh
    acked_in_window: int = 0
    transmissions: int = 0
    recovery_until: int = 0  # earlier transmissions neither grow nor shrink the window
    fast_retransmit: bool = False
    timeout_us: int = TIMEOUT_US

    def take(self, *, windowed: bool = True) -> list[Packet]:
        """What may be sent now, retransmissions first."""
        lost = [packet for packet in self.unacked if packet.lost]
        room = self.window - (len(self.unacked) - len(lost))
        room = max(room, self.fast_retransmit) if windowed else len(lost) + len(self.unsent)
        self.fast_retransmit = False
        taken = lost[:room]
        for packet in taken:
            packet.lost, packet.retransmitted, packet.overtaken = False, True, 0
        while self.unsent and len(taken) < room:
            taken.append(Packet(self.next_seq, self.unsent.pop(0)))
            self.unacked.append(taken[-1])
            self.next_seq += 1
        for packet in taken:
            packet.order = self.transmissions
            self.transmissions += 1
        return taken

    def acknowledge(self, expected: int, above: tuple[int, ...]) -> bool:
        """Returns whether the acknowledgement told anything new."""
        arrived = [one for one in self.unacked if one.seq < expected or one.seq in above]
        self.unacked = [one for one in self.unacked if one not in arrived]
        for packet in arrived:
            self.timeout_us = TIMEOUT_US
            for other in self.unacked:
                other.overtaken += other.order < packet.order
        if any(one.seq < expected and one.order >= self.recovery_until for one in arrived):
            self._grow()
        for packet in self.unacked:
            if not packet.lost and self._is_lost(packet):
                self._recover(packet)
        return bool(arrived)

    def time_out(self) -> None:
        if not self.unacked[0].timed_out:
            self._halve()
        self.unacked[0].timed_out = True
        self.window, self.recovery_until = 1, self.transmissions
        self.timeout_us = min(2 * self.timeout_us, TIMEOUT_US_MAX)
        for packet in self.unacked:
            packet.lost = True

    def _grow(self) -> None:
        """Slow start adds a packet for each acknowledgement, and congestion avoidance adds one for
        each window.
        """
        self.acked_in_window += 1
        if self.window < self.threshold or self.acked_in_window >= self.window:
            self.window, self.acked_in_window = self.window + 1, 0

    def _is_lost(self, packet: Packet) -> bool:
        """After three duplicate acknowledgements, or fewer if no more can come. That is early
        retransmit (RFC 5827), but without its limit of three outstanding packets.
        """
        if not 0 < packet.overtaken < DUPLICATE_ACKS:
            return packet.overtaken > 0
        return not self.unsent and all(other.order <= packet.order for other in self.unacked)

    def _recover(self, packet: Packet) -> None:
        packet.lost = True
        if packet.order >= self.recovery_until:
            self._halve()
            self.window, self.recovery_until = self.threshold, self.transmissions
            self.fast_retransmit = True

    def _halve(self) -> None:
        flight = min(self.window, self.next_seq - self.unacked[0].seq)
        self.threshold, self.acked_in_window = max(flight // 2, 2), 0


class Receiver(msgspec.Struct):
    """Puts numbered packets into order: those of a TCP connection, or of one QUIC stream."""

    expected: int = 0
    held: list[tuple[int, Payload]] = []

    def receive(self, seq: int, payload: Payload) -> list[Payload]:
        """What the application may read now."""
        if seq >= self.expected and seq not in self.above():
            self.held = sorted([*self.held, (seq, payload)])
        ready = []
        while self.held and self.held[0][0] == self.expected:
            ready.append(self.held.pop(0)[1])
            self.expected += 1
        return ready

    def above(self) -> tuple[int, ...]:
        return tuple(seq for seq, _ in self.held)

"""The messages of all topics.

`load` numbers a page load, so that both sides can ignore what belongs to an abandoned one. `trip`
counts round trips: an answer repeats the number of what it answers, and the browser adds one.
"""

import msgspec

from labs.engine.node import Message


class OnConnection(Message, frozen=True):
    load: int
    connection: int
    trip: int


# A page load


class Hello(OnConnection, frozen=True):
    """SYN, ClientHello or QUIC's Initial packet."""

    protocol: str


class Welcome(OnConnection, frozen=True):
    protocol: str


class Get(OnConnection, frozen=True):
    streams: tuple[int, ...]
    packets: int  # of each response


class Segment(OnConnection, frozen=True):
    seq: int  # its place in the connection, from 0
    stream: int
    offset: int  # its place in the stream, from 0
    retransmitted: bool


class Ack(OnConnection, frozen=True):
    expected: int  # everything before this has arrived
    above: tuple[int, ...]  # and so have these (SACK)


# A call


class Datagram(Message, frozen=True):
    frame: int


class AudioSegment(Message, frozen=True):
    frame: int
    seq: int
    oldest: int  # the first segment that its sender would still retransmit
    retransmitted: bool


class AudioAck(Message, frozen=True):
    expected: int
    above: tuple[int, ...]


# Live updates


class Ask(Message, frozen=True):
    """An HTTP request for the sales after number `after`."""

    session: int
    method: str
    after: int


class Sales(Message, frozen=True):
    session: int
    sales: tuple[tuple[int, int], ...]  # number, and when it happened


class Click(Message, frozen=True):
    is_request: bool  # a POST, or else a WebSocket frame


# Webhooks


class Payment(msgspec.Struct, frozen=True, array_like=True):
    event: int  # its ID, which is the same in every attempt
    paid_us: int


class Poll(Message, frozen=True):
    after: int


class Payments(Message, frozen=True):
    payments: tuple[Payment, ...]


class Webhook(Message, frozen=True):
    payment: Payment
    attempt: int


class Status(Message, frozen=True):
    event: int
    code: int


# An API


class ApiRequest(Message, frozen=True):
    load: int
    line: str
    body: str  # in hexadecimal, like all bodies


class ApiResponse(Message, frozen=True):
    load: int
    line: str
    body: str


# Serialization


class TicketSold(Message, frozen=True):
    ticket: int
    format: str
    body: str

"""What the nodes say to each other. Any message may be lost, late or repeated."""

import msgspec

from labs.engine.node import Message


class Row(msgspec.Struct, frozen=True, array_like=True):
    key: str
    value: int
    writer: str = ""  # the transaction; empty for a row that the round began with


Results = tuple[tuple[Row, ...], ...]  # the rows that each statement of a transaction returned


class Basket(msgspec.Struct, frozen=True, array_like=True):
    euros: int = 20
    calendars: int = 1
    good_address: bool = True
    payer: str = "Ben"


# Between the shop and those who work for it


class Start(Message, frozen=True):
    round: int
    story: str
    level: str
    gap_us: int = 0  # how much later than Ana's program Ben's begins
    basket: Basket = Basket()


class Done(Message, frozen=True):
    round: int
    result: str
    conflicts: int = 0  # tries that the isolation level aborted
    transaction: str = ""  # the name of the last try
    results: Results = ()


class Turn(Message, frozen=True):
    round: int
    may_commit: bool  # False: a session that has nothing to write lets this turn pass


# One database


class Query(Message, frozen=True):
    start: Start
    transaction: str
    number: int  # of the query in its transaction, from 0
    boot: int  # as the last answer had it; 0 in the first query
    verb: str
    key: str = ""
    value: int = 0


class Answer(Message, frozen=True):
    transaction: str
    number: int
    boot: int  # how often the database has started
    status: str  # ok, committed, rolled back, conflict or forgotten
    rows: tuple[Row, ...] = ()


# Two-phase commit


class Prepare(Message, frozen=True):
    round: int
    change: int


class Vote(Message, frozen=True):
    round: int
    yes: bool


class Decision(Message, frozen=True):
    round: int
    outcome: str  # committed or aborted


class Ack(Message, frozen=True):
    round: int


class Inquiry(Message, frozen=True):
    round: int


class Heartbeat(Message, frozen=True):
    round: int


class Visit(Message, frozen=True):
    """Another customer needs the shard's row for an instant."""


# Saga


class Perform(Message, frozen=True):
    round: int
    basket: Basket


class Performed(Message, frozen=True):
    round: int
    accepted: bool


class Compensate(Message, frozen=True):
    round: int


class Compensated(Message, frozen=True):
    round: int

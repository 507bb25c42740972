"""What phones, the log and its readers say to each other. Events are numbered from 1."""

import msgspec

from labs.engine.node import Message

LOG, TOTALS, MAIL, STREAM, BATCH = "log", "totals", "mail", "stream", "batch"
ACCOUNTS = ("Ana", "Ben")  # each has a phone of the same name
DEPOSIT, PURCHASE, REFUND = "deposit", "purchase", "refund"


class Payment(msgspec.Struct, frozen=True, array_like=True):
    """An event. `account` and `serial` identify it. Amounts are whole euros."""

    account: str
    serial: int
    happened_ms: int  # event time; negative for last week
    kind: str
    amount: int
    fee: int


class Append(Message, frozen=True):
    payments: tuple[Payment, ...]
    complete_ms: int  # with these, the log has all that happened on this phone before this time


class Stored(Message, frozen=True):
    serials: tuple[int, ...]


class Fetch(Message, frozen=True):
    cursor: str  # a reader can read at several places at once
    after: int
    limit: int


class Events(Message, frozen=True):
    cursor: str
    after: int
    payments: tuple[Payment, ...]
    end: int  # the number of the newest event in the log
    complete_ms: int  # up to `end`, the log has all that happened before this time


class Receipts(Message, frozen=True):
    serial: int
    events: tuple[int, ...]

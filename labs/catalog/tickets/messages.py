"""What a customer and the ticket servers say to each other."""

from labs.engine.node import Message


class Buy(Message, frozen=True):
    """A customer wants a seat, any seat."""

    serial: int


class Ticket(Message, frozen=True):
    """The answer. Seat 0: this server cannot sell now."""

    serial: int
    seat: int


class Question(Message, frozen=True):
    """May this seat go to this buyer?"""

    seat: int
    buyer: str


class Vote(Message, frozen=True):
    """Each server has one vote for each seat and never takes it back."""

    seat: int
    buyer: str
    agrees: bool
    last_seat: int  # the highest seat that the voter has voted on

"""The events of the shop, and the messages that carry them. `trace` is the id of the customer's
request, which every message and every log line of an event repeats.
"""

import msgspec

from labs.engine.node import Message

ORDER, ACCOUNT, RESTART = "order placed", "account created", "shop restarted"
TYPES = {ORDER: "user event", ACCOUNT: "data event", RESTART: "system event"}
NAMES = ("Ana", "Ben", "Eva", "Tom", "Ida", "Max", "Zoe", "Raj", "Lin", "Ali", "Mia", "Leo")
REGULARS = 6  # so many customers have an account from the start
NOBODY = -1  # the key of an event that is about the shop itself
EARLY, UNREADABLE, TIME_OUT = "an earlier event is missing", "unknown format", "timeout"
NO_ACK, TEMPORARY = "no acknowledgement", "a temporary error in the consumer"


def name_of(customer: int) -> str:
    if customer == NOBODY:
        return "shop"
    again, place = divmod(customer, len(NAMES))
    return f"{NAMES[place]}{again + 1 if again else ''}"


class Event(msgspec.Struct, frozen=True, array_like=True):
    id: int  # counts all events of the shop from 1; it is the idempotency key too
    customer: int  # the key
    sequence: int  # counts the events of this key from 1
    kind: str = ORDER
    euros: int = 0
    format: int = 1
    trace: int = 0
    happened_us: int = 0
    sent_us: int = 0  # when it left the shop
    stored_us: int = 0  # when the broker took it

    @property
    def label(self) -> str:
        return f"{name_of(self.customer)} #{self.id}"

    @property
    def title(self) -> str:
        if self.kind == RESTART:
            return f"the shop's restart #{self.id}"
        return f"{name_of(self.customer)}'s {self.kind.split()[0]} #{self.id}"

    def logged(self) -> dict[str, int | str]:
        """The fields of a log line about it."""
        return {"what": self.title, "id": self.id, "trace": self.trace}


class Request(Message, frozen=True):
    trace: int
    customer: int
    kind: str
    euros: int
    format: int


class Answer(Message, frozen=True):
    trace: int
    accepted: bool


class About(Message, frozen=True):
    """A message about one event."""

    trace: int
    id: int


class Publish(About, frozen=True):
    event: Event
    after: int  # the broker must have this event first; 0: none
    waited_us: int = 0


class Stored(About, frozen=True):
    """The broker has this event and all before it."""


class Full(About, frozen=True):
    """The broker has no room for this event."""


class Heartbeat(Message, frozen=True):
    """The sender is a member of its group."""


class Leave(Message, frozen=True):
    """The sender wants no more events."""


class Commit(Message, frozen=True):
    """Store the sender's positions in its partitions as the offsets of its group."""


class Deliver(About, frozen=True):
    event: Event
    waited_us: int = 0


class Ack(About, frozen=True):
    """The consumer does not need this event again, and asks for the next."""


class EarlyAck(About, frozen=True):
    """An Ack before the work. The consumer waits for the broker's Confirm."""

    taken_us: int  # when the consumer took the event, so that an old Confirm starts no work


class Confirm(About, frozen=True):
    taken_us: int
    first: bool  # false: the event was acknowledged before, so somebody may have handled it


class Nack(About, frozen=True):
    reason: str


class Book(About, frozen=True):
    event: Event


class Booked(About, frozen=True):
    done: bool  # false: an earlier event of the key is missing


class Processed(About, frozen=True):
    """The bank tells a customer of the flash sale that it has handled the event."""

    event: Event

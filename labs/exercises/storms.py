"""Recognises messages that multiply without end, long before they exhaust the nodes' limits.

A node *forks* a message if it reacts by sending two or more to other nodes. A message's generation
is the number of forks since the request or timer that began its chain. A flood that forwards only
news forks once at each node, and retransmissions begin new chains, so both stay young however many
messages they send. A long conversation grows old, but has few messages in flight. It may end in a
large batch, whose messages differ. A storm has many old messages at once, and they repeat.
A much higher limit catches storms whose messages all differ, or that grow huge while still young.
"""

from collections.abc import Collection

from labs.engine.events import MessageEvent
from labs.engine.limits import MESSAGES_IN_FLIGHT_MAX
from labs.sandbox.student.messages import Message
from labs.sandbox.student.protocol import Crash

OLD_IN_FLIGHT_MAX = 500
REPEATS_MAX = 100  # among them
FORKED_IN_FLIGHT_MAX = MESSAGES_IN_FLIGHT_MAX * 4 // 5  # the network is almost full
RECOUNT_AFTER_FORKS = 50  # because a count reads every message in flight
SPARE_GENERATIONS = 4  # beyond one for each node, for the exchanges before and after a flood
STORM = "A message storm"


class Storm(Crash):
    pass


def count_repeats(flights: Collection[MessageEvent]) -> int:
    """Replies to different requests differ, even if they have no fields."""
    distinct = {
        (flight.src, flight.dst, flight.body.type, flight.body.fields, flight.body.in_reply_to)
        for flight in flights
    }
    return len(flights) - len(distinct)


class StormDetector:
    """For one run."""

    def __init__(self, nodes: int) -> None:
        self.old_from = nodes + SPARE_GENERATIONS
        self.forks_to_skip = 0
        # By identity, since equal messages can differ in age. Holding one keeps its id unique.
        self.generations: dict[int, tuple[int, Message]] = {}

    def get_generation(self, body: Message) -> int:
        return self.generations.get(id(body), (0, body))[0]

    def is_storm(self, flights: Collection[MessageEvent]) -> bool:
        old = [flight for flight in flights if self.get_generation(flight.body) >= self.old_from]
        if len(old) > OLD_IN_FLIGHT_MAX and count_repeats(old) > REPEATS_MAX:
            return True
        forked = sum(self.get_generation(flight.body) > SPARE_GENERATIONS for flight in flights)
        return forked > FORKED_IN_FLIGHT_MAX

    def check_step(
        self, cause: Message, sent: list[Message], flights: Collection[MessageEvent]
    ) -> None:
        """Record that a node reacted to `cause` with these messages. Raises Storm."""
        is_fork = len(sent) > 1
        if generation := self.get_generation(cause) + is_fork:
            self.generations |= {id(body): (generation, body) for body in sent}
        if not is_fork or generation <= SPARE_GENERATIONS or len(flights) <= OLD_IN_FLIGHT_MAX:
            return
        if self.forks_to_skip:
            self.forks_to_skip -= 1
            return
        self.forks_to_skip = RECOUNT_AFTER_FORKS
        if self.is_storm(flights):
            raise Storm(
                f'{STORM}: messages multiply without end. One "{cause.type}" makes a node send '
                f"{len(sent)} more messages, and over {OLD_IN_FLIGHT_MAX} are in flight. "
                "Forward only what the node has not seen before."
            )

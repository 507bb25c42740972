"""What a broker knows of one consumer group. A crash of the broker erases it: the members report
again, and events without an acknowledgement are delivered again.
"""

from itertools import pairwise
from typing import NamedTuple

import msgspec

from labs.catalog.pipeline.messages import Event


class Delays(NamedTuple):
    """Where an event spent its time."""

    label: str
    buffer_ms: int
    network_ms: int
    backlog_ms: int
    retries_ms: int
    work_ms: int  # in the last attempt


class Delivery(msgspec.Struct, array_like=True):
    """An event that was delivered at least once and is not acknowledged."""

    event: Event
    first_us: int
    last_us: int = 0
    consumer: str = ""  # who has it now; "" between two tries
    failures: int = 0
    ready_us: int = 0  # since when it waits for its next try
    retry_us: int = 0  # the next try is not earlier

    def release(self, now_us: int, pause_us: int = 0) -> None:
        self.consumer, self.ready_us, self.retry_us = "", now_us, now_us + pause_us

    def delays(self, now_us: int) -> Delays:
        event = self.event
        moments = event.happened_us, event.sent_us, event.stored_us, self.first_us, self.last_us
        spans_ms = ((end - start) // 1000 for start, end in pairwise((*moments, now_us)))
        return Delays(event.label, *spans_ms)


class Group(msgspec.Struct, array_like=True):
    # consumer -> its last heartbeat. The consumer that got an event last stands last.
    members: dict[str, int] = {}
    deliveries: dict[int, Delivery] = {}  # by the id of the event
    redrives: bool = False  # the dead letters are being delivered again

    def free(self) -> list[str]:
        busy = [delivery.consumer for delivery in self.deliveries.values()]
        return [member for member in self.members if member not in busy]

    def is_due(self, event: Event, now_us: int) -> bool:
        delivery = self.deliveries.get(event.id)
        return delivery is None or (not delivery.consumer and delivery.retry_us <= now_us)

    def owner(self, partition: int) -> str:
        """The partitions are dealt to the members in the order of their names."""
        return sorted(self.members)[partition % len(self.members)] if self.members else ""

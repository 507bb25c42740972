"""A queue for each service. Any free member takes the oldest event that is due, and the queue
forgets an event when it is acknowledged.
"""

from labs.catalog.pipeline.broker import Broker, Reader, Strip
from labs.catalog.pipeline.messages import Event


class QueueBroker(Broker):
    class Disk(Broker.Disk):
        queued: tuple[tuple[str, Event], ...] = ()  # group and event, oldest first

    disk: Disk

    def append(self, event: Event) -> None:
        self.disk.queued += tuple((name, event) for name in self.settings.groups)

    def backlog(self, name: str) -> list[Event]:
        return [event for of, event in self.disk.queued if of == name]

    def offers(self, name: str) -> list[tuple[Event, str]]:
        return [(event, "") for event in self.backlog(name)]

    def advance(self, name: str, id: int) -> None:
        self.disk.queued = tuple(
            (of, one) for of, one in self.disk.queued if (of, one.id) != (name, id)
        )

    def picture(self) -> tuple[list[Strip], list[Reader]]:
        strips: list[Strip] = []
        readers: list[Reader] = []
        for name in self.settings.groups:
            strip, events = f"{name} queue", self.backlog(name)
            strips.append(Strip(strip, None, tuple(event.label for event in events)))
            for place, event in enumerate(events):
                delivery = self.memory.groups[name].deliveries.get(event.id)
                if delivery and delivery.consumer:
                    readers.append(Reader(strip, delivery.consumer, place))
        return strips, readers

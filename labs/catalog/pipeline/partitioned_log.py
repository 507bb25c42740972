"""A log keeps its events. Each group has an offset in each partition, and one member reads there.

An acknowledgement moves only the member's position. The member commits its positions periodically,
and when it leaves. After a rebalance the new owner of a partition starts at the committed offset,
so it gets the events since the last commit again.

Sources: Kreps, Narkhede and Rao, "Kafka: a Distributed Messaging System for Log Processing", NetDB
2011, sections 3.1 to 3.3. There ZooKeeper keeps the members and the offsets; here the broker does.
Kafka's consumer setting `auto.commit.interval.ms`, whose default is five seconds.
"""

from functools import lru_cache
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.pipeline.broker import Broker, Reader, Strip
from labs.catalog.pipeline.config import PAYMENT, SERVICES, service_of
from labs.catalog.pipeline.messages import ACCOUNT, Commit, Event, Leave
from labs.engine.node import Context

RETAINED = 6  # events of a partition that stay after all groups have committed them


class Partition(msgspec.Struct, frozen=True, array_like=True):
    offsets: tuple[int, ...]  # of the next event of each group
    committed: tuple[int, ...]  # of each group; first <= committed <= offset
    first: int = 0  # the offset of events[0]
    events: tuple[Event, ...] = ()

    def unread(self, name: str) -> tuple[Event, ...]:
        return self.events[self.offset(name) - self.first :]

    def offset(self, name: str) -> int:
        return self.offsets[SERVICES.index(name)]

    def uncommitted(self, name: str) -> int:
        return self.offset(name) - self.committed[SERVICES.index(name)]

    def moved(self, name: str, offset: int, commits: bool = True) -> Partition:
        offsets, committed = list(self.offsets), list(self.committed)
        offsets[SERVICES.index(name)] = offset
        if commits:
            committed[SERVICES.index(name)] = offset
        first = max(self.first, min(committed) - RETAINED)
        return Partition(tuple(offsets), tuple(committed), first, self.events[first - self.first :])


class LogBroker(Broker):
    class Disk(Broker.Disk):
        partitions: tuple[Partition, ...] = ()

    disk: Disk

    def on_start(self, ctx: Context) -> None:
        zeros = (0,) * self.settings.services
        empty = Partition(zeros, zeros)
        self.disk.partitions = self.disk.partitions or (empty,) * self.settings.partitions
        super().on_start(ctx)

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Commit | Leave):
            self.commit(service_of(src), src, ctx)
        super().on_message(src, body, ctx)

    def commit(self, name: str, consumer: str, ctx: Context) -> None:
        for number, owner in enumerate(self.owners(name)):
            if owner == consumer:
                partition = self.disk.partitions[number]
                self.put(number, partition.moved(name, partition.offset(name)))
        ctx.sync()

    def owners(self, name: str) -> list[str]:
        return [self.memory.groups[name].owner(one) for one in range(self.settings.partitions)]

    def join(self, name: str, consumer: str, ctx: Context) -> None:
        before = self.owners(name)
        super().join(name, consumer, ctx)
        self.rebalance(name, before, ctx)

    def remove(self, name: str, consumer: str, ctx: Context) -> None:
        before = self.owners(name)
        super().remove(name, consumer, ctx)
        self.rebalance(name, before, ctx)

    def rebalance(self, name: str, before: list[str], ctx: Context) -> None:
        """A partition that has changed its owner goes back to the committed offset."""
        for number, owner in enumerate(self.owners(name)):
            partition = self.disk.partitions[number]
            if owner != before[number] and (again := partition.uncommitted(name)):
                self.put(number, partition.moved(name, partition.offset(name) - again))
                ctx.sync()
                ctx.note("uncommitted", service=name, partition=number, events=again)

    def partition_of(self, event: Event) -> int:
        """The customer's number serves as the hash of the key."""
        return (event.customer if self.settings.by_key else event.id) % self.settings.partitions

    def put(self, number: int, partition: Partition) -> None:
        before = self.disk.partitions
        self.disk.partitions = (*before[:number], partition, *before[number + 1 :])

    def append(self, event: Event) -> None:
        number = self.partition_of(event)
        partition = self.disk.partitions[number]
        self.put(number, replace(partition, events=(*partition.events, event)))

    def backlog(self, name: str) -> list[Event]:
        return [event for partition in self.disk.partitions for event in partition.unread(name)]

    def offers(self, name: str) -> list[tuple[Event, str]]:
        heads = [
            (event, self.memory.groups[name].owner(number))
            for number, partition in enumerate(self.disk.partitions)
            for event in partition.unread(name)[:1]
        ]
        return sorted(heads, key=lambda head: head[0].id)

    def advance(self, name: str, id: int) -> None:
        commits = not (self.settings.commit_s and self.settings.ack_after_work)
        for number, partition in enumerate(self.disk.partitions):
            if (unread := partition.unread(name)) and unread[0].id == id:
                self.put(number, partition.moved(name, partition.offset(name) + 1, commits))

    def rewind(self, name: str, ctx: Context) -> None:
        """The group reads again all that the log has kept."""
        self.disk.partitions = tuple(one.moved(name, one.first) for one in self.disk.partitions)
        ctx.sync()
        self.dispatch(name, ctx)

    def picture(self) -> tuple[list[Strip], list[Reader]]:
        strips: list[Strip] = []
        readers: list[Reader] = []
        for number, partition in enumerate(self.disk.partitions):
            strip = f"partition {number}"
            strips.append(Strip(strip, partition.first, labels_of(partition.events)))
            for name, offset in zip(SERVICES, partition.offsets, strict=False):
                readers.append(
                    Reader(strip, self.memory.groups[name].owner(number) or name, offset)
                )
        return strips, readers

    def snapshot(self) -> dict[str, Any]:
        partitions, readable = self.disk.partitions, self.settings.format
        events = [event for one in partitions for event in one.events] + self.dead(PAYMENT)
        return super().snapshot() | {
            "committed": tuple(one.committed[SERVICES.index(PAYMENT)] for one in partitions),
            "unusual": tuple(
                (event.label, "account" if event.kind == ACCOUNT else "poison")
                for event in events
                if event.kind == ACCOUNT or event.format > readable
            ),
        }


@lru_cache(maxsize=64)
def labels_of(events: tuple[Event, ...]) -> tuple[str, ...]:
    return tuple(event.label for event in events)

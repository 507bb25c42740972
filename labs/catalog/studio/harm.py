"""The damage that outlasts a run: writes that are lost or repeated, late jobs, and split brain."""

from collections.abc import Iterator

import msgspec
from msgspec.structs import astuple

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.database import Database
from labs.catalog.studio.invariants import (
    count_charged_twice,
    count_split_brains,
    count_stored_twice,
    count_uncharged,
    late_jobs,
    list_shards,
    lost_writes,
)
from labs.catalog.studio.majority import MajorityDatabase
from labs.engine.process import UP
from labs.engine.simulation import Simulation

COUNTERS = (
    lost_writes, late_jobs, count_stored_twice, count_charged_twice, count_split_brains,
    count_uncharged,
)  # fmt: skip


class Harm(msgspec.Struct, frozen=True):
    """The last four are counted only if the brief forbids them."""

    lost: int = 0
    late: int = 0
    stored_twice: int = 0
    charged_twice: int = 0
    split_brains: int = 0
    uncharged: int = 0

    @classmethod
    def measure(cls, simulation: Simulation) -> Harm:
        return cls(*(sum(count(simulation).values()) for count in COUNTERS))

    def subtract(self, before: Harm) -> Harm:
        pairs = zip(astuple(self), astuple(before), strict=True)
        return Harm(*(max(0, now - then) for now, then in pairs))

    def list_anomalies(self) -> list[str]:
        """A sentence for each kind of duplicate, for split brain and for partial writes."""
        sentences = {
            "A shard had two leaders at once.": self.split_brains,
            f"{_count(self.stored_twice, 'write')} stored twice.": self.stored_twice,
            f"{_count(self.charged_twice, 'customer')} charged twice.": self.charged_twice,
            f"{_count(self.uncharged, 'write')} stored but never charged.": self.uncharged,
        }
        return [sentence for sentence in sentences if sentences[sentence]]


def describe_harm(simulation: Simulation, brief: Brief) -> dict[str, str]:
    """For the board: what customers have noticed so far, and the components that caused it."""
    found = [*_find_leader_trouble(simulation, brief), *_find_wronged_customers(simulation, brief)]
    return {
        "harm": " ".join(dict.fromkeys(text for _, text in found)),
        "harm_at": " ".join(dict.fromkeys(id.partition(".")[0] for id, _ in found)),
    }


def _find_leader_trouble(simulation: Simulation, brief: Brief) -> Iterator[tuple[str, str]]:
    for shard in list_shards(simulation):
        running = [one for one in shard if simulation.processes[one.config.id].status == UP]
        leaders, first = list(filter(Database.leads, running)), shard[0]
        if len(leaders) > 1 and brief.objectives.no_split_brain:
            yield first.config.id, "The database has two leaders, so customers see different data."
        elif not leaders and isinstance(first, MajorityDatabase):
            yield first.config.id, "Customers are turned away until a majority elects a leader."


def _find_wronged_customers(simulation: Simulation, brief: Brief) -> Iterator[tuple[str, str]]:
    writes = [kind.name for kind in brief.requests if kind.writes and kind.data_ms]
    write = f"“{writes[0]}”" if len(writes) == 1 else "request"
    lost = lost_writes(simulation) if brief.objectives.no_lost_writes else {}
    for counts, what in (
        (count_charged_twice(simulation), "charged twice"),
        (count_stored_twice(simulation), f"booked twice for one {write}"),
        (count_uncharged(simulation), f"never charged, although their {write} is stored"),
        (lost, f"told that their {write} was saved, but it is gone"),
    ):
        text = f"{_count(sum(counts.values()), 'customer')} {what}."
        yield from ((id, text) for id in counts if counts[id])


def _count(number: int, noun: str) -> str:
    return f"1 {noun} was" if number == 1 else f"{number:,} {noun}s were"

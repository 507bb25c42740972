"""The last hours of snapshots, as charts. So the page for operators needs no Prometheus."""

from dataclasses import dataclass
from itertools import pairwise
from typing import Any

import msgspec

from academy.monitoring import snapshots
from academy.monitoring.snapshots import Snapshot
from labs.live import stream
from labs.live.telemetry import BUCKETS_SECONDS

KEY = "telemetry:history"
SAMPLE_SECONDS = 10  # as in CELERY_BEAT_SCHEDULE
KEEP_SECONDS = 3 * 3600


@dataclass(frozen=True, slots=True)
class Chart:
    title: str
    unit: str
    series: dict[str, list[float | None]]


def record() -> None:
    pipe = stream.connection().pipeline()
    pipe.rpush(KEY, msgspec.msgpack.encode(snapshots.take()))
    pipe.ltrim(KEY, -KEEP_SECONDS // SAMPLE_SECONDS, -1)
    pipe.expire(KEY, KEEP_SECONDS)
    pipe.execute()


def recent(now: Snapshot, seconds: int) -> list[Snapshot]:
    """Oldest first, and `now` last. Samples that waited in a queue come in a burst: one stays."""
    stored: Any = stream.connection().lrange(KEY, -seconds // SAMPLE_SECONDS, -1)
    kept = [now]
    for packed in reversed(stored):
        sample = msgspec.msgpack.decode(packed, type=Snapshot)
        if now.at - seconds <= sample.at <= kept[-1].at - SAMPLE_SECONDS / 2:
            kept.append(sample)
    return kept[::-1]


def increase(before: list[int], after: list[int]) -> list[int]:
    """A count that fell began again at zero, because Redis lost its data."""
    added = [new - old for old, new in zip(before, after, strict=True)]
    return after if min(added) < 0 else added


def quantile_ms(counts: list[int], share: float) -> float | None:
    """Interpolated inside its bucket, as Prometheus does it. None where nothing was counted."""
    rank = share * sum(counts)
    if not rank:
        return None
    for count, (low, high) in zip(counts, pairwise((0, *BUCKETS_SECONDS)), strict=False):
        if rank <= count:
            return round(1000 * (low + (high - low) * rank / count), 1)
        rank -= count
    return 1000 * BUCKETS_SECONDS[-1]


def charts(samples: list[Snapshot]) -> list[Chart]:
    """Each series has a value for each sample."""
    steps = list(pairwise([samples[0], *samples]))

    def gauge(name: str) -> list[float | None]:
        return [one.gauges.get(name) for one in samples]

    def added(name: str) -> list[list[int]]:
        return [increase(a.histograms[name].counts, b.histograms[name].counts) for a, b in steps]

    def quantiles(name: str) -> dict[str, list[float | None]]:
        shares = {"median": 0.5, "p95": 0.95}
        return {
            label: [quantile_ms(counts, share) for counts in added(name)]
            for label, share in shares.items()
        }

    def rate(name: str, unit_s: int) -> list[float | None]:
        return [
            None if a is b else round(sum(counts) * unit_s / (b.at - a.at), 1)
            for counts, (a, b) in zip(added(name), steps, strict=True)
        ]

    people = {
        "labs": gauge("live_labs"),
        "players": gauge("players"),
        "waiting": gauge("waiting_players"),
        "in lectures": gauge("attendees"),
    }
    queues: Any = {name: [one.queues.get(name) for one in samples] for name in samples[-1].queues}
    return [
        Chart("Live labs", "", people),
        Chart("Queue lengths", "", queues),
        Chart("Stalls", "per minute", {"stalls": rate("stall", 60)}),
        Chart("Click to chunk", "ms", quantiles("click")),
        Chart("Slice time", "ms", quantiles("slice")),
        Chart("Work", "per second", {"slices": rate("slice", 1), "commands": rate("click", 1)}),
    ]

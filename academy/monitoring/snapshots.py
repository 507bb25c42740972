"""The metrics of the whole site at one instant. They come from Redis alone."""

import time
from collections import Counter, defaultdict
from typing import Any

import msgspec

from academy.jobs import broker
from labs.live import schedule, stream, telemetry

GAUGES = {
    "live_labs": "Runs that are open in at least one browser.",
    "players": "Open websockets of runs.",
    "waiting_players": "Players who wait for admission, because the site is full.",
    "attendees": "Open websockets of lectures.",
}
HISTOGRAMS = {
    "slice": "Time that a worker took for one slice of a run.",
    "click": "Time from a command to its first changed chunk, as browsers report it.",
    "stall": "Time that playback stood still for lack of a chunk, as browsers report it.",
}
QUEUES = ("acts", "live", "default", "grading", "sandbox", "real")
JOBS = "telemetry:jobs"  # they are in PostgreSQL, so each sample notes how many are due
SILENT_SECONDS = 4 * telemetry.FLUSH_SECONDS  # after which a process counts as dead


class Histogram(msgspec.Struct, frozen=True, array_like=True):
    counts: list[int]  # one for each of BUCKETS_SECONDS, and one for all that is longer
    seconds: float


class Snapshot(msgspec.Struct, frozen=True, array_like=True):
    at: float
    gauges: dict[str, int]
    queues: dict[str, int]
    histograms: dict[str, Histogram]


def take() -> Snapshot:
    """Raises RedisError."""
    return Snapshot(time.time(), gauges(), queue_lengths(), histograms())


def gauges() -> dict[str, int]:
    numbers: dict[str, int] = defaultdict(int)
    names: dict[str, set[str]] = defaultdict(set)
    told: Any = stream.connection().hgetall(telemetry.GAUGES)
    for process, text in told.items():
        at, readings = msgspec.json.decode(text)
        if time.time() - at > SILENT_SECONDS:
            stream.connection().hdel(telemetry.GAUGES, process)
            continue
        for name, reading in readings.items():
            if isinstance(reading, list):
                names[name].update(reading)
            else:
                numbers[name] += reading
    return {name: numbers[name] + len(names[name]) for name in GAUGES}


def histograms() -> dict[str, Histogram]:
    stored: Any = stream.connection().hgetall(telemetry.TOTALS)
    totals = defaultdict(float, {field.decode(): float(value) for field, value in stored.items()})
    buckets = range(len(telemetry.BUCKETS_SECONDS) + 1)
    return {
        name: Histogram([int(totals[f"{name}:{i}"]) for i in buckets], totals[f"{name}:sum"])
        for name in HISTOGRAMS
    }


def queue_lengths() -> dict[str, int]:
    """The length of a Celery queue includes the jobs that wait for its workers."""
    pipe = broker.client().pipeline(transaction=False)
    for queue in QUEUES:
        pipe.llen(queue)
    jobs: Any = stream.connection().get(JOBS)
    lengths = Counter(slices=schedule.length(), submissions=0)
    lengths.update(dict(zip(QUEUES, pipe.execute(), strict=True)))
    lengths.update(msgspec.json.decode(jobs or "{}"))
    return dict(lengths)

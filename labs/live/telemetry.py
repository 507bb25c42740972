"""What a process measures of itself, for operators (docs/operating/monitoring.md).

A measurement only changes this process's memory. A thread, which starts with the first
measurement, adds what has gathered to the totals in Redis every few seconds. So the totals cover
all processes on all machines. A process that is killed loses its last seconds, and so does one
that cannot reach Redis.

A command is named by its run and the revision that it made. Every process knows both, so the spans
of a trace find each other without a context that travels with the work.

The totals are in Redis because the multiprocess mode of `prometheus_client` works only within one
machine. Spans are joined after their command has finished, so no process needs the OpenTelemetry
SDK.
"""

import contextlib
import os
import socket
import threading
import time
import uuid
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Callable
from typing import Literal

import msgspec
from redis.exceptions import RedisError

from labs.live import stream

FLUSH_SECONDS = 3
BUCKETS_SECONDS = (0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.15, 0.25, 0.5, 1, 2.5, 5, 10, 30)
SPANS_MAX = 2_000  # of one process between two flushes
SPAN_BATCHES_MAX = 600
KEEP_SECONDS = 24 * 3600
TOTALS, GAUGES, SPANS = "telemetry:totals", "telemetry:gauges", "telemetry:spans"

Histogram = Literal["slice", "stall", "click"]
Stage = Literal["click", "store", "compute", "deliver"]
Reading = int | list[str]


class Span(msgspec.Struct, frozen=True, array_like=True):
    run: uuid.UUID
    revision: int
    stage: Stage
    began: float  # seconds since 1970, on the clock of the process's machine
    ended: float
    process: str


class _Gathered:
    """What this process has not yet told Redis."""

    def __init__(self) -> None:
        self.process = f"{socket.gethostname()}:{os.getpid()}"
        self.lock = threading.Lock()
        self.totals: dict[str, float] = defaultdict(float)
        self.spans: dict[tuple[uuid.UUID, int, Stage], Span] = {}
        self.gauges: dict[str, Callable[[], Reading]] = {}
        self.flushing = False

    def __enter__(self) -> _Gathered:
        self.lock.acquire()
        if not self.flushing:
            self.flushing = True
            threading.Thread(target=_keep_flushing, name="telemetry", daemon=True).start()
        return self

    def __exit__(self, *raised: object) -> None:
        self.lock.release()


_gathered = _Gathered()
os.register_at_fork(after_in_child=lambda: _Gathered.__init__(_gathered))


def observe(name: Histogram, seconds: float) -> None:
    """Count one duration."""
    with _gathered as gathered:
        gathered.totals[f"{name}:{bisect_left(BUCKETS_SECONDS, seconds)}"] += 1
        gathered.totals[f"{name}:sum"] += seconds


def gauge(name: str, read: Callable[[], Reading]) -> None:
    """From now on another thread calls `read` at each flush. Numbers are added over all processes.
    In lists, a name that several processes give counts once.
    """
    with _gathered as gathered:
        gathered.gauges[name] = read


def span(run: uuid.UUID, revision: int, stage: Stage, began: float | None = None) -> None:
    """A stage of the command that made this revision ends now. `began` is from `time.time()`. Only
    the first span of a stage counts.
    """
    now = time.time()
    with _gathered as gathered:
        if revision and len(gathered.spans) < SPANS_MAX:
            made = Span(run, revision, stage, began or now, now, gathered.process)
            gathered.spans.setdefault((run, revision, stage), made)


def waited(run: uuid.UUID, revision: int | None, ms: float) -> None:
    """A browser has waited so long: for the first chunk after its command, or else in a stall."""
    observe("stall" if revision is None else "click", ms / 1000)
    if revision is not None:
        span(run, revision, "click", time.time() - ms / 1000)


def flush() -> None:
    """Tell Redis now, in one round trip. Raises RedisError."""
    with _gathered as gathered:
        totals, gathered.totals = gathered.totals, defaultdict(float)
        spans, gathered.spans = gathered.spans, {}
        gauges = dict(gathered.gauges)
    if not (totals or spans or gauges):
        return
    pipe = stream.connection().pipeline()
    for field, amount in totals.items():
        pipe.hincrbyfloat(TOTALS, field, amount)
    if gauges:
        readings = {name: read() for name, read in gauges.items()}
        pipe.hset(GAUGES, gathered.process, msgspec.json.encode([time.time(), readings]))
    if spans:
        batch = msgspec.msgpack.encode(list(spans.values()))
        pipe.xadd(SPANS, {"spans": batch}, maxlen=SPAN_BATCHES_MAX, approximate=False)
    for key in (TOTALS, GAUGES, SPANS):
        pipe.expire(key, KEEP_SECONDS)
    pipe.execute()


def _keep_flushing() -> None:
    while True:
        time.sleep(FLUSH_SECONDS)
        with contextlib.suppress(RedisError):
            flush()

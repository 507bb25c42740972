"""Runs whose chunks cannot be computed again: those in wall-clock time, of student code, and on
real servers.

- A recording is written once, by one worker, chunk after chunk. PostgreSQL keeps the frames
  compressed, and players read them from there. Redis has no part in it.
- A recording ends once, with words for whoever watches it. After that it takes no chunk.
- Each chunk moves a deadline. Whoever finds the deadline passed ends the recording, so a worker
  that died leaves a shorter recording and keeps nobody waiting.
"""

import math
import uuid
import zlib
from collections.abc import Iterable, Iterator, Mapping
from datetime import datetime, timedelta
from typing import Any

import msgspec
from django.db import transaction
from django.db.models import Q, QuerySet

from labs import clock
from labs.engine.chunks import Chunk
from labs.engine.definition import ENGINE_VERSION, Lab
from labs.engine.events import AnyEvent, GoalEvent
from labs.models import RecordedChunk, Recording, Run
from labs.runs.expiry import select_disposable
from labs.users import User

SIZE_BYTES_MAX = 16 * 2**20  # before compression: a player holds all of a recording
RECORDINGS_MAX = 100  # of one user; a new one takes the place of the oldest without a name
WAITING_S_MAX = 3600  # for a worker to begin
SILENT_S_MAX = 60  # between two chunks

COMPLETE = "The recording is complete."
FULL = f"The recording ends early, because it reached its limit of {SIZE_BYTES_MAX >> 20} MiB."
INTERRUPTED = "The recording ends early, because the site was interrupted."
NEVER_BEGUN = "Nothing was recorded, because the site was too busy."


class Span(msgspec.Struct):
    """What history checkers need of a recorded chunk."""

    to_us: int
    events: list[AnyEvent]


@transaction.atomic
def create(
    user: User,
    lab: Lab,
    *,
    parameters: Mapping[str, Any],
    seed: int,
    scenario: str | None = None,
    place: str = "",
    host: str = Run.Host.PROCESSES,
    waiting_s: int = WAITING_S_MAX,
) -> Run:
    """An empty recording. Players can open it at once. The request for it calls `make_room`."""
    run = Run.objects.create(
        owner=user,
        lab=lab.slug,
        lab_version=lab.version,
        engine_version=ENGINE_VERSION,
        scenario=lab.scenario(scenario).name,
        parameters=dict(parameters),
        seed=seed,
        place=place,
        origin=Run.Origin.RECORDED,
        host=host,
    )
    Recording.objects.create(run=run, deadline=_after(waiting_s))
    return run


def begin(run: Run, waiting_s: int) -> None:
    """Give a new run its empty recording, which a worker has to take up within `waiting_s`."""
    make_room(run.owner_id)
    Recording.objects.create(run=run, deadline=_after(waiting_s))


def make_room(owner_id: int) -> None:
    """Deletes recordings until one more fits, and does not count those of graded work. The workers
    that hold jails may not do this.
    """
    own = select_disposable().filter(owner=owner_id, recording__isnull=False)
    surplus = own.alias(unnamed=Q(name="")).order_by("unnamed", "-created_at")[RECORDINGS_MAX - 1 :]
    Run.objects.filter(pk__in=surplus.values("pk")).delete()


def duplicate(run: Run, copy: Run) -> None:
    """Give `copy` what has been recorded of `run` so far."""
    found = Recording.objects.get(pk=run.pk)
    chunks = list(found.chunks.order_by("index"))
    last = chunks and msgspec.json.decode(zlib.decompress(chunks[-1].frame), type=Span)
    begin(copy, 0)
    Recording.objects.filter(pk=copy.pk).update(
        begun=True, until_us=last.to_us if last else 0, ending=COMPLETE
    )
    RecordedChunk.objects.bulk_create(
        RecordedChunk(recording_id=copy.pk, index=one.index, frame=one.frame) for one in chunks
    )


class Recorder:
    """Writes a recording, and ends it when the `with` block is left. `is_writing` is False where
    the recording has ended, or another recorder was first.
    """

    def __init__(self, run: Run, silent_s: int = SILENT_S_MAX) -> None:
        self.run_id, self.silent_s = run.pk, silent_s
        self.size_bytes = 0
        self.is_writing = False

    def __enter__(self) -> Recorder:
        free = unfinished().filter(pk=self.run_id, begun=False)
        self.is_writing = bool(
            free.update(begun=True, begun_at=clock.now(), deadline=_after(SILENT_S_MAX))
        )
        return self

    def __exit__(self, error: type[BaseException] | None, *_: object) -> None:
        if self.is_writing:
            end(self.run_id, INTERRUPTED if error else COMPLETE)

    def add(self, chunk: Chunk) -> bool:
        """Store the next chunk. False where the recording is full, has ended or was deleted."""
        self.is_writing = self.is_writing and self._store(chunk)
        return self.is_writing

    @transaction.atomic
    def _store(self, chunk: Chunk) -> bool:
        frame = chunk.frame(revision=0)  # no chunk of a recording is ever replaced
        self.size_bytes += len(frame)
        if self.size_bytes > SIZE_BYTES_MAX:
            end(self.run_id, FULL)
            return False
        row = Recording.objects.filter(pk=self.run_id, ending="")
        if not row.update(until_us=chunk.to_us, deadline=_after(self.silent_s)):
            return False
        RecordedChunk.objects.create(
            recording_id=self.run_id, index=chunk.index, frame=zlib.compress(frame)
        )
        return True


def record(run: Run, chunks: Iterable[Chunk]) -> None:
    """Write a whole recording, or as much of it as fits."""
    with Recorder(run) as recorder:
        all(map(recorder.add, chunks))


def end(run_id: uuid.UUID, words: str) -> None:
    """End a recording, unless it has ended. Its recorder stops at the next chunk."""
    Recording.objects.filter(pk=run_id, ending="").update(ending=words)


def unfinished() -> QuerySet[Recording]:
    """The recordings that wait for a worker or are being written."""
    return Recording.objects.filter(ending="", deadline__gt=clock.now())


def current(run_id: uuid.UUID) -> Recording | None:
    """The recording as it is now, ended if its deadline has passed; None for a deleted one."""
    row = Recording.objects.filter(pk=run_id)
    found = row.first()
    if found is None or found.ending or found.deadline > clock.now():
        return found
    overdue = row.filter(ending="", deadline=found.deadline)
    overdue.update(ending=INTERRUPTED if found.begun else NEVER_BEGUN)
    return row.first()


def frames(run_id: uuid.UUID, after: int = 0, count: int | None = None) -> list[bytes]:
    """The frames of the chunks whose index is greater than `after`, in order."""
    rows = RecordedChunk.objects.filter(recording=run_id, index__gt=after).order_by("index")
    return [zlib.decompress(frame) for frame in rows.values_list("frame", flat=True)[:count]]


def spans(run_id: uuid.UUID) -> Iterator[Span]:
    """The events of the recording, chunk by chunk."""
    return (msgspec.json.decode(frame, type=Span) for frame in frames(run_id))


def goals(run_id: uuid.UUID, until: datetime | None = None) -> list[GoalEvent]:
    """The last word on each challenge, as of `until`."""
    begun_at = Recording.objects.filter(pk=run_id).values_list("begun_at", flat=True).first()
    until_us = (until - begun_at).total_seconds() * 1e6 if until and begun_at else math.inf
    found = (msgspec.json.decode(one, type=Span) for one in frames(run_id) if b'["goal",' in one)
    events = (one for span in found for one in span.events if isinstance(one, GoalEvent))
    return list({one.challenge: one for one in events if one.t_us <= until_us}.values())


def _after(seconds: int) -> datetime:
    return clock.now() + timedelta(seconds=seconds)

"""What a worker does: compute the next few seconds of a run and append them to its stream.

A slice is pure: any worker, at any time, computes the same chunks from the same log. So it may be
lost (the player asks again), done twice (the second append is refused) or taken over half-way (the
next one begins at the newest checkpoint that fits the log).
"""

from __future__ import annotations

import math
import time
import uuid
from contextlib import nullcontext

from isal import isal_zlib

from labs import releases, runs
from labs.engine import limits
from labs.engine.chunks import Run as EngineRun
from labs.live import checkpoints, lease, processes, stream, telemetry, timeline_marks
from labs.live.checkpoints import Checkpoint, Place, fits_log
from labs.live.lease import Standing
from labs.live.stream import Cursor
from labs.live.warm_runs import WarmRun
from labs.models import Run
from labs.runs import command_log, copies, progress
from labs.runs.spec import Played, played
from labs.sandbox.host import Cluster, ProcessRun

SLICE_US_MAX = 40_000_000  # virtual time appended by one slice; the player asks for more
SLICE_SECONDS = 4.0  # on the wall: a worker is everybody's
ALL_US = limits.RUN_US_MAX  # how far a run is computed that has ended or is gone
SOON_US = 250_000  # a chunk that ends so soon after a command is not sent alone
CHUNKS_BETWEEN = 5  # checkpoints on a long way


def simulate(
    run_id: uuid.UUID,
    until_us: int,
    asked_from: Cursor,
    asked_at: int = 0,
    on_processes: bool = False,
) -> int:
    """Append the run's chunks up to `until_us`, or as far as others want it who asked at this
    revision. `asked_from` is where the asking player stands: where Redis lost the stream, it begins
    there. Returns how far the run was asked for meanwhile, 0 where nothing is left to do.
    """
    standing = lease.begin(
        run_id, asked_at, lease.ON_PROCESSES_MS if on_processes else lease.COMPUTING_MS
    )
    standing = standing._replace(wanted_us=max(until_us, standing.wanted_us))
    warm = read(run_id)
    if warm is not None and is_behind(standing, warm.run):
        with processes.cluster_for(warm.run) if on_processes else nullcontext() as cluster:
            append(warm, standing, asked_from, SLICE_SECONDS, cluster)
    more_us = lease.end(run_id, asked_at)
    return more_us if more_us > standing.wanted_us else 0


def read(run_id: uuid.UUID) -> WarmRun | None:
    """The run and its log; None if it cannot be computed."""
    run, _ = command_log.head(run_id)
    return read_on(WarmRun(run, [])) if run is not None and runs.code_of(run) else None


def read_on(warm: WarmRun) -> WarmRun:
    """The same run with the commands that were added since. A log only grows."""
    warm.log += runs.log_of(warm.run, after=len(warm.log))
    warm.run.revision = len(warm.log)
    return warm


def is_behind(standing: Standing, run: Run) -> bool:
    """Whether the stream lacks chunks of the run as it is now."""
    top = standing.top
    return top is None or top.revision < run.revision or standing.until_us < standing.wanted_us


def append(
    warm: WarmRun,
    standing: Standing,
    asked_from: Cursor,
    seconds: float,
    cluster: Cluster | None = None,
) -> int:
    """One slice. Each chunk is simulated, searched for marks and progress, published, and followed
    by a checkpoint. Returns how far the run is computed; 0 if another worker came between.
    """
    run, log, top, began = warm.run, warm.log, standing.top, time.time()
    if not is_behind(standing, run):
        return standing.until_us
    base = top or (asked_from if asked_from.revision <= run.revision else Cursor())
    rewind_us = min((c.at_us for c in log[base.revision :]), default=math.inf)
    engine = resume(warm, standing.places, base.index, rewind_us)
    if cluster is not None:
        engine = ProcessRun(engine, cluster)
    taken: list[Checkpoint] = []
    passed: dict[int, tuple[int, bytes]] = {}  # marks of chunks on the way, which the stream has
    appended_us, overtaken = 0, False
    for chunk, events in unbroken(played(engine, log, standing.wanted_us), rewind_us):
        warm.computed_us += chunk.to_us - chunk.from_us
        marks = timeline_marks.encoded(events, engine.simulation.lab)
        if chunk.index <= base.index and chunk.to_us <= rewind_us:
            warm.marks[chunk.index] = passed[chunk.index] = base.revision, marks
        else:
            if copies.counts(run):  # somebody else may have played the others
                progress.record(run, events)
            top = stream.append(run.pk, top, run.revision, chunk, marks)
            # Another worker was first, or a newer revision is under way: its chunks are as good.
            overtaken = top != Cursor(run.revision, chunk.index)
            warm.marks[chunk.index] = run.revision, marks
            appended_us += chunk.to_us - chunk.from_us
            if log and chunk.from_us <= log[-1].at_us < chunk.to_us:
                telemetry.span(run.pk, run.revision, "compute", began)
        take(warm, engine, taken)  # only now: somebody may be waiting for the chunk
        enough = appended_us >= SLICE_US_MAX or time.time() >= began + seconds
        if overtaken or (enough and chunk.index == engine.index):
            break
    engine.simulation.events = []
    checkpoints.keep(run.pk, taken, standing.places, fits_log(log))
    if passed:
        stream.keep_marks(run.pk, passed)
    telemetry.observe("slice", time.time() - began)
    return 0 if overtaken else ALL_US if engine.finished else engine.frontier_us


def unbroken(made: Played, at_us: float) -> Played:
    """The same. Where a chunk ends soon after the command at `at_us`, it waits for the next one:
    who plays on would be at its end before that has come.
    """
    for one in made:
        soon = at_us < one[0].to_us <= at_us + SOON_US
        following = next(made, None) if soon else None
        yield one
        if following is not None:
            yield following


def place_of(engine: EngineRun) -> Place:
    return Place(engine.index, engine.frontier_us, engine.simulation.applied)


def take(warm: WarmRun, engine: EngineRun, taken: list[Checkpoint]) -> None:
    """A checkpoint; of those before the newest only one in a few is kept, since a long way would
    make many.
    """
    place = place_of(engine)
    if taken and taken[-1].place == place:
        return
    dumped = releases.module(engine.simulation.lab, "engine.dump").dump(engine)
    taken.append(Checkpoint(place, isal_zlib.compress(dumped, 1)))
    warm.saved.append(taken[-1])
    warm.size_bytes = len(dumped)
    old = len(taken) - checkpoints.CHECKPOINTS_NEWEST - 1
    if old >= 0 and taken[old].place.index % CHUNKS_BETWEEN:
        del taken[old]


def seek(run_id: uuid.UUID, at_us: int, token: str) -> None:
    """Compute the chunk that holds a moment, for one player. Where that takes too long, the next
    one who asks begins where this ended.
    """
    warm = read(run_id)
    if warm is None:
        return
    places = checkpoints.places(run_id)
    engine = resume(warm, places, math.inf, at_us)
    taken: list[Checkpoint] = []
    for chunk, _ in played(engine, warm.log, at_us + 1, SLICE_SECONDS):
        if chunk.from_us <= at_us < chunk.to_us:
            stream.deliver_sought(token, chunk.frame(warm.run.revision))
        take(warm, engine, taken)
    checkpoints.keep(run_id, taken, places, fits_log(warm.log))


def resume(warm: WarmRun, places: list[Place], index_max: float, rewind_us: float) -> EngineRun:
    """The run at the newest place that fits the log, comes at or before chunk `index_max` and
    before `rewind_us`: from memory or from one of these checkpoints; else at its beginning.
    """
    run, fits = warm.run, fits_log(warm.log)
    own = dict(warm.saved)
    for place in sorted({*places, *own}, reverse=True):
        if place.index > index_max or place.t_us > rewind_us or not fits(place):
            continue
        if warm.engine is not None and place == place_of(warm.engine):
            return warm.engine
        if deflated := own.get(place) or checkpoints.deflated_at(run.pk, place):
            warm.drop_engine()
            lab = runs.lab_of(run)
            load = releases.module(lab, "engine.dump").load
            loaded: EngineRun = load(lab, isal_zlib.decompress(deflated))
            warm.engine = loaded
            return loaded
    warm.drop_engine()
    warm.engine = releases.begin(runs.lab_of(run), run.parameters, run.seed)
    return warm.engine

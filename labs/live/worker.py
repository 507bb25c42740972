"""What a worker does: compute the next few seconds of a run and append them to its stream.

A slice is pure: any worker, at any time, computes the same chunks from the same log. So it may be
lost (the player asks again), done twice (the second append is refused) or taken over half-way (the
next one begins at the newest checkpoint that fits the log).
"""

import math
import time
import uuid
from contextlib import nullcontext, suppress

from isal import isal_zlib

from labs import releases, runs
from labs.budget import overruns
from labs.engine import limits
from labs.engine.chunks import Run as EngineRun
from labs.live import checkpoints, lease, processes, stream, telemetry, timeline_markers
from labs.live.checkpoints import Checkpoint, CheckpointId, fits_log
from labs.live.lease import StreamPosition
from labs.live.stream import Cursor
from labs.live.warm_runs import WarmRun
from labs.models import Run
from labs.runs import command_log, copies, faults, progress
from labs.runs.spec import Played, played
from labs.sandbox.host import Cluster, ProcessRun
from labs.sandbox.jail.errors import LimitExceeded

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
    position = lease.begin(
        run_id, asked_at, lease.ON_PROCESSES_MS if on_processes else lease.COMPUTING_MS
    )
    position = position._replace(wanted_us=max(until_us, position.wanted_us))
    warm = read(run_id)
    if warm is not None and is_behind(position, warm.run):
        host = processes.cluster_for(warm.run) if on_processes else nullcontext()
        with suppress(faults.LabFaulty), faults.watch(warm.subject), host as cluster:
            try:
                append(warm, position, asked_from, SLICE_SECONDS, cluster)
            except LimitExceeded:
                # The simulator tells whether the lab is to blame, and in which line.
                warm.engine = None
                engine = resume(warm, position.checkpoints, math.inf, position.wanted_us)
                for _ in played(engine, warm.log, position.wanted_us, SLICE_SECONDS):
                    pass
                raise
    more_us = lease.end(run_id, asked_at)
    return more_us if more_us > position.wanted_us else 0


def read(run_id: uuid.UUID) -> WarmRun | None:
    """The run and its log; None if it cannot be computed."""
    run, _ = command_log.head(run_id)
    if run is None or not runs.code_of(run) or faults.find_ended([run]):
        return None
    return read_new_commands(WarmRun(run, []))


def read_new_commands(warm: WarmRun) -> WarmRun:
    """The same run with the commands that were added since. A log only grows."""
    warm.log += runs.log_of(warm.run, after=len(warm.log))
    warm.run.revision = len(warm.log)
    return warm


def is_behind(position: StreamPosition, run: Run) -> bool:
    """Whether the stream lacks chunks of the run as it is now."""
    top = position.top
    return top is None or top.revision < run.revision or position.until_us < position.wanted_us


def append(
    warm: WarmRun,
    position: StreamPosition,
    asked_from: Cursor,
    seconds: float,
    cluster: Cluster | None = None,
) -> int:
    """One slice. Each chunk is simulated, searched for markers and progress, published, and
    followed by a checkpoint. Returns how far the run is computed; 0 if another worker came between.
    """
    run, log, top, began = warm.run, warm.log, position.top, time.time()
    if not is_behind(position, run):
        return position.until_us
    base = top or (asked_from if asked_from.revision <= run.revision else Cursor())
    rewind_us = min((c.at_us for c in log[base.revision :]), default=math.inf)
    engine = resume(warm, position.checkpoints, base.index, rewind_us)
    if cluster is not None:
        engine = ProcessRun(engine, cluster)
    taken: list[Checkpoint] = []
    passed: dict[int, tuple[int, bytes]] = {}  # markers of chunks on the way, which the stream has
    appended_us, overtaken = 0, False
    for chunk, events in with_lookahead(played(engine, log, position.wanted_us), rewind_us):
        warm.computed_us += chunk.to_us - chunk.from_us
        markers = timeline_markers.encoded(events, engine.simulation.lab)
        if chunk.index <= base.index and chunk.to_us <= rewind_us:
            warm.markers[chunk.index] = passed[chunk.index] = base.revision, markers
        else:
            if copies.counts(run):  # somebody else may have played the others
                progress.record(run, events)
            top = stream.append(run.pk, top, run.revision, chunk, markers)
            # Another worker was first, or a newer revision is under way: its chunks are as good.
            overtaken = top != Cursor(run.revision, chunk.index)
            warm.markers[chunk.index] = run.revision, markers
            appended_us += chunk.to_us - chunk.from_us
            if log and chunk.from_us <= log[-1].at_us < chunk.to_us:
                telemetry.span(run.pk, run.revision, "compute", began)
        take_checkpoint(warm, engine, taken)  # only now: somebody may be waiting for the chunk
        enough = appended_us >= SLICE_US_MAX or time.time() >= began + seconds
        if overtaken or (enough and chunk.index == engine.index):
            break
    engine.simulation.events = []
    checkpoints.keep(run.pk, taken, position.checkpoints, fits_log(log))
    if passed:
        stream.store_markers(run.pk, passed)
    telemetry.observe("slice", time.time() - began)
    return 0 if overtaken else ALL_US if engine.finished else engine.frontier_us


def with_lookahead(made: Played, at_us: float) -> Played:
    """The same. Where a chunk ends soon after the command at `at_us`, it waits for the next one:
    who plays on would be at its end before that has come.
    """
    for one in made:
        soon = at_us < one[0].to_us <= at_us + SOON_US
        following = next(made, None) if soon else None
        yield one
        if following is not None:
            yield following


def id_of(engine: EngineRun) -> CheckpointId:
    return CheckpointId(engine.index, engine.frontier_us, engine.simulation.applied)


def take_checkpoint(warm: WarmRun, engine: EngineRun, taken: list[Checkpoint]) -> None:
    """A checkpoint; of those before the newest only one in a few is kept, since a long way would
    make many.
    """
    id = id_of(engine)
    if taken and taken[-1].id == id:
        return
    dumped = releases.module(engine.simulation.lab, "engine.dump").dump(engine)
    if len(dumped) > overruns.CHECKPOINT_BYTES_MAX:
        raise overruns.Overrun(warm.run.lab, overruns.STATE)
    taken.append(Checkpoint(id, isal_zlib.compress(dumped, 1)))
    warm.saved.append(taken[-1])
    warm.size_bytes = len(dumped)
    old = len(taken) - checkpoints.CHECKPOINTS_NEWEST - 1
    if old >= 0 and taken[old].id.index % CHUNKS_BETWEEN:
        del taken[old]


def seek(run_id: uuid.UUID, at_us: int, token: str) -> None:
    """Compute the chunk that holds a moment, for one player. Where that takes too long, the next
    one who asks begins where this ended.
    """
    warm = read(run_id)
    if warm is None:
        return
    ids = checkpoints.ids(run_id)
    with suppress(faults.LabFaulty), faults.watch(warm.subject):
        engine = resume(warm, ids, math.inf, at_us)
        taken: list[Checkpoint] = []
        for chunk, _ in played(engine, warm.log, at_us + 1, SLICE_SECONDS):
            if chunk.from_us <= at_us < chunk.to_us:
                stream.deliver_sought(token, chunk.frame(warm.run.revision))
            take_checkpoint(warm, engine, taken)
        checkpoints.keep(run_id, taken, ids, fits_log(warm.log))


def resume(warm: WarmRun, ids: list[CheckpointId], index_max: float, rewind_us: float) -> EngineRun:
    """The run at the newest checkpoint that fits the log, comes at or before chunk `index_max` and
    before `rewind_us`: from memory or from one of these checkpoints; else at its beginning.
    """
    run, fits = warm.run, fits_log(warm.log)
    own = dict(warm.saved)
    for id in sorted({*ids, *own}, reverse=True):
        if id.index > index_max or id.t_us > rewind_us or not fits(id):
            continue
        if warm.engine is not None and id == id_of(warm.engine):
            return warm.engine
        if deflated := own.get(id) or checkpoints.deflated_at(run.pk, id):
            warm.drop_engine()
            lab = runs.lab_of(run)
            load = releases.module(lab, "engine.dump").load
            loaded: EngineRun = load(lab, isal_zlib.decompress(deflated))
            warm.engine = loaded
            return loaded
    warm.drop_engine()
    warm.engine = releases.begin(runs.lab_of(run), run.parameters, run.seed)
    return warm.engine

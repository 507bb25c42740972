"""What a worker remembers of the runs that it computed last.

All of it follows from the command log, and is compared with the log before it is used. A worker
that remembers nothing computes the same chunks, only later.
"""

import time
import uuid
from collections import OrderedDict, deque
from dataclasses import dataclass, field

from labs.engine.chunks import Run as EngineRun
from labs.engine.commands import Command
from labs.live import checkpoints, stream
from labs.live.checkpoints import Checkpoint
from labs.models import Run
from labs.runs import faults

RUNS_MAX, KEEP_SECONDS = 1_000, 120
ENGINES_MAX = 250
# of their checkpoints; a simulation takes about ten times as much memory
ENGINES_BYTES_MAX = 10_000_000


@dataclass(slots=True)
class WarmRun:
    run: Run
    log: list[Command]
    engine: EngineRun | None = None  # as the last slice left it
    size_bytes: int = 0  # of the engine's checkpoint
    # copies of what went to Redis: the newest checkpoints, and `{index: (revision, markers)}`
    saved: deque[Checkpoint] = field(
        default_factory=lambda: deque(maxlen=checkpoints.CHECKPOINTS_NEWEST)
    )
    markers: dict[int, tuple[int, bytes]] = field(default_factory=dict)
    used_at: float = 0
    computed_us: int = 0  # virtual time, also what was computed more than once
    subject: faults.Subject = field(init=False)

    def __post_init__(self) -> None:
        self.subject = faults.identify_run(self.run)

    def drop_engine(self) -> None:
        """Without its reference cycles it is freed at once, and the collector has no work."""
        if self.engine is not None:
            for process in self.engine.simulation.processes.values():
                del process.context
        self.engine = None


class WarmRuns:
    """The least recently used go first."""

    def __init__(self) -> None:
        self.runs: OrderedDict[uuid.UUID, WarmRun] = OrderedDict()

    def take(self, run_id: uuid.UUID) -> WarmRun | None:
        """A run is out while it is computed, so that a slice that fails leaves nothing behind."""
        return self.runs.pop(run_id, None)

    def put(self, warm: WarmRun) -> None:
        warm.used_at = time.monotonic()
        self.runs[warm.run.pk] = warm

    def trim(self) -> None:
        long_ago, size_bytes = time.monotonic() - KEEP_SECONDS, 0
        for newer, warm in enumerate(list(reversed(self.runs.values()))):
            size_bytes += warm.size_bytes
            if newer >= RUNS_MAX or warm.used_at < long_ago:
                self.runs.pop(warm.run.pk).drop_engine()
            elif newer >= ENGINES_MAX or size_bytes > ENGINES_BYTES_MAX:
                warm.drop_engine()

    def restore(self) -> None:
        """Give an empty Redis what it needs so that any worker can go on with these runs."""
        for run_id, warm in reversed(self.runs.items()):
            checkpoints.store(run_id, warm.saved)
            stream.store_markers(run_id, warm.markers)

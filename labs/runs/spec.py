"""What a run is: a function of its lab, the versions of lab and engine, parameters, seed and
command log.
"""

import math
import time
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from labs import releases
from labs.engine.chunks import Chunk
from labs.engine.chunks import Run as EngineRun
from labs.engine.commands import Command
from labs.engine.events import Event, GoalEvent
from labs.models import Run
from labs.runs import recordings
from labs.runs.checks import lab_of
from labs.runs.versions import is_current

Played = Iterator[tuple[Chunk, list[Event]]]


@dataclass(frozen=True, slots=True, kw_only=True)
class RunSpec:
    """All that a run is a function of: whoever plays it sees the same events."""

    lab: str
    lab_version: int
    engine_version: int
    parameters: Mapping[str, Any]
    seed: int
    commands: Sequence[Command] = ()
    goals: Sequence[GoalEvent] | None = None  # of a run on real servers, which cannot be played

    @classmethod
    def of(cls, run: Run, until: datetime | None = None) -> RunSpec:
        """The run as it is stored; with `until`, without what its owner did later."""
        rows = run.commands.all() if until is None else run.commands.filter(created_at__lte=until)
        return cls(
            lab=run.lab,
            lab_version=run.lab_version,
            engine_version=run.engine_version,
            parameters=run.parameters,
            seed=run.seed,
            commands=tuple(
                Command(*row) for row in rows.values_list("seq", "at_us", "action", "args")
            ),
            goals=recordings.goals(run.pk, until) if run.host == Run.Host.REAL else None,
        )

    @property
    def is_current(self) -> bool:
        return is_current(self)

    def begin(self) -> EngineRun:
        """The run at time zero, in the engine of its release. Raises RunRequestRefused."""
        return releases.begin(lab_of(self), self.parameters, self.seed)

    def play(self, until_us: int, seconds: float = math.inf) -> Played:
        """The run from its beginning, as `played` tells it."""
        return played(self.begin(), self.commands, until_us, seconds)


def played(
    engine: EngineRun, commands: Sequence[Command], until_us: int, seconds: float = math.inf
) -> Played:
    """The next chunks with their events, up to the one that reaches `until_us`: at least one, and
    none begins after so many seconds.
    """
    stop = time.monotonic() + seconds
    while engine.frontier_us < until_us and not engine.finished:
        yield engine.next_chunk(commands), engine.simulation.events
        if time.monotonic() > stop:
            return

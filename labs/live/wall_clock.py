"""Runs on real processes in wall-clock time. They are recordings, and count for no grade.

Such a run holds a process of the sandbox worker for as long as it lasts. So it is short, and the
site makes one at a time, in the order in which they were asked for.
"""

import uuid
from collections.abc import Iterator, Mapping
from typing import Any

from django.db.models import QuerySet

from labs import runs
from labs.budget import overruns
from labs.engine.chunks import Chunk
from labs.engine.commands import Command
from labs.models import Recording, Run
from labs.places import Kind, Place
from labs.runs import faults, recordings
from labs.sandbox.host import Cluster, WallClockRun
from labs.sandbox.jail import JailError
from labs.sandbox.jail.errors import MemoryLimit, ProcessorLimit
from labs.users import User

RUN_S = 30
TURN_S = 2 * RUN_S  # with the start of the processes, and a wait for the worker
QUEUE_MAX = 6  # runs on the whole site, the running one included
SILENT_S = 10

TIME_IS_UP = f"The run has ended, because a run in wall-clock time lasts {RUN_S} seconds."
ENDED_BY_OWNER = "The run was ended by its owner."
REPLACED = "The run has ended, because its owner started another one."
PROCESS_LOST = "The run has ended early, because the sandbox lost one of its processes."


def create(
    user: User,
    slug: str,
    scenario: str | None = None,
    parameters: Mapping[str, Any] | None = None,
    seed: int | None = None,
) -> Run:
    """A run at the end of the queue. It ends the user's earlier one. Raises RunRequestRefused."""
    lab, chosen, settings = runs.resolve(slug, scenario, parameters)
    seed = chosen.seed if seed is None else runs.check_seed(seed)
    _queue().filter(run__owner=user).update(ending=REPLACED)
    ahead = _queue().count()
    if ahead >= QUEUE_MAX:
        raise runs.RunRequestRefused(
            "limit",
            f"{ahead} runs in wall-clock time are in the queue, which is the limit. Try again in "
            f"{RUN_S} seconds, or choose virtual time.",
        )
    recordings.make_room(user.pk)
    return recordings.create(
        user,
        lab,
        parameters=settings,
        seed=seed,
        scenario=chosen.name,
        place=Place.at(Kind.LAB, slug),
        host=Run.Host.WALL_CLOCK,
        waiting_s=(ahead + 1) * TURN_S,
    )


def must_wait(run_id: uuid.UUID) -> bool:
    """Whether an earlier run is still in the queue."""
    return run_id in _queue().values_list("pk", flat=True)[1:]


def record(run_id: uuid.UUID) -> None:
    """Make the run, unless it has ended or another worker has it."""
    run = Run.objects.filter(pk=run_id).first()
    if run is None:
        return
    cluster = Cluster(runs.lab_of(run), run.parameters)
    with recordings.Recorder(run, SILENT_S) as recorder, cluster:
        try:
            with faults.contain(faults.identify_run(run)):
                if recorder.is_writing and all(map(recorder.add, _chunks(run, cluster))):
                    recordings.end(run_id, TIME_IS_UP)
        except faults.LabFaulty as fault:
            recordings.end(run_id, str(fault))
        except JailError:
            recordings.end(run_id, PROCESS_LOST)
            raise


def _chunks(run: Run, cluster: Cluster) -> Iterator[Chunk]:
    """The log has the owner's commands only. Each one takes effect when it is read, between those
    of the scenario's script.
    """
    commands = [Command(0, *line) for line in runs.lab_of(run).scenario(run.scenario).script]
    scripted = len(commands)
    engine = WallClockRun(runs.RunSpec.of(run).begin(), cluster)
    while engine.frontier_us < RUN_S * 1_000_000:
        try:
            yield engine.next_chunk(commands)
        except (ProcessorLimit, MemoryLimit) as error:
            reason = overruns.MEMORY if isinstance(error, MemoryLimit) else overruns.TIME
            raise overruns.Overrun(run.lab, reason) from error
        for new in run.commands.filter(seq__gt=len(commands) - scripted):
            commands.append(Command(new.seq, engine.frontier_us, new.action, new.args))
        commands.sort(key=lambda command: command.at_us)


def _queue() -> QuerySet[Recording]:
    return recordings.unfinished().filter(run__host=Run.Host.WALL_CLOCK).order_by("run__created_at")

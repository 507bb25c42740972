"""History checkers over a run: a task of its own, since they need all of it and may take long.

Computed when somebody asks, from the beginning of the run to the moment that was watched. What
cannot be decided in time is said to be unknown, never to hold.
"""

import time
import uuid
from collections.abc import Iterable
from contextlib import nullcontext
from typing import Any

from labs import releases, runs
from labs.engine.definition import Lab
from labs.engine.events import Event, NoteEvent, OperationEvent
from labs.models import Run
from labs.runs import faults, recordings

COMPUTE_SECONDS = 12.0
JUDGE_SECONDS = 8.0


def judge(run_id: uuid.UUID, until_us: int) -> dict[str, Any] | None:
    """The `verdict` frame of `labs.live.replies`; None if the run or its code is gone.
    Raises LabFaulty.
    """
    run = Run.objects.filter(pk=run_id).first()
    if run is None or not runs.code_of(run):
        return None
    lab, history, seen_us = runs.lab_of(run), [], 0
    with nullcontext() if run.recorded else faults.contain(faults.identify_run(run)):
        for to_us, events in _spans(run, until_us):
            history += [event for event in told(events, lab) if event.t_us < until_us]
            seen_us = to_us
    frame = {"kind": "verdict", "revision": run.revision, "until_us": min(until_us, seen_us)}
    return frame | {"verdicts": verdicts(lab, history, JUDGE_SECONDS)}


def _spans(run: Run, until_us: int) -> Iterable[tuple[int, Iterable[Event]]]:
    """The end and the events of each chunk."""
    if run.recorded:
        return ((span.to_us, span.events) for span in recordings.spans(run.pk))
    played = runs.RunSpec.of(run).play(until_us, COMPUTE_SECONDS)
    return ((chunk.to_us, events) for chunk, events in played)


def told(events: Iterable[Event], lab: Lab) -> list[Event]:
    """Of a chunk's events those that are history: operations, and notes that tell an effect."""
    return [
        e
        for e in events
        if isinstance(e, OperationEvent) or (isinstance(e, NoteEvent) and e.name in lab.effects)
    ]


def verdicts(lab: Lab, history: Iterable[Event], seconds: float) -> list[dict[str, Any]]:
    """What each of the lab's history checkers says within `seconds`."""
    stop, said, events = time.monotonic() + seconds, [], list(history)
    checkers = releases.module(lab, "engine.histories")
    for name in lab.history_checkers():
        verdict, looked_at = checkers.check_run(
            name, events, lab.effects, checkers.Budget(spent=lambda: time.monotonic() > stop)
        )
        words = verdict.text or f"{looked_at} {checkers.CHECKERS[name].satisfied}"
        said.append(
            {
                "checker": name,
                "outcome": verdict.outcome,
                "text": words,
                "evidence": verdict.evidence,
            }
        )
    return said

"""Any request of a run, also one that is not in its sample: a worker plays that part again.

The browser repeats its question until it has the answer. Each time that nobody works on it, a
worker does one step. So work ends when nobody asks, and a worker that dies loses one step.
"""

import math
import time
import uuid
from contextlib import suppress
from typing import Any, NamedTuple

import msgspec

from labs import releases, runs
from labs.engine import limits
from labs.engine.chunks import Run as EngineRun
from labs.live import checkpoints, quotas, stream, worker
from labs.live.warm_runs import WarmRun
from labs.models import Run
from labs.runs import RunRequestRefused, faults
from labs.runs.spec import played

LIST_US_MAX, TRACE_US_MAX = 1_000_000, 30_000_000
ID_MAX = 1 << 40
STEP_SECONDS = 2.0  # on the way to the span
SPAN_SECONDS = 10.0  # in the span; the answer says how far it came
LEASE_SECONDS = 20
KEEP_SECONDS = 60
NEAR_US = 20_000_000  # questions about such a part of a run share checkpoints
KIND = "trace"


class Question(NamedTuple):
    """The events of `request` in a span of the run; without one, the requests that ended in it."""

    run: str
    owner: int
    revision: int
    from_us: int
    to_us: int
    request: int | None

    def key(self, what: str) -> str:
        return f"trace:{':'.join(map(str, self))}:{what}"


def question_of(run: Run, from_us: Any, to_us: Any, request: Any) -> Question:
    """Raises RunRequestRefused."""
    runs.check_computable(run, "searched for other requests")
    if not _field(run) or not releases.has_module(runs.lab_of(run), "engine.tracing"):
        raise RunRequestRefused("unavailable", "This lab has no waterfall of its requests.")
    if reason := faults.find_ended([run]).get(run.pk):
        raise RunRequestRefused("unavailable", reason)
    longest_us = LIST_US_MAX if request is None else TRACE_US_MAX
    runs.whole_number("from_us", from_us, 0, limits.RUN_US_MAX - 1)
    runs.whole_number("to_us", to_us, from_us + 1, from_us + longest_us)
    if request is not None and not runs.whole_number("request", request, -ID_MAX, ID_MAX):
        raise RunRequestRefused("bad_args", "No request has the id 0.")
    return Question(str(run.pk), run.owner_id, run.revision, from_us, to_us, request)


def _field(run: Run) -> str:
    """In which the messages of the lab name their request."""
    panels = runs.lab_of(run).panels
    return next((panel["trace"] for panel in panels if panel["panel"] == "waterfall"), "")


def look(question: Question) -> dict[str, Any]:
    """`reached_us`: how far the run was played. With `done`: `revision`, `ended` and `events`."""
    stored: Any = stream.connection().get(question.key("answer"))
    return dict(msgspec.json.decode(stored)) if stored else {"done": False, "reached_us": 0}


def claim(question: Question) -> bool:
    """Whether a step is to begin now: none is under way, and few others are for the run's owner."""
    lease = question.key("lease")
    if not stream.connection().set(lease, 1, nx=True, ex=LEASE_SECONDS):
        return False
    if not quotas.begin_one_off(question.owner, KIND, lease):
        stream.connection().delete(lease)
        return False
    return True


def work(question: Question) -> None:
    """One step. A run that has changed meanwhile is left alone: its question is another one."""
    warm = worker.read(uuid.UUID(question.run))
    if warm is not None and warm.run.revision == question.revision:
        with suppress(faults.LabFaulty), faults.watch(warm.subject):
            engine = _approach(warm, question.from_us)
            answer: dict[str, Any] = {"done": False, "reached_us": engine.frontier_us}
            if _is_near(engine, question.from_us):
                answer = _trace(warm, engine, question)
            stream.connection().set(
                question.key("answer"), msgspec.json.encode(answer), ex=KEEP_SECONDS
            )
    quotas.end_one_off(question.owner, KIND, question.key("lease"))
    stream.connection().delete(question.key("lease"))


def _is_near(engine: EngineRun, at_us: int) -> bool:
    return engine.finished or engine.frontier_us + limits.CHUNK_US > at_us


def _approach(warm: WarmRun, at_us: int) -> EngineRun:
    """The run shortly before a moment, or as far as one step comes. The last checkpoints of the way
    are kept apart from the run's own, which are thinned out.
    """
    shelf = uuid.uuid5(warm.run.pk, f"traces {at_us // NEAR_US}")
    before = checkpoints.ids(shelf)
    for place in before:
        if deflated := checkpoints.deflated_at(shelf, place):
            warm.saved.append(checkpoints.Checkpoint(place, deflated))
    engine = worker.resume(warm, checkpoints.ids(warm.run.pk), math.inf, at_us)
    stop = time.monotonic() + STEP_SECONDS
    while not _is_near(engine, at_us):
        engine.next_chunk(warm.log)
        worker.take_checkpoint(warm, engine, [])
        if time.monotonic() > stop:
            break
    checkpoints.store(shelf, warm.saved, before)
    return engine


def _trace(warm: WarmRun, engine: EngineRun, question: Question) -> dict[str, Any]:
    tracing = releases.module(engine.simulation.lab, "engine.tracing")
    engine.simulation = tracer = tracing.Tracer(
        engine.simulation, question.request, _field(warm.run)
    )
    for _, events in played(engine, warm.log, question.to_us, SPAN_SECONDS):
        tracer.search(events)
    span = range(question.from_us, question.to_us)
    return {
        "done": True,
        "revision": question.revision,
        "reached_us": min(engine.frontier_us, question.to_us),
        "ended": [
            one
            for one in tracer.ended
            if one.end.t_us in span and question.request in (None, one.invoke.operation)
        ],
        "events": sorted((e for e in tracer.found if e.t_us in span), key=lambda e: e.t_us),
    }

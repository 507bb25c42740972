"""The way of a command from the click to its chunk, put together from the spans of all processes.

Two steps are the gaps between recorded spans: the wait for a worker, and the way back to the web
process.
"""

import hashlib
import uuid
from collections import defaultdict
from dataclasses import dataclass
from typing import Any

import msgspec

from labs.live import stream, telemetry
from labs.live.telemetry import Span


@dataclass(frozen=True, slots=True)
class Step:
    name: str
    process: str
    began: float
    ended: float

    @property
    def ms(self) -> float:
        return 1000 * (self.ended - self.began)


@dataclass(frozen=True, slots=True)
class Trace:
    run: uuid.UUID
    revision: int
    stored: float  # when the command was in the log
    whole: Step
    steps: list[Step]

    @property
    def id(self) -> str:
        return hashlib.sha256(f"{self.run}/{self.revision}".encode()).hexdigest()[:32]

    @property
    def answered(self) -> bool:
        return len(self.steps) > 1

    def bars(self) -> list[tuple[Step, float, float]]:
        """Each step with its start and its length, in percent of the whole."""
        percent = 100 / max(self.whole.ms, 0.001)
        return [
            (step, 1000 * (step.began - self.whole.began) * percent, step.ms * percent)
            for step in self.steps
        ]


def since(moment: float, batches_max: int | None = None) -> list[Trace]:
    """Of the commands that were stored after this moment, newest first."""
    found: dict[tuple[uuid.UUID, int], dict[str, Span]] = defaultdict(dict)
    first_ms = max(0, int(1000 * (moment - telemetry.FLUSH_SECONDS)))
    batches: Any = stream.connection().xrevrange(telemetry.SPANS, min=first_ms, count=batches_max)
    for _, fields in batches:
        for span in msgspec.msgpack.decode(fields[b"spans"], type=list[Span]):
            stages = found[span.run, span.revision]
            if span.stage not in stages or span.ended < stages[span.stage].ended:
                stages[span.stage] = span
    made = [joined(stages) for stages in found.values() if "store" in stages]
    return sorted((one for one in made if one.stored > moment), key=lambda one: -one.stored)


def joined(stages: dict[str, Span]) -> Trace:
    store = stages["store"]
    steps = [Step("store", store.process, store.began, store.ended)]
    if compute := stages.get("compute"):
        steps.append(Step("queue", "Redis", min(store.ended, compute.began), compute.began))
        steps.append(Step("compute", compute.process, compute.began, compute.ended))
        if deliver := stages.get("deliver"):
            began = min(compute.ended, deliver.ended)
            steps.append(Step("deliver", deliver.process, began, deliver.ended))
    if click := stages.get("click"):
        # A browser reports only how long it waited, and the report itself may be late.
        began = min(click.began, store.began)
        steps.insert(0, Step("click", "browser", began, began + click.ended - click.began))
    began, ended = min(one.began for one in steps), max(one.ended for one in steps)
    whole = Step("command", store.process, began, ended)
    return Trace(store.run, store.revision, store.ended, whole, steps)

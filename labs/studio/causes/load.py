"""Causes in too much load: for a box, for a rate limiter, or for the workers of a queue."""

from __future__ import annotations

from collections.abc import Iterator

from labs.catalog.studio.brief import JOB
from labs.catalog.studio.design import Box
from labs.catalog.studio.palette import COMPUTE
from labs.catalog.studio.stores import Queue
from labs.catalog.studio.wiring import Task
from labs.engine import limits
from labs.engine.faults import words
from labs.studio import fixes
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect, more_capacity, raised, with_settings

USER_LIMIT = 2  # requests a second, which no real user exceeds


def _limit(box: Box) -> str:
    return f"its limit is {box['requests']:,} for each {box['per']}"


def _by_user(box: Box, text: str) -> Suspect:
    remedy = f"a limit of {USER_LIMIT} for each user"
    return with_settings(box, text, remedy, per="user", requests=USER_LIMIT)


def limiters(run: Evidence) -> Iterator[Suspect]:
    for box in run.of_part("gateway"):
        if run.tally.reasons.get(f"over the limit at {box.id}"):
            text = f"{box.title} refused real users, because {_limit(box)}."
            yield _by_user(box, text)
            yield from raised(box, "requests", text, "a limit of {}")


def flood(run: Evidence) -> Iterator[Suspect]:
    is_harmed = run.result.late_jobs or any(map(run.is_overloaded, run.boxes))
    if not (run.happens("flood") and is_harmed):
        return
    gateways = run.of_part("gateway")
    for box in gateways:
        if box["per"] != "user" or box["requests"] > USER_LIMIT:
            yield _by_user(box, f"{box.title} let the flood through, because {_limit(box)}.")
    guarded = {id for box in gateways for id in run.wiring.behind(box.id)}
    for wire in run.wires:
        source, target = run.ends(wire)
        is_door = target.part in COMPUTE and source.part not in (*COMPUTE, "queue", "workers")
        if is_door and target.id not in guarded:
            limiter = fixes.beside(run.design, "gateway", target.region, source)
            change = fixes.insert(run.design, limiter.having(requests=USER_LIMIT), [wire])
            text = f"The whole flood reached {target.title}, because no rate limiter protects it."
            yield Suspect(target.id, text, "a rate limiter in front of it", change)


def overloads(run: Evidence) -> Iterator[Suspect]:
    for box in run.boxes:
        if box.part != "provider" and run.is_overloaded(box):
            waited_ms, shed = run.longest_wait_ms(box), run.shed(box)
            signs = {
                f"requests queued there for up to {waited_ms:,} ms": waited_ms,
                f"it refused {shed:,} requests": shed,
            }
            told = ", and ".join(sign for sign in signs if signs[sign])
            yield from more_capacity(
                box, f"{box.title} was overloaded: {told}.{own_jobs(run, box)}"
            )


def own_jobs(run: Evidence, box: Box) -> str:
    """A sentence if a service does jobs that the brief would let wait."""
    kinds = [
        f"“{task.kind.name}”"
        for one, task in run.wiring.visits()
        if one.id == box.id and box.part in COMPUTE and not task.need
        if task.kind.job_ms and task.kind.may_wait(JOB)
        if Task(task.kind, JOB) not in run.wiring.steps(box, task)
    ]
    return f" It does the job of each {words(kinds)} itself, without a queue." if kinds else ""


def late_jobs(run: Evidence) -> Iterator[Suspect]:
    for queue in run.of_part("queue"):
        [machine] = run.machines[queue.id]
        if not (isinstance(machine, Queue) and machine.late(limits.RUN_US_MAX)):
            continue
        behind = run.wiring.behind(queue.id)[1:]
        for box in (box for box in run.boxes if box.id in behind):
            if run.longest_wait_ms(box) > run.longest_work_ms(box) // 4:
                yield from more_capacity(box, f"{box.title} could not keep up with {queue.title}.")
        text = f"{queue.title} hands out only {queue['at_once']:,} at once, so its jobs piled up."
        for times in (2, 8):
            yield from raised(queue, "at_once", text, "{} at once", times)

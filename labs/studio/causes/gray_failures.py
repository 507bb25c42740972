"""A gray failure: one machine is slow or answers with errors, but passes its health checks."""

from collections.abc import Iterator

from labs.catalog.studio.design import Component, Wire
from labs.catalog.studio.scenarios import pick_victim
from labs.parts.balancing import algorithms
from labs.studio import edits
from labs.studio.causes.calls import list_callers
from labs.studio.causes.evidence import Evidence
from labs.studio.causes.remedies import Suspect, more_capacity

ATTEMPTS = 3


def find_gray_failures(run: Evidence) -> Iterator[Suspect]:
    for incident in run.stats.scenario.incidents:
        machine = pick_victim(incident, run.configs, run.result.turn)
        if incident.what not in ("slow", "fail") or not machine:
            continue
        component = run.wiring.components[machine.partition(".")[0]]
        wires = [wire for wire in run.wires if wire.target == component.id]
        if incident.what == "fail":
            yield from _blame_errors(run, component, wires)
        elif component.role == "database":
            text = (
                f"The leader of {component.title} was slow but not silent, so no follower took "
                "over. It had too few spare cores to keep up."
            )
            yield from more_capacity(component, text)
        else:
            yield from _blame_slowness(run, component, wires)


def _blame_slowness(run: Evidence, component: Component, wires: list[Wire]) -> Iterator[Suspect]:
    text = (
        f"A slow machine of {component.title} still passed its health checks, so it kept getting "
        "requests, and they waited too long for it."
    )
    for wire in wires:
        change = edits.rewired(wire, rule=algorithms.LEAST_CONNECTIONS)
        yield Suspect(wire.id, text, "the rule of least connections", change)
        attempts = max(ATTEMPTS, wire["attempts"])
        for timeout_ms in (run.limit_ms * 5 // 8, run.limit_ms // 2):
            change = edits.rewired(wire, timeout_ms=max(10, timeout_ms), attempts=attempts)
            yield Suspect(wire.id, text, "an earlier retry on another machine", change)
    yield from more_capacity(component, text)


def _blame_errors(run: Evidence, component: Component, wires: list[Wire]) -> Iterator[Suspect]:
    text = (
        f"A machine of {component.title} answered with errors but passed its health checks, and "
        "too few of its requests were retried on another machine."
    )
    for wire in wires:
        change = edits.rewired(wire, attempts=max(ATTEMPTS, wire["attempts"]), budget_percent=0)
        yield Suspect(wire.id, text, "retries on another machine", change)
        for limited in (
            one for one in (wire, *list_callers(run.wiring, wire)) if one["budget_percent"]
        ):
            change = edits.rewired(limited, budget_percent=100)
            yield Suspect(limited.id, text, "a larger retry budget", change)
    yield from more_capacity(component, text)

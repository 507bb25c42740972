"""Plays a night, and keeps only what monitoring would have measured: metrics, logs and traces."""

from __future__ import annotations

from collections import Counter, defaultdict
from typing import Any

from labs.catalog.studio import LAB, board
from labs.catalog.studio.scenarios import nodes
from labs.catalog.studio.server import StudioServer
from labs.engine import limits
from labs.engine.errors import ParameterError
from labs.engine.event_queue import CHAOS
from labs.engine.metrics import percentile
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.messages import DEGRADED, OK, Reply, Request
from labs.studio.incidents.actions import Command
from labs.studio.incidents.files import USERS, Variant
from labs.studio.scenario_run import STEPS_MAX

Readings = dict[str, Any]
Span = dict[str, Any]
LOG_LINES = 40  # for each component


class _MonitoredSimulation(Simulation):
    """`counts` and `took_ms` are of the current minute. `spans` and `ended` are by trace."""

    def __init__(self, variant: Variant) -> None:
        parameters = board.parameters(variant.design, variant.brief)
        self.counts: Counter[tuple[str, str]] = Counter()
        self.errors: Counter[tuple[str, str]] = Counter()
        self.took_ms: dict[str, list[int]] = defaultdict(list)
        self.calls: dict[tuple[str, int, int], dict[str, Any]] = {}
        self.spans: dict[int, list[dict[str, Any]]] = defaultdict(list)
        self.ended: list[dict[str, Any]] = []
        super().__init__(LAB, parameters, variant.seed, record=False)

    def send(self, src: str, dst: str, body: Any) -> None:
        if type(body) is Request:
            self.counts[_box(dst), "requests"] += 1
            span: Span = {"to": dst, "at_us": self.now_us, "ms": None, "status": "no answer"}
            self.calls[src, body.id, body.attempt] = span
            self.spans[body.trace].append(span)
        elif type(body) is Reply:
            span = self.calls.pop((dst, body.id, body.attempt), {"at_us": self.now_us})
            took_ms, is_ok = (self.now_us - span["at_us"]) // 1000, body.status in (OK, DEGRADED)
            span.update(ms=took_ms, status="ok" if is_ok else body.why)
            self._count_answer(src, took_ms, "" if is_ok else body.why or "error")
        super().send(src, dst, body)

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoked = self.operations[operation]
        took_ms, error = (self.now_us - invoked.t_us) // 1000, "" if outcome == "ok" else str(value)
        self.counts[USERS, "requests"] += 1
        self._count_answer(USERS, took_ms, error)
        self.ended.append({"id": operation, "kind": invoked.f, "ms": took_ms, "error": error})
        super().complete(operation, outcome, value)

    def _count_answer(self, machine: str, took_ms: int, error: str) -> None:
        self.took_ms[_box(machine)].append(took_ms)
        if error:
            self.counts[_box(machine), "errors"] += 1
            self.errors[machine, error] += 1


def _box(machine: str) -> str:
    return machine.partition(".")[0]


def play(variant: Variant, commands: list[Command], minutes: int) -> Readings:
    """`metrics`: component -> signal -> a value for each minute."""
    simulation = _MonitoredSimulation(variant)
    simulation.metrics_us = limits.RUN_US_MAX
    simulation.start()
    for minute, action, args in commands:
        simulation.push(minute * 10**6, CHAOS, simulation.applied, [action, args])
    metrics: dict[str, dict[str, list[int]]] = {box.id: {} for box in variant.design.boxes}
    logs: dict[str, list[tuple[int, str, str]]] = {id: [] for id in metrics}
    for minute in range(minutes):
        simulation.run_until((minute + 1) * 10**6)
        if simulation.halted or simulation.order > STEPS_MAX:
            raise ParameterError("The night was stopped, because it had too many messages.")
        for id, series in metrics.items():
            for signal, value in _measure(simulation, id).items():
                series.setdefault(signal, []).append(value)
        for (machine, error), count in sorted(simulation.errors.items()):
            what = "request" if count == 1 else "requests"
            logs[_box(machine)].append((minute, machine, f"{count} {what} failed: {error}"))
        for tally in (simulation.counts, simulation.errors, simulation.took_ms):
            tally.clear()
    return {
        "metrics": metrics,
        "logs": {id: lines[-LOG_LINES:] for id, lines in logs.items()},
        "traces": _sample_traces(simulation),
    }


def _measure(simulation: _MonitoredSimulation, id: str) -> dict[str, int]:
    took_ms = sorted(simulation.took_ms[id])
    signals = {
        "requests": simulation.counts[id, "requests"],
        "answers": len(took_ms),
        "errors": 100 * simulation.counts[id, "errors"] // max(1, len(took_ms)),
        "latency": percentile(took_ms or [0], 99),
    }
    servers = [one for one in nodes(simulation, StudioServer) if one.config.component.id == id]
    if servers[0].config.zone:  # nobody can see inside a provider
        up = [one for one in servers if simulation.processes[one.config.id].status == UP]
        signals["cpu"] = sum(one.memory.told[2] for one in up) // max(1, len(up))
        signals["queue"] = sum(len(one.memory.station.queue) for one in up)
        signals["machines"] = len(up)
    return signals


def _sample_traces(simulation: _MonitoredSimulation) -> list[dict[str, Any]]:
    """The newest request of each kind that failed, and the newest that did not."""
    newest = {(not one["error"], one["kind"]): one for one in simulation.ended[-150:]}
    return [one | {"spans": simulation.spans[one["id"]]} for _, one in sorted(newest.items())]

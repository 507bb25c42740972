"""The objectives of the brief as an invariant of a live run, and the result of a rehearsal.

A run is a sequence of scenarios: ordinary days, and those that the student rehearses. A request
counts for the scenario in which it began, so a scenario stays active until its last request or job
has ended, and two can be active at once. A scenario fails as soon as its error budget is spent, or
when it ends and has missed an objective.
"""

from typing import Any

import msgspec

from labs.catalog.studio.brief import ORDINARY, Brief, Scenario
from labs.catalog.studio.harm import Harm, describe_harm
from labs.catalog.studio.load_generator import CLIENT_TIMEOUT_US, LoadGenerator
from labs.catalog.studio.scenarios import list_unstruck, nodes
from labs.catalog.studio.server import StudioServer
from labs.catalog.studio.stats import ORDINARY_DAY, ScenarioStats
from labs.catalog.studio.stores import Queue
from labs.engine.checkers import Invariant, Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation
from labs.parts.servers.server import LOOK_US

RECOVERY_US = CLIENT_TIMEOUT_US  # after a rehearsal. The judge does not look at that time either.


class ActiveScenario(msgspec.Struct):
    """`harm`: that of the run before it."""

    stats: ScenarioStats
    from_us: int
    until_us: int
    harm: Harm
    is_rehearsed: bool = False

    def is_over(self, simulation: Simulation) -> bool:
        """Whether its requests have ended, and its jobs are done or late."""
        now_us, until_us = simulation.now_us, self.until_us
        if now_us < until_us:
            return False
        asked = (one.t_us for one in simulation.operations.values())
        if now_us < until_us + 2 * CLIENT_TIMEOUT_US and any(t_us < until_us for t_us in asked):
            return False
        return not any(
            now_us <= job.due_us < until_us + queue.config.kinds[job.request.kind].later_s * 10**6
            for queue in nodes(simulation, Queue)
            for job in queue.disk.backlog.values()
        )


class ObjectivesMet(Invariant):
    name = "objectives-met"
    title = "The objectives are met"
    failure = "An objective is missed"
    text = "each scenario has the p99 and the availability that the brief demands"
    watches = frozenset()
    every_us = LOOK_US
    operations = True

    class State(msgspec.Struct):
        active: list[ActiveScenario] = []
        next_scenario_us: int = 0
        next_look_us: int = 0

    state: State

    def begin(self, simulation: Simulation, brief: Brief, scenario: Scenario, from_us: int) -> None:
        """A scenario that is cut short by this one gets no result."""
        state, until_us = self.state, from_us + scenario.seconds * 10**6
        stats = ScenarioStats.of(brief, scenario)
        state.active = [one for one in state.active if one.until_us <= from_us]
        state.active.append(ActiveScenario(stats, from_us, until_us, Harm.measure(simulation)))
        state.next_scenario_us = until_us + (0 if scenario.name == ORDINARY else RECOVERY_US)

    def rehearse(self, simulation: Simulation, brief: Brief, scenario: Scenario) -> None:
        """Begins a scenario now, and has the clients report on it."""
        self.begin(simulation, brief, scenario, simulation.now_us)
        self.state.active[-1].is_rehearsed = True

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        if outcome == "info":  # the people were removed
            return None
        while invoked.t_us >= self.state.next_scenario_us:
            brief = simulation.processes[invoked.process].node.config.brief
            self.begin(simulation, brief, ORDINARY_DAY, self.state.next_scenario_us)
        for active in self.state.active:
            if active.from_us <= invoked.t_us < active.until_us:
                took_us, began_us = simulation.now_us - invoked.t_us, invoked.t_us - active.from_us
                active.stats.count(invoked.f, took_us, outcome, value, began_us)
        # a violated invariant gets no ticks, and rehearsals still need their results
        is_due = self.violated and simulation.now_us >= self.state.next_look_us
        return self.tick(simulation) if is_due else None

    def tick(self, simulation: Simulation) -> Violation | None:
        self.state.next_look_us = simulation.now_us + LOOK_US
        generators, violation = list(nodes(simulation, LoadGenerator)), None
        for active in list(self.state.active) if generators else ():
            stats, is_over = active.stats, active.is_over(simulation)
            is_decided = is_over or stats.is_budget_spent(generators[0].config.brief)
            if missed := stats.missed() if is_decided else []:
                text = " ".join([f"{self.failure}: “{_title(active)}” fails.", *missed])
                violation = Violation(text, [one.config.id for one in generators], [])
            if active.is_rehearsed:
                missed = Harm.measure(simulation).subtract(active.harm).list_anomalies() + missed
                outcome, text = _result(simulation, active) if is_over else _interim(active, missed)
                generators[0].disk.rehearsal = {
                    "rehearsal": outcome,
                    "rehearsal_text": text,
                    "rehearsal_over": is_over,
                    **_count_customers(stats),
                }
                if is_over:
                    simulation.note(generators[0].config.id, "rehearsed", {"result": text})
            if is_over:
                self.state.active.remove(active)
        if generators:
            _show_harm(simulation, generators[0])
        return violation


def _title(active: ActiveScenario) -> str:
    return active.stats.scenario.title or active.stats.scenario.name


def _count_customers(stats: ScenarioStats) -> dict[str, int]:
    """Each request counts once. It is slow if it took longer than the scenario's p99 may be."""
    failed = sum(stats.unserved.values())
    answered = sum(stats.asked.values()) - failed
    slow = sum(n for took_ms, n in stats.answers.items() if took_ms > stats.objectives.p99_ms)
    slow = min(slow, answered)  # an incomplete answer has a latency too, and counts as failed
    return {"rehearsal_served": answered - slow, "rehearsal_slow": slow, "rehearsal_failed": failed}


def _show_harm(simulation: Simulation, generator: LoadGenerator) -> None:
    """A run that harms nobody has no such fields."""
    harm = describe_harm(simulation, generator.config.brief)
    if harm["harm"] or generator.disk.harm:
        generator.disk.harm = harm


def _interim(active: ActiveScenario, missed: list[str]) -> tuple[str, str]:
    until = f"“{_title(active)}” lasts until {active.until_us / 10**6:.0f} s"
    if missed:
        return "missed", " ".join([f"{until}, and can no longer be met.", *missed])
    return "under way", f"{until}. The result follows when its requests and jobs are done."


def _result(simulation: Simulation, active: ActiveScenario) -> tuple[str, str]:
    stats, wanted = active.stats, active.stats.objectives
    harm = Harm.measure(simulation).subtract(active.harm)
    missed = [*harm.list_anomalies(), *stats.missed(harm.lost, harm.late)]
    missed += list_unstruck(stats.scenario, [one.config for one in nodes(simulation, StudioServer)])
    if missed := missed if stats.asked else ["Nobody sent a request."]:
        return "missed", " ".join([f"“{_title(active)}” failed.", *missed])
    return "met", (
        f"“{_title(active)}” had a p99 of {stats.p99_ms():,} ms (limit {wanted.p99_ms:,}), and "
        f"{stats.availability()[0]:g} % were served (at least {wanted.availability_percent:g})."
    )

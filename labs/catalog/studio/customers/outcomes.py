"""Measures what customers see in a run, once the shop has had time to recover from the fault."""

from collections import Counter
from collections.abc import Mapping
from typing import Any, NamedTuple

from labs.catalog.studio.customers.shops import FAULT_US, KINDS, ORDER, PAGE, SLOW_MS, TIMEOUT_MS
from labs.catalog.studio.harm import Harm
from labs.engine.actions import ScriptEntry
from labs.engine.commands import Command, apply
from labs.engine.definition import Lab
from labs.engine.measures import Unclear
from labs.engine.simulation import Simulation

SETTLING_S, COUNTED_S = 4, 5
FROM_US = FAULT_US + SETTLING_S * 10**6
UNTIL_US = FROM_US + COUNTED_S * 10**6
FEW, MANY = 0.05, 0.2  # a share of requests between these two gives no clear outcome
FINE, SLOW, FAIL = "are fine", "are slow", "fail"
LOST, TWICE = "are sometimes confirmed but lost", "are sometimes charged twice"
FATES = (FINE, SLOW, FAIL, LOST, TWICE)


class Outcome(NamedTuple):
    pages: str
    orders: str

    @property
    def text(self) -> str:
        return f"Pages {self.pages}, and orders {self.orders}"


def combine_fates(fates: Mapping[str, str], harm: str) -> Outcome:
    """Lost or duplicate orders are the `harm`. Raises Unclear if orders also fail or are slow,
    because two answers would then be correct.
    """
    if harm and fates[ORDER] != FINE:
        raise Unclear("The orders suffer in two ways.")
    return Outcome(fates[PAGE], harm or fates[ORDER])


class TallyingSimulation(Simulation):
    """Counts how every request ends, because a run's events cover only a sample of requests."""

    __slots__ = ("tallies",)
    tallies: dict[str, Counter[str]]

    def complete(self, operation: int, outcome: Any, value: Any) -> None:
        invoked = self.operations[operation]
        if FROM_US <= invoked.t_us < UNTIL_US:
            is_slow = self.now_us - invoked.t_us > 1000 * SLOW_MS
            self.tallies[invoked.f][FAIL if outcome != "ok" else SLOW if is_slow else FINE] += 1
        super().complete(operation, outcome, value)


def simulate(
    lab: Lab, parameters: Mapping[str, Any], fault: ScriptEntry, seed: int
) -> TallyingSimulation:
    """Injects the fault, and runs until all requests of the measured period have ended."""
    simulation = TallyingSimulation(lab, parameters, seed, record=False)
    simulation.tallies = {kind: Counter() for kind in KINDS}
    simulation.start()
    simulation.run_until(FAULT_US)
    simulation.now_us = FAULT_US
    apply(simulation, Command(1, *fault))
    for until_us in range(UNTIL_US, UNTIL_US + 2000 * TIMEOUT_MS, 250_000):
        simulation.run_until(until_us)
        if all(invoked.t_us >= UNTIL_US for invoked in simulation.operations.values()):
            break
    return simulation


def observe(
    lab: Lab, parameters: Mapping[str, Any], fault: ScriptEntry, seed: int
) -> tuple[Outcome, str]:
    """Runs the shop, and returns the outcome with a sentence that counts the failed and slow
    requests. Raises Unclear.
    """
    simulation = simulate(lab, parameters, fault, seed)
    tallies, harm = simulation.tallies, Harm.measure(simulation)
    fates = {kind: find_fate(tally) for kind, tally in tallies.items()}
    outcome = combine_fates(fates, LOST if harm.lost else TWICE if harm.charged_twice else "")
    counts = (
        f"{tally[FAIL]} of {tally.total()} {kind}s failed and {tally[SLOW]} took over {SLOW_MS} ms"
        for kind, tally in tallies.items()
    )
    return outcome, f"In {COUNTED_S} s of your run, {'; '.join(counts)}."


def find_fate(tally: Counter[str]) -> str:
    for fate in (FAIL, SLOW):
        if tally[fate] >= MANY * tally.total():
            return fate
        if tally[fate] > FEW * tally.total():
            raise Unclear(f"{tally[fate]} of {tally.total()} requests {fate}.")
    return FINE

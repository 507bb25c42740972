"""A service level objective with its error budget.

The indicator is the share of requests that were answered, and in time. The objective says how large
it should be. What it leaves over is the error budget: so many requests may fail or be slow.
Source: Beyer and others, "The Site Reliability Workbook", 2018, chapter 2.
"""

from typing import Any

from labs.engine.checkers import Violation
from labs.engine.events import OperationEvent
from labs.engine.simulation import Simulation
from labs.parts.objectives.invariants import ErrorBudget

GOOD, LEFT = "good_percent", "budget_left_percent"


class SlowBudget(ErrorBudget):
    """As its base, and an answer after `parameters["slo_ms"]` counts as a failure. It measures the
    indicator and what is left of the budget of the last ten seconds.
    """

    text = "in any ten seconds, no more requests fail or are too slow than the SLO allows"

    def ended(
        self, invoked: OperationEvent, outcome: str, value: Any, simulation: Simulation
    ) -> Violation | None:
        took_ms = (simulation.now_us - invoked.t_us) // 1000
        if outcome == "ok" and took_ms > simulation.parameters["slo_ms"]:
            outcome, value = "slow", f"an answer took {took_ms} ms"
        simulation.metrics.share(GOOD, outcome == "ok", 1)
        violation = super().ended(invoked, outcome, value, simulation)
        state = self.state
        allowed = sum(state.ended) * simulation.parameters["budget_percent"]
        left = max(0, allowed - 100 * sum(state.failed))
        simulation.metrics.shares[LEFT] = (left, max(1, allowed))  # the newest, no sum
        return violation

"""How many replicas there should be: the rule of Kubernetes' horizontal autoscaler.

- The number is ceil(replicas x value / target). Within a tolerance around the target it stays.
- With several signals the largest number counts.
- For a scale-up, all replicas without metrics count as idle. For a scale-down, those that are ready
  count as being at the target, and those that are not, such as starting ones, are ignored. If that
  reverses the direction or lands within the tolerance, the number stays.
- One step at most doubles the number or adds four replicas, whichever is more. Kubernetes allows
  this every 15 seconds, which is also how often it evaluates the rule.
- Stabilisation: the number falls only to the largest that was asked for within the window. So a
  short pause in the load stops nothing.
- Cooldown: after a change the number stays for a while. Other autoscalers have this rule in place
  of a window.

Source: Kubernetes, "Horizontal Pod Autoscaling", algorithm details and default behavior, 2025.
"""

from collections.abc import Iterable

import msgspec

BUSY, REQUESTS, WAITING = "busy_percent", "requests_per_s", "waiting"
SIGNALS = (BUSY, REQUESTS, WAITING)
STEP_TIMES, STEP_REPLICAS = 2, 4  # the two limits of a scale-up step; the larger one counts


class Scaler(msgspec.Struct, frozen=True, kw_only=True):
    """A document that a student applies. The three targets are for one replica; 0: that signal does
    not count. Without any target the number stays as the service's document says.
    """

    busy_percent: int = 60
    requests_per_s: int = 0
    waiting: int = 0
    least: int = 2
    most: int = 10
    window_s: int = 10
    cooldown_s: int = 0
    tolerance_percent: int = 10


class Asked(msgspec.Struct, frozen=True, array_like=True):
    """A number that the rule asked for."""

    at_us: int
    replicas: int


def compute_desired(
    replicas: int,
    ready: int,
    total: int,
    target: int,
    tolerance_percent: int = 10,
    unmeasured: int = 0,
) -> int:
    """Return how many replicas would bring the mean value to the target. `total` is the sum over
    the `ready` replicas, which have metrics, while `replicas` counts the others too. Of those,
    `unmeasured` are ready but have no metrics yet.
    """
    if not ready or _is_near(total, ready * target, tolerance_percent):
        return replicas
    rises = total > ready * target
    missing = max(0, replicas - ready) if rises else unmeasured
    if not rises:
        total += missing * target
    if _is_near(total, (ready + missing) * target, tolerance_percent):
        return replicas
    number = max(1, -(-total // target))
    return max(number, replicas) if rises else min(number, replicas)


def _is_near(value: int, wanted: int, tolerance_percent: int) -> bool:
    return abs(value - wanted) * 100 <= tolerance_percent * wanted


def recommend(
    scaler: Scaler, replicas: int, ready: int, totals: Iterable[int], unmeasured: int = 0
) -> int:
    """Return the largest number that any signal asks for, within the limits. `totals` are in the
    order of `SIGNALS`.
    """
    targets = (scaler.busy_percent, scaler.requests_per_s, scaler.waiting)
    asked = [
        compute_desired(replicas, ready, total, target, scaler.tolerance_percent, unmeasured)
        for target, total in zip(targets, totals, strict=True)
        if target
    ]
    if not asked:
        return replicas
    step = min(max(asked), max(replicas * STEP_TIMES, replicas + STEP_REPLICAS))
    return max(scaler.least, min(step, scaler.most))


def stabilise(replicas: int, asked: Iterable[Asked]) -> int:
    """Return the new number of replicas, given the window's recommendations, oldest first."""
    numbers = [one.replicas for one in asked]
    if numbers[-1] >= replicas:
        return numbers[-1]
    return min(replicas, max(numbers))

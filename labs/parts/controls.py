"""Controls and numbers that the figures of several labs share."""

from collections.abc import Iterable
from typing import Any

from labs.engine.figures import Control, Number, Option, slider

ACTIONS = {"stopped": ("restart", "crash"), "paused": ("resume", "pause")}


def make_running_control(name: str, label: str, node: str, otherwise: str = "stopped") -> Control:
    """Make a control with the values "running" and `otherwise`, which is "stopped" or "paused"."""
    options = tuple(
        Option(label=value.capitalize(), value=value, action=action, args={"node": node})
        for value, action in zip(("running", otherwise), ACTIONS[otherwise], strict=True)
    )
    return Control(name=name, kind="choice", label=label, options=options, start="running")


def make_load_slider(normal_per_s: int, rates_per_s: Iterable[int]) -> Control:
    """Make a slider that sends the action `traffic`, and starts at the normal rate."""
    stops = {100 * rate // normal_per_s: f"{rate} requests/s" for rate in rates_per_s}
    return slider("load", "Load", stops, 100, action="traffic", arg="percent")


def make_error_rate(label: str, **fields: Any) -> Number:
    """Make the number `errors`, which is the share of operations that failed."""
    return Number(
        name="errors", label=label, source="operations", of="failed_percent", unit="%", **fields
    )


def make_latency(name: str, label: str, percentile: int, **fields: Any) -> Number:
    """Make a number that shows a percentile of the operations' latency."""
    of = f"p{percentile}_ms"
    return Number(name=name, label=label, source="operations", of=of, unit="ms", **fields)

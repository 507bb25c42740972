"""The two documents that a student applies, as in Kubernetes: one says what runs, the other how the
number of replicas follows the load. They go to the graph's first `Controller`.
"""

from collections.abc import Callable
from typing import Any

import msgspec

from labs.engine.arguments import int_arg
from labs.engine.definition import Action, Arg
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import change_disk, find_nodes
from labs.parts.autoscaling.autoscaler import Scaler
from labs.parts.autoscaling.controller import Controller
from labs.parts.autoscaling.desired_state import Wanted

DOWN = "Nothing applied: the controller is stopped"
SAME = "Applied, but nothing changed"
WORDS = {
    "replicas": "replicas",
    "version": "version",
    "surge": "max surge",
    "unavailable": "max unavailable",
    "probes": "readiness probes",
    "busy_percent": "target utilisation",
    "requests_per_s": "requests per second",
    "waiting": "waiting requests",
    "least": "minimum replicas",
    "most": "maximum replicas",
    "window_s": "stabilisation window",
    "cooldown_s": "cooldown",
}


def get_controller(simulation: Simulation) -> Controller:
    return next(iter(find_nodes(simulation, Controller).values()))


def format_value(value: Any) -> str:
    return {True: "on", False: "off"}[value] if isinstance(value, bool) else str(value)


def describe_changes(before: msgspec.Struct, after: msgspec.Struct) -> str:
    """Describe the fields that differ, as a tool does before it applies a manifest."""
    return ", ".join(
        f"{WORDS[name]} {format_value(old)} → {format_value(new)}"
        for name, old in msgspec.structs.asdict(before).items()
        if old != (new := getattr(after, name))
    )


def apply_service(simulation: Simulation, args: dict[str, Any]) -> str:
    node = get_controller(simulation)
    wanted = Wanted(**args | {"probes": args["probes"] == "on"})
    if not wanted.surge and not wanted.unavailable:
        return (
            "Refused: max surge and max unavailable cannot both be 0, or an update could never "
            "begin"
        )
    now = msgspec.structs.replace(node.wanted(), replicas=node.replicas())
    return _apply(simulation, now, wanted, wanted=wanted, replicas=wanted.replicas)


def apply_scaler(simulation: Simulation, args: dict[str, Any]) -> str:
    scaler = Scaler(**args)
    if scaler.least > scaler.most:
        return "Refused: the minimum number of replicas is larger than the maximum"
    return _apply(simulation, get_controller(simulation).scaler(), scaler, scaler=scaler)


def set_version(simulation: Simulation, args: dict[str, Any]) -> str:
    return change_service(simulation, version=args["version"])


def change_service(simulation: Simulation, **fields: Any) -> str:
    now = get_controller(simulation).wanted()
    wanted = msgspec.structs.replace(now, **fields)
    return _apply(simulation, now, wanted, wanted=wanted)


def _apply(
    simulation: Simulation, before: msgspec.Struct, after: msgspec.Struct, **values: Any
) -> str:
    id = next(iter(find_nodes(simulation, Controller)))
    if simulation.processes[id].status != UP:
        return DOWN
    difference = describe_changes(before, after)

    def tell(ctx: Context) -> None:
        if difference:
            ctx.note("applied", changes=difference)

    change_disk(simulation, id, tell, **values)
    return f"Applied: {difference}" if difference else SAME


def make_number_arg(
    name: str, label: str, default: int, low: int, high: int, unit: str = ""
) -> Arg:
    """Make an argument whose form starts at the current value."""
    return Arg(
        name=name, type="int", label=label, default=default, min=low, max=high, unit=unit, now=name
    )


APPLY_SERVICE = Action(
    name="apply_service",
    title="Apply the service's manifest",
    apply=apply_service,
    args=(
        make_number_arg("replicas", "Replicas", 4, 1, 18),
        make_number_arg("version", "Version", 1, 1, 9),
        make_number_arg("surge", "Max surge (extra replicas)", 1, 0, 9),
        make_number_arg("unavailable", "Max unavailable", 0, 0, 9),
        Arg(
            name="probes",
            type="choice",
            label="Readiness probes",
            default="on",
            choices=("on", "off"),
            now="probes",
        ),
    ),
    fault=False,
    help="Declares the desired state. The controller starts and stops replicas until it is "
    "reached.",
)
APPLY_SCALER = Action(
    name="apply_scaler",
    title="Apply the autoscaler's manifest",
    apply=apply_scaler,
    args=(
        make_number_arg("busy_percent", "Utilisation (0: ignore)", 60, 0, 100, "%"),
        make_number_arg("requests_per_s", "Requests per second for each (0: ignore)", 0, 0, 500),
        make_number_arg("waiting", "Waiting requests for each (0: ignore)", 0, 0, 100),
        make_number_arg("least", "Minimum replicas", 2, 1, 18),
        make_number_arg("most", "Maximum replicas", 9, 1, 18),
        make_number_arg("window_s", "Stabilisation window in seconds", 10, 0, 120),
        make_number_arg("cooldown_s", "Cooldown in seconds", 0, 0, 60),
    ),
    fault=False,
    help="Says how the number of replicas follows the load. The metric that needs the most "
    "replicas wins.",
)
SET_VERSION = Action(
    name="set_version",
    title="Deploy a version",
    apply=set_version,
    args=(int_arg("version", "Version", 3, 1, 9),),
    fault=False,
    help="Changes this one field of the service's manifest.",
)
DOCUMENTS = (APPLY_SERVICE, APPLY_SCALER, SET_VERSION)


def select_first_ready(simulation: Simulation) -> list[str]:
    """Select one replica that is serving requests."""
    places = get_controller(simulation).memory.places
    return [id for id, place in places.items() if place.ready and place.runs][:1]


SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {"ready-replica": select_first_ready}

"""What a student can do here besides faults and load tests: give a box more workers, and say
beforehand what that will bring.
"""

from typing import Any

from labs.catalog.capacity.service import SERVICE
from labs.engine.arguments import int_arg
from labs.engine.definition import Action
from labs.engine.simulation import Simulation
from labs.parts.servers.actions import RESIZE, WORKERS_MAX


def predict(simulation: Simulation, args: dict[str, Any]) -> str:
    workers, per_s = args["workers"], args["per_s"]
    simulation.note(SERVICE, "predicted", {"workers": workers, "per_s": per_s})
    return f"You expect {per_s} requests per second from {workers} workers of the service"


PREDICT = Action(
    name="predict",
    title="Predict the throughput",
    apply=predict,
    args=(
        int_arg("workers", "With workers", 32, 1, WORKERS_MAX),
        int_arg("per_s", "The service serves", 100, 1, 10_000, "/s"),
    ),
    fault=False,
    help="Predict first, then resize the service and compare.",
)
ACTIONS = (RESIZE, PREDICT)

"""A hundred customers check out, and the few with big baskets have a queue of their own.

The reader divides the workers between the two queues. The division with the lowest mean latency is
not the one with the lowest p99.
"""

from collections.abc import Mapping
from typing import Any, ClassVar

from labs.catalog.capacity.service import SERVICE, WatchedElastic
from labs.engine.arguments import int_arg
from labs.engine.definition import Setup
from labs.engine.simulation import Simulation
from labs.parts.access import act
from labs.parts.calls.policy import Policy
from labs.parts.clients import rounds
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import PEOPLE, Arrow, Component, Graph

TOPIC = "tail"
CUSTOMERS, GAP_MS, WORKERS = 100, 50, 8
BIG_BASKETS = (30, 33, 37, 41, 44, 48)
WORK_MS = {SERVICE: 290, "bulk": 700}  # for a small basket and for a big one
TIMEOUT_MS = 6_000


class Shoppers(rounds.RoundUsers):
    visits = tuple(rounds.Visit(GAP_MS * n, int(n in BIG_BASKETS)) for n in range(CUSTOMERS))
    defaults: ClassVar = {"small": WORKERS - 1, "percentile": 50, "uncovered": 50}
    limits: ClassVar = {"p99": 1_000}

    def list_waits_ms(self) -> list[int]:
        """A customer who was not served counts as having waited until the timeout."""
        return [TIMEOUT_MS if ms == rounds.LOST else ms for ms in self.memory.latencies_ms]

    def count_scores(self) -> dict[str, int]:
        waits_ms = sorted(ms for ms in self.list_waits_ms() if ms != rounds.PENDING) or [0]
        return {
            "mean": sum(waits_ms) // len(waits_ms),
            "median": waits_ms[(50 * len(waits_ms) - 1) // 100],
            "p99": waits_ms[(99 * len(waits_ms) - 1) // 100],
        }

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {"latencies_ms": self.list_waits_ms()}


def share_workers(small: int) -> dict[str, int]:
    return dict(zip(WORK_MS, (small, WORKERS - small), strict=True))


def setup(parameters: Mapping[str, Any]) -> Setup:
    parts = tuple(
        Component(
            name=id, role="service", node=WatchedElastic, workers=n, service_us=1000 * WORK_MS[id]
        )
        for id, n in share_workers(Shoppers.defaults["small"]).items()
    )
    arrows = (Arrow(to=id, policy=Policy(timeout_us=1000 * TIMEOUT_MS)) for id in WORK_MS)
    graph = Graph(parts=parts, people={PEOPLE: (UsersConfig(), *arrows)}, users=Shoppers)
    return rounds.build_round_setup(graph)


def open_shop(simulation: Simulation) -> str:
    rounds.begin_round(simulation)
    return "The shop opened"


def divide_workers(simulation: Simulation, small: int) -> str:
    rounds.begin_round(simulation, small=small)
    for id, workers in share_workers(small).items():
        act(simulation, id, "resize", workers)
    return f"The shop opened with {small} of its {WORKERS} workers for small baskets"


def read_percentile(simulation: Simulation, percentile: int) -> str:
    uncovered = max(percentile, rounds.choose(simulation)["uncovered"])
    rounds.choose(simulation, percentile=percentile, uncovered=uncovered)
    return f"The marker moved to the p{percentile}"


MOVES = (
    rounds.make_start(TOPIC, "Open the shop", open_shop),
    rounds.make_move(
        TOPIC,
        "Divide the workers",
        divide_workers,
        int_arg("small", "For small baskets", 6, 1, WORKERS - 1),
    ),
    rounds.make_move(
        TOPIC, "Read a percentile", read_percentile, int_arg("percentile", "Percentile", 99, 1, 100)
    ),
)
CONSTANTS = {"customers": CUSTOMERS, "workers": WORKERS, "big_baskets": BIG_BASKETS}

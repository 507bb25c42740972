"""`python -m labs.parts.bench`: how fast a service of six servers is simulated, with everything on.

1,000 requests a second pass a balancer, a gateway, an authentication, a shop, a cache and a
database. The figure is simulated seconds for each second of one processor core.
"""

import json
import sys
from collections.abc import Mapping
from time import process_time
from typing import Any

from labs.engine.chunks import Run
from labs.engine.definition import Lab, Setup
from labs.engine.garbage import collect_seldom
from labs.engine.network import LinkSpec
from labs.engine.simulation import Simulation
from labs.parts import panels
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build_setup
from labs.parts.messages import MESSAGES
from labs.parts.objectives.invariants import Accounted

REQUESTS_PER_S = 1_000
CHUNKS = 15
GRAPH = Graph(
    parts=(
        Component(
            name="balancer",
            role="balancer",
            workers=8,
            service_us=100,
            holds=False,
            asks=(Arrow(to="gateway"),),
        ),
        Component(
            name="gateway",
            role="gateway",
            workers=8,
            service_us=500,
            holds=False,
            asks=(Arrow(to="auth"), Arrow(to="shop", stage=1)),
        ),
        Component(name="auth", role="service", workers=8, service_us=1_000),
        Component(
            name="shop",
            role="service",
            workers=32,
            service_us=2_000,
            asks=(Arrow(to="cache"), Arrow(to="database", stage=1)),
        ),
        Component(name="cache", role="cache", workers=4, service_us=300),
        Component(name="database", role="database", workers=16, service_us=4_000),
    ),
    people={"people": (UsersConfig(calls=(), rate_per_s=REQUESTS_PER_S), Arrow(to="balancer"))},
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    return build_setup(
        GRAPH,
        local=LinkSpec(latency_us=250),
        metrics_us=panels.METRICS_US,
        sample_every=REQUESTS_PER_S // 5,
    )


def lab() -> Lab:
    return Lab(
        slug="bench",
        title="Six components",
        actions=(),
        invariants=(Accounted,),
        messages=MESSAGES,
        notes=panels.NOTES,
        topology=panels.make_topology(("balancer", "gateway"), ("service",), ("cache", "database")),
        panels=(),
        setup=setup,
    )


def main() -> int:
    run, costs = Run(Simulation(lab(), {}, 1)), []
    collect_seldom()  # as a worker does
    for _ in range(CHUNKS):
        began_us, began = run.frontier_us, process_time()
        run.next_chunk([]).frame(0)
        costs.append((process_time() - began) * 1e6 / (run.frontier_us - began_us))
    costs.sort()
    print(
        json.dumps(
            {
                "requests_per_s": REQUESTS_PER_S,
                "boxes": len(GRAPH.parts),
                "simulated_per_cpu_second": round(1 / costs[len(costs) // 2], 1),
            },
            indent=2,
        )
    )
    return 0


if __name__ == "__main__":
    sys.exit(main())

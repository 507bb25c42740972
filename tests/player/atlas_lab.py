"""People of three regions ask a shop in Frankfurt, each through a gateway next to them."""

from collections.abc import Mapping
from typing import Any

from labs.engine import regions
from labs.engine.definition import Lab, Parameter, Scenario, Setup
from labs.engine.faults import LINK_FAULTS, PROCESS_FAULTS
from labs.engine.network import LinkSpec
from labs.parts import panels
from labs.parts.calls.rpc_client import Policy
from labs.parts.clients.users import UsersConfig
from labs.parts.graph import Arrow, Component, Graph, build
from labs.parts.messages import MESSAGES

EDGES = ("tokyo", "dallas", "frankfurt")
PLACES = {f"{kind}-{region}": region for region in EDGES for kind in ("people", "edge")} | {
    "shop": "frankfurt",
    "database": "frankfurt",
}


def setup(parameters: Mapping[str, Any]) -> Setup:
    policy = Policy(timeout_us=1_000_000)
    rate_per_s = parameters["rate_per_s"] // len(EDGES)
    graph = Graph(
        parts=(
            *(
                Component(
                    name=f"edge-{region}",
                    role="gateway",
                    workers=200,
                    service_us=500,
                    asks=(Arrow(to="shop", policy=policy),),
                )
                for region in EDGES
            ),
            Component(
                name="shop",
                role="service",
                workers=100,
                asks=(Arrow(to="database", policy=policy),),
            ),
            Component(name="database", role="database", workers=4, service_us=12_000, queue_max=50),
        ),
        people={
            f"people-{region}": (
                UsersConfig(calls=(), rate_per_s=rate_per_s),
                Arrow(to=f"edge-{region}", policy=policy),
            )
            for region in EDGES
        },
    )

    def link(src: str, dst: str) -> LinkSpec:
        if PLACES[src] == PLACES[dst]:
            return LinkSpec(latency_us=regions.LOCAL_ROUND_TRIP_US // 2)
        return regions.link(PLACES[src], PLACES[dst])

    return Setup(
        nodes=build(graph), link=link, metrics_us=panels.METRICS_US, sample_every=rate_per_s // 2
    )


LAB = Lab(
    slug="atlas",
    title="Atlas",
    version=1,
    summary="A shop in Frankfurt that all the world asks.",
    lessons=("8.1",),
    parameters=(
        Parameter(
            name="rate_per_s", type="int", label="Requests", default=90, unit="/s", min=9, max=999
        ),
    ),
    scenarios=(
        Scenario(name="steady", title="All the world asks", why="An ordinary day.", seed=1),
        Scenario(
            name="rush",
            title="Too many ask",
            why="The database cannot answer all.",
            seed=1,
            parameters={"rate_per_s": 600},
        ),
    ),
    actions=(*PROCESS_FAULTS, *LINK_FAULTS),
    steps=(),
    invariants=(),
    messages=MESSAGES,
    notes=panels.NOTES,
    labels=panels.LABELS,
    topology=panels.make_topology(("gateway",), ("service",), ("database",), places=PLACES),
    panels=(panels.make_latency_chart("page", "Latency"), panels.WATERFALL, panels.STATE),
    setup=setup,
)

"""What the lab runs unless it is given a brief and a design."""

from labs.catalog.studio.brief import Brief, Crowd, Incident, RequestKind, Scenario
from labs.catalog.studio.design import Component, Design, Wire

FREE_PLAY = Brief(
    slug="free-play",
    title="Free play",
    story="People on two continents read pages and place orders. Draw what you like, turn up the "
    "load, and break it. There are no hidden scenarios.",
    users=(
        Crowd(region="washington", peak_per_s=30, utc_offset=-5),
        Crowd(region="frankfurt", peak_per_s=20, utc_offset=1),
    ),
    requests=(
        RequestKind(
            name="page", share=4, work_ms=30, data_ms=15, keys=200, stale_s=30, public=True
        ),
        RequestKind(
            name="order", writes=True, work_ms=40, data_ms=30, later_s=20, stored_bytes=500
        ),
    ),
    budget_dollars=1_000,
    days=(
        Scenario(
            name="rush", title="A rush", hidden=False, incidents=(Incident(what="spike", times=4),)
        ),
    ),
)
FIRST_DESIGN = Design(
    boxes=(
        Component(id="people", part="people", name="Clients"),
        Component(id="balancer", part="balancer", name="Balancer", x=240),
        Component(id="shop", part="service", name="Shop", x=480, zones=("a", "b")).having(
            machines=2
        ),
        Component(id="database", part="database", name="Database", x=720),
    ),
    wires=(
        Wire(id="w1", source="people", target="balancer"),
        Wire(id="w2", source="balancer", target="shop"),
        Wire(id="w3", source="shop", target="database"),
    ),
)

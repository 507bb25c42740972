"""Three small, broken shops that teach the board. static/studio/moves.js has their instructions."""

from labs.catalog.studio.brief import HOURS, Brief, Crowd, Provider, RequestKind
from labs.catalog.studio.design import Component, Design, Wire, plain
from labs.engine.definition import Scenario

CLIENTS = Component(id="people", part="people", name="Clients")
SHOP = Component(id="shop", part="service", name="Shop", y=140)
DATABASE = Component(id="database", part="database", name="Database", y=280)
REVIEWS = Component(id="reviews", part="provider", name="Reviews", y=300).having(provider="reviews")
ENTRY = Wire(id="entry", source="people", target="shop")
TO_REVIEWS = Wire(id="call", source="shop", target="reviews")
SLOW_REVIEWS = Provider(name="reviews", work_ms=5_000, at_once=500, optional=True)


def define_move(name: str, title: str, design: Design, page: RequestKind, why: str) -> Scenario:
    brief = Brief(
        slug=name,
        title=title,
        users=(Crowd(region="washington", peak_per_s=20, hours=(100,) * HOURS),),
        requests=(page,),
        providers=(SLOW_REVIEWS,) if page.providers else (),
        budget_dollars=1_000,
    )
    parameters = {"design": plain(design), "brief": plain(brief)}
    return Scenario(name=name, title=title, parameters=parameters, why=why)


MOVES = (
    define_move(
        "draw-a-wire",
        "Draw a wire",
        Design(boxes=(CLIENTS, SHOP, DATABASE), wires=(ENTRY,)),
        RequestKind(name="page", work_ms=20, data_ms=20),
        "Every request fails, because no wire leads from the shop to its database.",
    ),
    define_move(
        "add-a-component",
        "Add a component",
        Design(boxes=(CLIENTS, SHOP.having(queue_max=5)), wires=(ENTRY,)),
        RequestKind(name="page", work_ms=180),
        "The requests need 3.6 cores, and the shop's only machine has two.",
    ),
    define_move(
        "configure-a-wire",
        "Configure a wire",
        Design(boxes=(CLIENTS, SHOP, REVIEWS), wires=(ENTRY, TO_REVIEWS)),
        RequestKind(name="page", work_ms=20, providers=("reviews",)),
        "Pages fail, because the shop waits for slow reviews and has no fallback.",
    ),
)

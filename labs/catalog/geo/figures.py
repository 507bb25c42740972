"""Pages, a quorum and a global service, each on a map."""

from dataclasses import replace
from typing import Any

from labs.catalog.geo import settings
from labs.catalog.geo.actions import placed
from labs.catalog.geo.invariants import EU
from labs.catalog.geo.placement import BORDER_LIMIT_MS, LAYOUTS, LIMIT_MS, MACHINES, NOWHERE
from labs.engine.figures import Control, Figure, Number, Option, buttons, option, readout
from labs.engine.regions import PLACES, one_way_us
from labs.engine.subjects import Subject

LOSE_REGION = option("Lose Frankfurt", "lose_region", region="frankfurt")
REPAIR = option("Repair", "repair")
REGION_OUTAGE = buttons("outage", "", LOSE_REGION, REPAIR)
FRANKFURT = Control(
    name="outage",
    kind="choice",
    label="Frankfurt",
    options=(
        replace(REPAIR, label="Running", value="running"),
        replace(LOSE_REGION, label="Lost", value="lost"),
    ),
    start="running",
)


def on_map(*regions: str, home: str = "frankfurt") -> dict[str, Any]:
    """The regions from west to east, each with its round trip from `home`."""
    places = [
        {"region": region, "title": title, "east": east, "north": north}
        | {"round_trip_ms": 2 * one_way_us(home, region) // 1000}
        for region in regions
        for title, east, north in (PLACES[region],)
    ]
    return {"places": sorted(places, key=lambda place: PLACES[str(place["region"])][1])}


def latency(name: str, label: str, span_s: float) -> Number:
    return readout(name, label, "ms", source="operations", of=f"{name}_ms", span_s=span_s)


def failed(span_s: float) -> Number:
    return readout(
        "errors", "Failed requests", "%", source="operations", of="failed_percent", span_s=span_s
    )


QUERIES = settings.QUERIES.control(label="Queries", options={n: f"{n} a page" for n in range(6)})
SLOWEST = readout("slowest", "Slowest page", "ms", of="slowest_ms", most=LIMIT_MS)
OUTSIDE = readout("outside", "Copies outside the EU", most=0)
FAST_MS = 20
VOTERS_ALT = "A map of four regions, each with its Raft voters, and the count of those that run."
PRESETS = {
    "5": "All in Frankfurt",
    "3+2": "2 in the US",
    "2+3": "3 in the US",
    "2+2+1": "Across Europe",
}

FIGURES = (
    Figure(
        name="locality",
        title="Where should the code run?",
        task=f"The user is in Frankfurt, the database in Washington. Load a page in {FAST_MS} ms.",
        alt="A map on which a page's requests and queries travel between Frankfurt and Washington.",
        scenario="page",
        controls=(
            settings.CODE.control("code", "Code at the", {"origin": "Origin", "edge": "Edge"}),
            settings.REPLICA.control(label="Read replica"),
            QUERIES,
        ),
        numbers=(readout("page", "Last page", "ms", of="page_ms", most=FAST_MS),),
        show=on_map("frankfurt", "washington") | {"limit_ms": FAST_MS},
        status="none",
    ),
    Figure(
        name="edge",
        title="Placing edge functions and read replicas",
        task=f"Place code and data so that a page loads within {LIMIT_MS} ms in all four cities.",
        picture="edge-map",
        alt="A map of four regions with their code and data, and the time of a page in each city.",
        scenario="cities",
        controls=(QUERIES,),
        numbers=(SLOWEST,),
        show=on_map(*LAYOUTS["cities"].users, home="washington")
        | {"budget": LAYOUTS["cities"].budget, "limit_ms": LIMIT_MS},
        status="none",
    ),
    Figure(
        name="continents",
        title="Users on four continents",
        task="Is Frankfurt near enough for users in Johannesburg? "
        f"Make pages load within {LIMIT_MS} ms everywhere.",
        picture="edge-map",
        alt="A map of regions in America, Europe, Africa and Asia, and the time of a page in each.",
        scenario="continents",
        controls=(QUERIES,),
        numbers=(SLOWEST,),
        show=on_map(*LAYOUTS["continents"].users, home="washington")
        | {"budget": LAYOUTS["continents"].budget, "limit_ms": LIMIT_MS, "map_height": 150},
    ),
    Figure(
        name="quorum",
        title="What a write costs",
        task="Five servers, the voters, keep a database. Three must confirm each write. "
        "Which placement is fast and survives losing Frankfurt?",
        picture="quorum-map",
        alt=VOTERS_ALT,
        scenario="voters",
        controls=(
            Control(
                name="placement",
                kind="choice",
                label="Voters",
                options=tuple(
                    Option(
                        label=label,
                        value=name.replace("+", "-"),
                        action="place",
                        args=placed(name),
                        parameters={"placement": name},
                    )
                    for name, label in PRESETS.items()
                ),
                start="5",
            ),
            REGION_OUTAGE,
        ),
        numbers=(latency("p50", "A write takes", 1), failed(1.5)),
        show=on_map(*MACHINES),
        status="none",
    ),
    Figure(
        name="voters",
        title="Placing five voters",
        task="Five servers, the voters, keep a database. Three must confirm each write. "
        "Move them so that writes survive losing Frankfurt.",
        picture="quorum-map",
        alt=VOTERS_ALT,
        scenario="voters",
        controls=(FRANKFURT,),
        numbers=(
            latency("p50", "A write takes", 1),
            failed(1.5),
            readout("largest", "Most voters in one region"),
        ),
        show=on_map(*MACHINES) | {"movable": True},
        status="none",
    ),
    Figure(
        name="residency",
        title="Data residency",
        task="Pages in London are too slow, but customer data must stay in the EU. "
        "Where can a read replica go?",
        alt="Users in London, the EU's border, the database in Madrid and places for a replica.",
        scenario="border",
        controls=(
            settings.REPLICA_IN.control(
                label="Read replica",
                options={NOWHERE: "None", "london": "In London", "frankfurt": "In Frankfurt"},
            ),
        ),
        numbers=(
            readout("wait", "Last page", "ms", most=BORDER_LIMIT_MS),
            OUTSIDE,
        ),
        show=on_map("london", "madrid", "frankfurt", home="london")
        | {"limit_ms": BORDER_LIMIT_MS, "eu": list(EU)},
        status="none",
    ),
    Figure(
        name="routing",
        title="GeoDNS and spare capacity",
        task="Lose Frankfurt. Where do its 500 requests per second (RPS) go?",
        picture="geo-dns",
        alt="A map of three regions with their users, their zones and their load.",
        scenario="regions",
        controls=(
            FRANKFURT,
            settings.POLICY.control(
                "policy", "DNS picks", {"nearest": "Nearest", "capacity": "Nearest with room"}
            ),
            settings.CAPACITY.control(
                "capacity", "Each region can serve", (450, 500, 600, 750, 900, 1200)
            ),
        ),
        numbers=(
            readout("unserved", "Failing requests, worldwide", "%", most=0),
            latency("p99", "p99 latency (99 % are faster)", 2),
        ),
        show=on_map("frankfurt", "washington", "dallas"),
        status="none",
    ),
    Figure(
        name="shop",
        title="Surviving the loss of a region within the EU",
        task="The whole shop runs in Frankfurt. Prepare it for losing Frankfurt, "
        "but store no data outside the EU.",
        picture="edge-map",
        alt="A map of two regions in the EU and two outside it, with voters, code and replicas.",
        scenario="shop",
        controls=(buttons("region", "", LOSE_REGION, REPAIR),),
        numbers=(
            OUTSIDE,
            SLOWEST,
            readout(
                "failed_writes",
                "Failed writes",
                "%",
                source="operations",
                of="failed_percent",
                only=("write",),
                span_s=1.5,
                most=0,
            ),
        ),
        show=on_map(*MACHINES)
        | {"budget": LAYOUTS["shop"].budget, "limit_ms": LIMIT_MS, "eu": list(EU)},
    ),
)
SUBJECTS = (
    Subject(
        "routing",
        title="Losing a region",
        task="DNS sends users to a region. Lose Frankfurt: can the other two take its requests?",
    ),
)

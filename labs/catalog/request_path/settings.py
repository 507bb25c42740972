"""The lab's settings."""

import msgspec

from labs.catalog.request_path.actions import follow
from labs.catalog.request_path.site import CONTINENTS, EVERYBODY, REGIONS, SLOW_LAYERS, plan_now
from labs.engine.actions import at
from labs.engine.settings import Change, Counterexample, Setting, Shared
from labs.engine.simulation import Simulation

LIGHT_BILL = {"rate_per_s": 12, "bill_max": 2_750}
FEATURE = Shared("set_rule", "state", selector="rule")


def set_regions(simulation: Simulation, count: int) -> str:
    plan, regions = plan_now(simulation), tuple(CONTINENTS)[:count]
    if not plan.layers:
        return "Nothing done: one server does everything"
    follow(simulation, msgspec.structs.replace(plan, regions=regions))
    return f"The site runs in {', '.join(CONTINENTS[place] for place in regions)}"


REGION_COUNT = Setting(
    "regions",
    "Regions",
    1,
    1,
    4,
    help="The first is in North America. Europe, Asia and South America follow.",
    live=Change("Set the number of regions", set_regions, arg="count", suggested=2),
)
SEPARATE_LAYERS = Setting(
    "layers",
    "Separate layers",
    True,
    help="Each layer has machines of its own. Else one server does everything.",
    live=FEATURE,
    without=Counterexample("latency-budget", 12_000_000, parameters={"rate_per_s": 20}),
)
CDN = Setting(
    "cdn",
    "CDN",
    True,
    help="Connections end at an edge location near the visitor, which caches the images.",
    live=FEATURE,
    without=Counterexample(
        "latency-budget", 12_000_000, parameters={"rate_per_s": 8, "budget_ms": 500}
    ),
)
COMPRESSION = Setting(
    "compression",
    "Compression",
    True,
    help="The text of a page is sent as a quarter of its bytes.",
    live=FEATURE,
    without=Counterexample("bill", 8_000_000, parameters=LIGHT_BILL),
)
LAZY_LOADING = Setting(
    "lazy_loading",
    "Lazy loading",
    True,
    help="Images are fetched when they become visible: a quarter of them at first.",
    live=FEATURE,
    without=Counterexample("bill", 8_000_000, parameters=LIGHT_BILL),
)
VISITOR = Setting(
    "visitor",
    "Who visits",
    EVERYBODY,
    choices=(EVERYBODY, *REGIONS),
    help="Visitors from all continents, or one visitor who loads the same page again and again.",
)
SETTINGS = (
    Setting(
        "rate_per_s",
        "Visitors of each continent",
        8,
        1,
        100,
        "/s",
        "Page loads per second. One in twenty orders something.",
    ),
    REGION_COUNT,
    SEPARATE_LAYERS,
    CDN,
    Setting(
        "cache",
        "Cache",
        True,
        help="Pages that were asked for lately are answered without the database.",
        live=FEATURE,
        # 240 pages a second against a database that answers 200
        without=Counterexample("latency-budget", 12_000_000, parameters={"rate_per_s": 60}),
    ),
    COMPRESSION,
    LAZY_LOADING,
    Setting("images_kb", "Images of a page", 600, 40, 10_000, "kB"),
    Setting(
        "failover",
        "Failover",
        True,
        help="A component whose dependency does not respond calls the same dependency in the next "
        "region.",
        live=FEATURE,
        without=Counterexample(
            "no-single-box",
            20_000_000,
            (at(4, "crash", node="gateway-na"),),
            {"rate_per_s": 8, "regions": 2, "budget_ms": 10_000},
        ),
    ),
    Setting(
        "dns_ttl_ms",
        "DNS TTL",
        5_000,
        0,
        600_000,
        "ms",
        "How long browsers keep the address of the site before they ask for it again.",
    ),
    Setting("cache_ttl_ms", "Cache TTL", 10_000, 100, 600_000, "ms"),
    Setting(
        "budget_ms",
        "Latency budget",
        1_500,
        50,
        10_000,
        "ms",
        "In each continent, the p95 latency of pages must stay within this time.",
    ),
    Setting("bill_max", "Limit of the bill", 100_000, 100, 100_000, "$", "What a month may cost."),
    Setting(
        "release",
        "Release",
        "stable",
        choices=tuple(SLOW_LAYERS),
        help="What runs on the components. One layer of some releases is slow.",
    ),
    VISITOR,
    Setting(
        "scrolling",
        "Visitors scroll",
        False,
        help="In place of the one visitor, three scroll down a page of images, and so can you.",
    ),
    Setting(
        "catalogue",
        "Page asks for the stock",
        False,
        help="The one visitor loads a catalogue, whose script asks for the stock of twelve teas.",
    ),
)

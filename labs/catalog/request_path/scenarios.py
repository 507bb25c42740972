"""Named starts, each with a seed that shows the typical case."""

from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario

BUSY = {"rate_per_s": 12}
BARE = {
    **BUSY,
    "cdn": False,
    "compression": False,
    "lazy_loading": False,
    "budget_ms": 3_000,
}
PATIENT = Objective(p99_ms=5_000, failures_percent=5, of="page", who="Pages")
SCENARIOS = (
    Scenario(
        name="world",
        title="One region for the world",
        why="All caches are on, and one region in North America serves four continents. Each of "
        "them has its own latency.",
        parameters=BUSY,
    ),
    Scenario(
        name="bare",
        title="Far from everybody",
        why="The same region without a CDN, with large pages: every round trip crosses an ocean.",
        parameters=BARE,
    ),
    Scenario(
        name="one-server",
        title="One server for everything",
        why="One server has room for 66 pages per second. From 6 s on, 96 are asked for.",
        parameters={**BUSY, "layers": False},
        script=(at(6, "traffic", percent=200),),
        opens_at_us=5_000_000,
    ),
    Scenario(
        name="slow-release",
        title="Something ate the budget",
        why="Pages take longer than they should since the last release. The waterfall says where.",
        parameters={"rate_per_s": 8, "release": "amber"},
    ),
    Scenario(
        name="lost-region",
        title="A region is lost",
        why="Two regions. At 6 s the first one loses power, and browsers have still cached its "
        "address.",
        parameters={**BUSY, "regions": 2, "cdn": False},
        script=(at(6, "zone_down", zone="North America"),),
        opens_at_us=5_000_000,
    ),
    Scenario(
        name="one-visitor",
        title="One visitor, in slow motion",
        why="A visitor in Tokyo loads one page again and again from servers in Washington.",
        parameters={**BARE, "rate_per_s": 1, "visitor": "ap", "dns_ttl_ms": 600_000},
        speed=0.25,
        objective=PATIENT,
    ),
    Scenario(
        name="catalogue",
        title="Four seconds for a catalogue",
        why="A visitor in Tokyo opens a page in Washington, which makes twelve more requests.",
        parameters={**BARE, "rate_per_s": 1, "visitor": "ap", "catalogue": True, "cache": False},
        objective=PATIENT,
    ),
    Scenario(
        name="heavy-pages",
        title="Heavy pages",
        why="Every page is sent with all its images, which is most of the bill.",
        parameters=BARE,
        opens_at_us=6_000_000,  # the bill is that of the last five seconds
        objective=PATIENT,
    ),
    Scenario(
        name="scrolling",
        title="Scrolling down a long page",
        why="In Tokyo, a row of images takes half a second to arrive, and a fifth to scroll by.",
        parameters={
            **BARE,
            "rate_per_s": 1,
            "visitor": "ap",
            "scrolling": True,
            "dns_ttl_ms": 600_000,
        },
        speed=0.6,
    ),
    Scenario(
        name="few-visitors",
        title="Page by page",
        why="Four pages per second are few enough to follow each one through the layers.",
        parameters={"rate_per_s": 1, "cdn": False},
        objective=PATIENT,
    ),
)

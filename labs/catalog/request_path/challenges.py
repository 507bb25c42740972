"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from typing import Any

from labs.catalog.request_path.figures import STOP
from labs.catalog.request_path.goals import FoundLayer, LeastCost, NearPages, Relieved, Survived
from labs.catalog.request_path.site import SERVER
from labs.engine.actions import at
from labs.engine.figures import toggle
from labs.engine.goals import Challenge
from labs.parts.controls import make_running_control


def turn_on(at_us: int, *rules: str) -> tuple[tuple[int, str, dict[str, Any]], ...]:
    return tuple((at_us, "set_rule", {"rule": rule, "state": "on"}) for rule in rules)


def rent(at_us: int, *places: str) -> tuple[tuple[int, str, dict[str, Any]], ...]:
    return tuple((at_us, "set_region", {"region": place, "state": "on"}) for place in places)


LIGHT = ("cdn", "compression", "lazy_loading")
SECOND_REGION = toggle(
    "second-region",
    "Second region",
    "off",
    "on",
    "off",
    action="set_region",
    arg="state",
    args={"region": "eu"},
)
CHALLENGES = (
    Challenge(
        name="relieve",
        title="Relieve the one server",
        goal=Relieved,
        scenario="one-server",
        brief="One server does everything, and after 6 s twice as many visitors come. Find the "
        "change that serves them all: for 5 s no page may fail, and nearly all must load within "
        f"{Relieved.limit_ms} ms.",
        hints=(
            "The server is busy all the time. Does a restart give it less work?",
            "Give each layer machines of its own: turn on “Separate layers”.",
        ),
        solution=turn_on(8_000_000, "layers"),
        near_miss=(
            at(8, "crash", node=SERVER),
            at(9, "restart", node=SERVER),
            at(20, "traffic", percent=100),
        ),
        figure="one-server",
        controls=(make_running_control("server", "Server", SERVER), "layers"),
    ),
    Challenge(
        name="near",
        title=f"{NearPages.limit_ms} ms on four continents",
        goal=NearPages,
        scenario="bare",
        brief=f"On each continent, the p95 latency of pages must stay within {NearPages.limit_ms} "
        "ms over 5 s.",
        hints=(
            "Look at one request from Asia. Most of its time is spent on round trips.",
            "A connection to a nearby edge location makes every one of these round trips short.",
        ),
        solution=turn_on(2_000_000, "cdn"),
        near_miss=turn_on(2_000_000, "compression", "lazy_loading"),
        panels=("One request",),
    ),
    Challenge(
        name="found-layer",
        title="Find the layer that ate the budget",
        goal=FoundLayer,
        scenario="slow-release",
        brief="One layer has become slow with the last release. Find out which, and roll back its "
        "component. Each try allows one guess.",
        hints=(
            "Open “One request”. Which component works longest before it answers?",
            "A component that waits for another one is not slow itself.",
        ),
        solution=(at(4, "roll_back", node="auth-na"),),
        near_miss=(
            at(4, "roll_back", node="service-na"),
            at(5, "roll_back", node="auth-na"),
        ),
        panels=("One request",),
    ),
    Challenge(
        name="least-cost",
        title="Four continents at least cost",
        goal=LeastCost,
        scenario="bare",
        brief=f"On each continent, the p95 latency of pages must stay within {LeastCost.limit_ms} "
        f"ms, and a month must cost at most ${LeastCost.dollars:,}.",
        hints=(
            "Most of the bill is for bytes. Two features make pages lighter.",
            "The CDN brings images near, but the text still comes from a region. Which continent "
            "is too far from North America even then?",
            "One more region is enough.",
        ),
        solution=(*turn_on(2_000_000, *LIGHT), *rent(2_000_000, "ap")),
        near_miss=(*turn_on(2_000_000, *LIGHT), *rent(2_000_000, "ap", "eu", "sa")),
    ),
    Challenge(
        name="survive",
        title="Survive the loss of any component",
        goal=Survived,
        scenario="world",
        brief="Change the site so that pages depend on no single component. Then prove it: stop "
        "one component of a region that is in use, and let no page fail for 5 s.",
        hints=(
            "Stop a component, and read below the picture what pages still depend on.",
            "A component can fail over to another region, if there is one.",
            "Add a second region, then stop the database of the first.",
        ),
        solution=(
            *rent(2_000_000, "eu"),
            at(4, "crash", node="database-na"),
        ),
        near_miss=(
            *rent(2_000_000, "eu"),
            at(3, "set_rule", rule="failover", state="off"),
            at(4, "crash", node="database-eu"),
        ),
        figure="single-point",
        controls=(SECOND_REGION, STOP),
    ),
)

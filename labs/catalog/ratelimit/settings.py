"""The lab's settings."""

from labs.catalog.ratelimit.clients import FLOOD, GOOD, GREEDY
from labs.catalog.ratelimit.graph import CLOSED, OPEN
from labs.engine.settings import Change, Counterexample, Setting, Shared
from labs.engine.simulation import Simulation
from labs.parts.rate_limits.actions import ALGORITHM, BUCKET, LIMIT, LIMIT_KEY, change_rules


def set_fallback(simulation: Simulation, then: str) -> str:
    change_rules(simulation, open_without_counter=then == OPEN)
    return f"If the counter does not respond, {then}"


def sending(client: str) -> Shared:
    return Shared("send", "per_s", args={"client": client})


SWITCH = Shared("set_switch", "state", selector="switch")
SAFEGUARDS = (
    Setting(
        "shared",
        "One counter for all gateways",
        True,
        help="Every gateway asks the same counter, so that a limit holds for all of them together.",
        live=SWITCH,
        # 300 requests a second and a limit of 60: three gateways alone let up to 180 pass
        without=Counterexample(
            "any-window",
            4_000_000,
            parameters={"gateways": 3, "greedy_per_s": 300, "compare": False},
            seed=7,
        ),
    ),
    Setting(
        "guests_share",
        "One limit for all guests",
        True,
        help="Requests without an account are counted together, wherever they come from.",
        live=SWITCH,
        # each of the 2,000 addresses stays below any limit, and together they are too many
        without=Counterexample(
            "good-served",
            6_000_000,
            parameters={"gateways": 1, "flood_per_s": 900, "compare": False},
            seed=7,
        ),
    ),
)
GOOD_RATE = Setting(
    "good_per_s",
    "Good users",
    40,
    0,
    1_000,
    "requests/s",
    "Twenty users together.",
    live=sending(GOOD),
)
GREEDY_RATE = Setting(
    "greedy_per_s", "Greedy client", 60, 0, 2_000, "requests/s", live=sending(GREEDY)
)
FLOOD_RATE = Setting(
    "flood_per_s", "Flood", 0, 0, 2_000, "requests/s", "From 2,000 addresses.", live=sending(FLOOD)
)
SETTINGS = (
    ALGORITHM,
    LIMIT,
    Setting("window_ms", "Window", 1_000, 100, 10_000, "ms"),
    BUCKET,
    LIMIT_KEY,
    GOOD_RATE,
    Setting(
        "good_burst", "Requests at once", 1, 1, 50, help="A good user sends this many together."
    ),
    GREEDY_RATE,
    FLOOD_RATE,
    Setting("gateways", "Gateways", 2, 1, 5, help="Several of them ask one counter."),
    Setting("count_us", "A count takes", 200, 10, 100_000, "µs", "At the counter."),
    Setting(
        "without_counter",
        "If the counter does not respond",
        OPEN,
        choices=(OPEN, CLOSED),
        live=Change(
            "Fail open or closed without the counter",
            set_fallback,
            action="without_counter",
            arg="then",
        ),
    ),
    Setting("workers", "Workers of the service", 8, 1, 100),
    Setting("service_ms", "The service takes", 20, 1, 1_000, "ms"),
    Setting("queue_max", "Queue of the service", 100, 1, 1_000, "requests"),
    Setting("latency_us", "Link latency", 500, 10, 100_000, "µs"),
    Setting(
        "served_percent",
        "SLO for good users",
        90,
        0,
        100,
        "%",
        "The share of their requests that must succeed.",
    ),
    Setting(
        "compare", "Compare algorithms", True, help="Try the other algorithms on the same requests."
    ),
    Setting(
        "watched",
        "Show every request",
        False,
        help="Each kind of client then sends at most 50 requests per second.",
    ),
    *SAFEGUARDS,
)

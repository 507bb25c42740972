"""Named starts. Five servers can do 200 requests a second, if nothing else is said."""

from labs.catalog.balancing.lanes import ALL, DEEP, HEDGING, LAYER_4, RIVALS
from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario

FIVE = {"servers": 5, "rate_per_s": 120}
EIGHT = {**FIVE, "rows": ALL, "ejection": False}
THREE = {"servers": 3, "queue_max": 8, "timeout_ms": 10_000, "checks": "none", "ejection": False}
LEAST = "least-connections"

SCENARIOS = (
    Scenario(
        name="slow-server",
        title="One slow server",
        parameters={**EIGHT, "slow_times": 3},
        why="One of five servers needs three times as long. Four algorithms ignore that, and its "
        "queue grows until requests time out.",
    ),
    Scenario(
        name="unequal-work",
        title="Equal servers, unequal work",
        parameters={**EIGHT, "rate_per_s": 150},
        why="The servers are equal, and some requests are much more work than others. Algorithms "
        "that look at the servers win.",
    ),
    Scenario(
        name="equal-work",
        title="Equal servers, equal work",
        parameters={**EIGHT, "rate_per_s": 150, "spread": "fixed"},
        why="Every request is the same work. Round robin is now as good as least connections.",
    ),
    Scenario(
        name="quiet",
        title="Little to do",
        parameters={**EIGHT, "rate_per_s": 40},
        why="The servers run at 20 % utilisation. The algorithm hardly matters.",
    ),
    Scenario(
        name="office",
        title="A large office",
        parameters={**EIGHT, "office_percent": 35},
        why="A third of the requests come from one address. The two algorithms that choose by the "
        "address send all of them to one server.",
    ),
    Scenario(
        name="slow-alone",
        title="Round robin and a slow server",
        parameters={**FIVE, "rate_per_s": 80, "slow_times": 3, "ejection": False},
        why="The slow server can do 13 requests per second and gets 16.",
    ),
    Scenario(
        name="release",
        title="A server has to go",
        parameters={**FIVE, "rule": LEAST},
        why="Every server nearly always has a request in flight, so stopping one fails a request.",
    ),
    Scenario(
        name="busy-checks",
        title="Checks that wait in the queue",
        parameters={
            **FIVE,
            "rule": LEAST,
            "checks": DEEP,
            "check_ms": 1000,
            "check_timeout_ms": 100,
            "panic": False,
            "ejection": False,
        },
        why="The servers run at two thirds utilisation and pass their health checks. A peak "
        "would change that.",
    ),
    Scenario(
        name="liar",
        title="A server that lies",
        parameters={**FIVE, "rule": LEAST, "ejection": False},
        script=(at(3, "break_server", node="second-server"),),
        opens_at_us=2_000_000,
        why="From 3 s on, a server fails every request at once and says that it is healthy.",
    ),
    Scenario(
        name="old-counts",
        title="Stale counts",
        seed=5,
        parameters={
            "servers": 8,
            "rate_per_s": 200,
            "rows": RIVALS,
            "rule": LEAST,
            "counts_ms": 250,
            "ejection": False,
        },
        script=(at(0.5, "slow", node="first-server", times=3),),
        why="The balancers know the counts of a quarter of a second ago. All of them choose "
        "the same server until the next count.",
    ),
    Scenario(
        name="tail",
        title="A long tail",
        parameters={
            "servers": 12,
            "rate_per_s": 260,
            "rule": LEAST,
            "spread": "long-tail",
            "same_work": False,
            "ejection": False,
        },
        why="Every server is slow now and then. Most requests take a few hundredths of a second, "
        "but the p99 latency is over 300 ms. Hedged requests can help.",
    ),
    Scenario(
        name="connections",
        title="A new server without work",
        parameters={
            **FIVE,
            "layer": LAYER_4,
            "clients": 60,
            "rate_per_s": 140,
            "ejection": False,
            "slow_start": False,
        },
        script=(
            at(3, "crash", node="second-server"),
            at(8, "restart", node="second-server"),
        ),
        opens_at_us=2_000_000,
        why="At layer 4, clients keep their connections. A server that comes back has none, and "
        "the others go on with its work.",
    ),
    Scenario(
        name="three-servers",
        title="Three servers, request by request",
        parameters={**THREE, "rate_per_s": 8, "work_ms": 200, "spread": "fixed"},
        objective=Objective(p99_ms=2500, failures_percent=1),
        why="Each server needs 200 ms for a request, so together they can serve 15 per second.",
    ),
    Scenario(
        name="three-with-a-tail",
        title="Three servers that are slow now and then",
        parameters={
            **THREE,
            "rate_per_s": 12,
            "work_ms": 100,
            "rule": LEAST,
            "spread": "long-tail",
            "same_work": False,
        },
        objective=Objective(p99_ms=2500, failures_percent=1),
        why="One request in ten takes eleven times as long as the others, on average.",
    ),
    Scenario(
        name="hedging",
        title="The same requests without and with hedging",
        parameters={
            **THREE,
            "rows": HEDGING,
            "servers": 8,
            "queue_max": 100,
            "rate_per_s": 32,
            "work_ms": 100,
            "rule": LEAST,
            "spread": "long-tail",
            "same_work": False,
        },
        speed=2,
        objective=Objective(p99_ms=4000, failures_percent=1),
        why="Every server is slow now and then. Both balancers get the same requests, and only B "
        "follows the setting for hedged requests.",
    ),
)

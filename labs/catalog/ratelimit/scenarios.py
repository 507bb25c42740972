"""Named starts, each with a seed that shows the typical case."""

from labs.catalog.ratelimit.clients import GOOD, KINDS
from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario

ONE = {"gateways": 1}
WINDOW = {"window_ms": 2_000, "requests": 200, "burst": 200, "by": "everybody"}
FIXED = {
    **ONE,
    **WINDOW,
    "rule": "fixed-window",
    "good_per_s": 20,
    "greedy_per_s": 0,
    "workers": 100,
}
WATCHED = {**ONE, "watched": True, "compare": False, "greedy_per_s": 0}
CROWDED = {**WATCHED, "good_per_s": 3, "workers": 1, "queue_max": 6}
CUSTOMERS = Objective(p99_ms=1_000, failures_percent=10, of=KINDS[GOOD], who="Good users")
SCENARIOS = (
    Scenario(
        name="edge",
        title="Two bursts at a window boundary",
        seed=7,
        why="The limit is 200 requests in 2 s. One burst comes just before the boundary of a "
        "fixed window and one just after it, and both pass.",
        parameters=FIXED,
        script=tuple(
            (at_us, "burst", {"client": "greedy", "requests": 150})
            for edge_us in (4_000_000, 8_000_000, 12_000_000)
            for at_us in (edge_us - 150_000, edge_us + 100_000)
        ),
        opens_at_us=3_000_000,
    ),
    Scenario(
        name="fixed",
        title="A fixed window at work",
        seed=7,
        why="Twenty requests per second and a limit of 200 in 2 s: everybody passes, until "
        "somebody sends a burst.",
        parameters=FIXED,
    ),
    Scenario(
        name="greedy",
        title="One greedy client takes it all",
        seed=7,
        why="Everybody shares one limit, and a single client uses nearly all of it: most "
        "requests of the good users are refused.",
        parameters={
            **ONE,
            "rule": "token-bucket",
            "by": "everybody",
            "requests": 100,
            "burst": 100,
            "good_per_s": 60,
            "greedy_per_s": 500,
        },
    ),
    Scenario(
        name="keys",
        title="Ten keys for one client",
        seed=7,
        why="Each API key has its own limit, and the greedy client has ten keys: it gets ten "
        "times the limit.",
        parameters={
            **ONE,
            "by": "key",
            "requests": 40,
            "burst": 40,
            "good_per_s": 60,
            "greedy_per_s": 800,
        },
    ),
    Scenario(
        name="flood",
        title="A flood from 2,000 addresses",
        seed=7,
        why="From 4 s on 900 more requests per second arrive. No address sends more than one in "
        "two seconds, so a limit for each address stops none of them.",
        parameters={**ONE, "by": "address", "good_per_s": 60, "greedy_per_s": 20},
        script=(at(4, "send", client="flood", per_s=900),),
        opens_at_us=3_000_000,
    ),
    Scenario(
        name="bursts",
        title="Good users come in bursts",
        seed=7,
        why="A page needs 12 requests at once, and then none for a while. A sliding window of ten "
        "in a second refuses some requests of every page.",
        parameters={
            **ONE,
            "rule": "sliding-window",
            "requests": 10,
            "burst": 10,
            "good_per_s": 60,
            "good_burst": 12,
            "greedy_per_s": 40,
        },
    ),
    Scenario(
        name="alone",
        title="Three gateways that count alone",
        seed=7,
        why="Each gateway knows only its own third of the requests, so three times the limit "
        "passes.",
        parameters={
            "gateways": 3,
            "shared": False,
            "by": "everybody",
            "requests": 100,
            "burst": 20,
            "good_per_s": 40,
            "greedy_per_s": 500,
            "compare": False,
        },
    ),
    Scenario(
        name="counter-lost",
        title="The counter stops",
        seed=7,
        why="Three gateways share a counter, which stops at 4 s. They let everybody pass, and the "
        "greedy client takes all of the service.",
        parameters={
            "gateways": 3,
            "good_per_s": 60,
            "greedy_per_s": 1_200,
            "compare": False,
        },
        script=(at(4, "crash", node="counter"),),
        opens_at_us=3_000_000,
    ),
    Scenario(
        name="one-bucket",
        title="One bucket, request by request",
        seed=7,
        why="The bucket holds ten tokens and gains two per second, and the client needs one.",
        parameters={**WATCHED, "by": "everybody", "requests": 2, "burst": 10, "good_per_s": 1},
        objective=CUSTOMERS,
    ),
    Scenario(
        name="one-window",
        title="One window, request by request",
        seed=7,
        why="The limit is ten requests in 2 s, and the only client sends one per second.",
        parameters={
            **WATCHED,
            "rule": "fixed-window",
            "window_ms": 2_000,
            "requests": 10,
            "good_per_s": 0,
            "greedy_per_s": 1,
        },
        script=(at(0.1, "burst", client="greedy", requests=3),),
        objective=CUSTOMERS,
    ),
    Scenario(
        name="one-greedy",
        title="A shared bucket, request by request",
        seed=7,
        why="Everybody shares six tokens per second, which is enough until one client wants more.",
        parameters={
            **CROWDED,
            "by": "everybody",
            "requests": 6,
            "burst": 6,
            "greedy_per_s": 1,
            "service_ms": 50,
        },
        objective=CUSTOMERS,
    ),
    Scenario(
        name="small-flood",
        title="A bucket per address, request by request",
        seed=7,
        why="Each address may send two requests per second, and the service can answer ten.",
        parameters={
            **CROWDED,
            "by": "address",
            "requests": 2,
            "burst": 6,
            "flood_per_s": 2,
            "service_ms": 100,
        },
        objective=CUSTOMERS,
    ),
)

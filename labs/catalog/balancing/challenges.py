"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from labs.catalog.balancing.goals import (
    BETTER_PERCENT,
    CALM_MS,
    CROWD_PERCENT,
    BeatLeast,
    BringDown,
    CarrySlow,
    CatchLiar,
    InARow,
    KeepUp,
    Release,
)
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

CHALLENGES = (
    Challenge(
        name="carry-the-slow",
        title="Work with a slow server",
        goal=CarrySlow,
        scenario="slow-alone",
        brief=f"One of five servers needs three times as long. Keep all five in use, and answer "
        f"99 % of the requests within {CALM_MS} ms for {InARow.seconds} s.",
        hints=(
            "Round robin gives the slow server as many requests as any other.",
            "Which algorithm notices that a server still has unfinished requests?",
            "Change the algorithm to least connections.",
        ),
        solution=(at(3, "set_rule", rule="least-connections"),),
        near_miss=(at(3, "set_rule", rule="random"),),
        panels=("p99 latency",),
    ),
    Challenge(
        name="release-a-server",
        title="Stop a server without failing a request",
        goal=Release,
        scenario="release",
        brief="A server needs a new disk. Stop it while requests arrive, and let no request fail.",
        hints=(
            "What happens to the requests that a server has when it stops?",
            "Drain the server first. It then gets no new requests.",
            "Wait until the balancer says that the server has finished all its requests.",
        ),
        solution=(
            at(2, "drain", node="second-server"),
            at(4, "crash", node="second-server"),
        ),
        near_miss=(
            at(2, "crash", node="second-server"),
            at(2, "drain", node="first-server"),
        ),
        controls=(form("Drain", "drain", state="on"), "crash"),
    ),
    Challenge(
        name="bring-it-down",
        title="Let the health checks stop the service",
        goal=BringDown,
        scenario="busy-checks",
        brief="All servers are healthy and have spare capacity. Without stopping, slowing or "
        f"breaking any of them, push the median latency above {CALM_MS} ms with at most "
        f"{CROWD_PERCENT} % of the normal traffic.",
        hints=(
            "The checks here are deep: each waits in the same queue as the requests.",
            "When does a healthy server miss its check's timeout? Who gets its requests then?",
            f"Change the traffic to {CROWD_PERCENT} %.",
        ),
        solution=(at(3, "traffic", percent=CROWD_PERCENT),),
        near_miss=(at(3, "crash", node="second-server"),),
    ),
    Challenge(
        name="keep-it-up",
        title="Carry the same peak",
        goal=KeepUp,
        scenario="busy-checks",
        brief=f"The same service gets {CROWD_PERCENT} % of the normal traffic. Keep the failures "
        f"under 1 % for {InARow.seconds} s. Health checks must stay on.",
        hints=(
            "The servers can carry this traffic, as long as all of them are in use.",
            "Which check can a heavily loaded server still answer?",
            "Change the health checks to shallow before the peak.",
        ),
        solution=(
            at(2, "set_checks", checks="shallow"),
            at(3, "traffic", percent=CROWD_PERCENT),
        ),
        near_miss=(
            at(2, "set_checks", checks="none"),
            at(3, "traffic", percent=CROWD_PERCENT),
        ),
    ),
    Challenge(
        name="catch-the-liar",
        title="Find the server that lies",
        goal=CatchLiar,
        scenario="liar",
        brief=f"A server answers every request with an error, and every health check with "
        f'"healthy". Let the balancer find it: under 1 % of the requests may fail for '
        f"{InARow.seconds} s.",
        hints=(
            "Least connections sends most requests to the broken server, because it has no open "
            "requests.",
            "The balancer sees the errors. It only has to count them.",
            "Turn passive health checks on.",
        ),
        solution=(at(5, "set_ejection", state="on"),),
        near_miss=(at(5, "set_rule", rule="round-robin"),),
    ),
    Challenge(
        name="beat-least-connections",
        title="Beat least connections",
        goal=BeatLeast,
        scenario="old-counts",
        brief="Many balancers tell each other their counts only now and then. Find an algorithm "
        f"whose p99 latency is at most {BETTER_PERCENT} % of that of least connections, for "
        f"{InARow.seconds} s.",
        hints=(
            "All balancers see the same stale counts. Where do all of them send their requests?",
            "One server is slow, so an algorithm that ignores the state of the servers fails as "
            "well.",
            "Power of two choices combines the stale counts with a random sample.",
        ),
        solution=(at(3, "set_rule", rule="two-choices"),),
        near_miss=(at(3, "set_rule", rule="least-response-time"),),
        panels=("p99 latency",),
    ),
)

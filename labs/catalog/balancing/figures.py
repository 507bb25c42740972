"""Three servers behind one balancer, at a load that the eye can follow."""

from labs.catalog.balancing.settings import ALGORITHM, EJECTION, HEDGE, RATE
from labs.engine.figures import Control, Figure, Number, button, readout, slider
from labs.engine.subjects import Subject
from labs.parts.controls import make_error_rate, make_latency, make_load_slider

ALT = "Clients send requests to a load balancer, which passes each to the queue of one server."
ALGORITHMS = {
    "round-robin": "Round robin",
    "least-connections": "Least connections",
    "two-choices": "Power of two choices",
    "least-response-time": "Least response time",
}
HEDGES = {0: "never", **{ms: f"after {ms} ms" for ms in (800, 400, 200, 150)}, 1: "at once"}


def algorithm(*names: str) -> Control:
    options = {name: ALGORITHMS[name] for name in names}
    return ALGORITHM.control("algorithm", options=options, restarts=False, start=names[0])


SPEED = slider(
    "speed",
    "Server 1",
    {1: "normal speed", **{times: f"{times}× slower" for times in (2, 3, 4, 5, 6)}},
    1,
    action="slow",
    arg="times",
    args={"node": "s1"},
)
LOAD = make_load_slider(8, range(2, 18, 2))
P99 = make_latency("p99", "p99 latency", 99, most=2500)
ERRORS = make_error_rate("Failed requests", most=1)

FIGURES = (
    Figure(
        name="slow-server",
        title="One slow server",
        adjustable={"servers": (2, 3, 4)},
        task="Make server 1 slower, and find an algorithm that keeps its queue short.",
        picture="balancer",
        alt=ALT,
        scenario="three-servers",
        controls=(algorithm("round-robin", "least-connections", "two-choices"), SPEED, LOAD),
        numbers=(P99, ERRORS),
        status="none",
    ),
    Figure(
        name="broken-server",
        title="A server that fails fast",
        adjustable={"servers": (2, 3, 4)},
        task="Break server 2, so that it answers with errors at once. Who gets the requests now?",
        picture="balancer",
        alt=ALT,
        scenario="three-servers",
        parameters={"rule": "least-response-time"},
        controls=(
            algorithm("least-response-time", "round-robin"),
            button("break", "Break server 2", "break_server", node="s2"),
            EJECTION.control("passive", restarts=False, start=False),
        ),
        numbers=(ERRORS,),
        status="none",
    ),
    Figure(
        name="hedging",
        title="Hedged requests",
        task="One request in ten is slow. When should the balancer also try a second server?",
        picture="balancer",
        alt=ALT,
        scenario="three-with-a-tail",
        controls=(HEDGE.control("hedge", "Hedge", HEDGES, restarts=False),),
        numbers=(
            make_latency("p95", "p95 latency", 95, most=700, span_s=10),
            make_latency("p50", "Median latency", 50, span_s=10),
            Number(name="extra", label="Extra requests", unit="%"),
        ),
        show={"hedging": True},
    ),
    Figure(
        name="tail",
        title="The tail with and without hedging",
        task="One request in ten is slow. When should the balancer also try a second server?",
        picture="tail",
        alt="Two distributions of latency for the same requests, without and with hedging.",
        scenario="hedging",
        controls=(
            # a new run repeats the same arrivals, and its dots all belong to one setting
            HEDGE.control("hedge", "Hedge", HEDGES, restarts=True),
            RATE.control("rate", "Utilisation", {32: "40 %", 48: "60 %"}, kind="choice"),
        ),
        numbers=(
            readout("plain", "p99, no hedging", "ms", source="field", of="plain_p99_ms"),
            readout("hedged", "p99, hedged", "ms", source="field", of="hedged_p99_ms"),
            readout(
                "extra", "Extra requests", "%", source="field", of="extra_percent", only=("B",)
            ),
        ),
        status="none",
    ),
)
SUBJECTS = (Subject("slow-server", controls=("speed", "algorithm", "load")),)

"""Named starts, each with a seed that shows the typical case."""

from typing import Any

from labs.catalog.capacity.shop import sale, tail
from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario
from labs.parts.clients.load_tests import DAY, LOAD, SPIKE, STRESS

ONLY_PAGES = {"images_percent": 0, "pages_percent": 100, "orders_percent": 0}
WORKERS_ONLY: dict[str, Any] = {
    "images_percent": 100,
    "pages_percent": 0,
    "orders_percent": 0,
    "load": "closed",
    "people": 200,
    "think_ms": 1,
    "service_ms": 20,
    "shape": "fixed",
    "timeout_ms": 60_000,
    "slo_ms": 60_000,
}
WATCHED = {"watched": True, "shape": "fixed", "queue_max": 12, "timeout_ms": 20_000}
PATIENT = Objective(p99_ms=2_000, failures_percent=5)
SCENARIOS = (
    Scenario(
        name="stress-test",
        title="Stress test",
        parameters={"rate_per_s": 300, "test": STRESS},
        why="The load rises to four times normal. The database saturates first. A few seconds "
        "later all workers of the service wait for it, and images are slow too.",
    ),
    Scenario(
        name="day",
        title="A day of the service",
        parameters={"rate_per_s": 320, "test": DAY},
        why="A day passes in 24 s. In the evening the database is above 80 % utilisation, and "
        "the slowest pages take longer, but the service meets its SLO.",
    ),
    Scenario(
        name="load-test",
        title="Load test",
        parameters={"rate_per_s": 300, "test": LOAD},
        why="The expected load, reached within 5 s and held: every component has spare capacity.",
    ),
    Scenario(
        name="spike-test",
        title="Spike test",
        parameters={"rate_per_s": 300, "test": SPIKE},
        why="Five times the load from 2 s to 5 s. The queue is gone a few seconds later.",
    ),
    Scenario(
        name="endurance-test",
        title="Endurance test",
        parameters={"rate_per_s": 100, "close_failed": False},
        script=(at(0.5, "fail", node="database", percent=2),),
        why="The usual load for long. Two requests in a hundred fail at the database, and each of "
        "them keeps a connection. After some ten seconds the pool is empty.",
    ),
    Scenario(
        name="waiting",
        title="Clients that wait",
        parameters={"load": "closed", "people": 300, "think_ms": 1_000},
        script=(at(5, "slow", node="database", times=3),),
        opens_at_us=4_000_000,
        why="Closed load: at 5 s the database becomes three times as slow. Clients wait longer "
        "and so send less, and no queue grows without end.",
    ),
    Scenario(
        name="hidden",
        title="Percentiles alone",
        parameters={
            "monitoring": False,
            "rate_per_s": 300,
            "workers": 200,
            "payment_lines": 5,
            "payment_ms": 200,
            "timeout_ms": 4_000,
            "budget_percent": 20,
        },
        why="No component reports its load. The clients see that one kind of request is slow.",
    ),
    Scenario(
        name="pool",
        title="A pool that is too large",
        parameters={
            **ONLY_PAGES,
            "rate_per_s": 200,
            "timeout_ms": 1_000,
            "workers": 200,
            "connections": 100,
            "database_workers": 100,
            "database_contention_percent": 2,
            "database_coherence_ppm": 4_000,
        },
        script=(at(2, "slow", node="database", times=3),
                at(4, "slow", node="database", times=1)),
        why="Requests that are in the database together slow each other down. After two slow "
        "seconds a hundred of them are, and the database never recovers.",
    ),
    Scenario(
        name="workers",
        title="More and more workers",
        parameters={
            **WORKERS_ONLY,
            "workers": 1,
            "service_contention_percent": 3,
            "service_coherence_ppm": 2_000,
        },
        why="200 clients with hardly any think time saturate the workers. All requests are the "
        "same work, so that two seconds measure exactly.",
    ),
    Scenario(
        name="one-worker",
        title="One worker, request by request",
        parameters={
            **WATCHED,
            "images_percent": 100,
            "pages_percent": 0,
            "orders_percent": 0,
            "rate_per_s": 4,
            "workers": 1,
            "service_ms": 50,
            "shape": "exponential",
            "queue_max": 100,
        },
        objective=Objective(p99_ms=600),
        why="A request takes 50 ms on average, so the worker can serve 20 per second.",
    ),
    Scenario(
        name="small-service",
        title="A small service, request by request",
        parameters={
            **WATCHED,
            "images_percent": 40,
            "pages_percent": 60,
            "orders_percent": 0,
            "rate_per_s": 4,
            "workers": 8,
            "service_ms": 100,
            "connections": 3,
            "database_workers": 2,
            "database_ms": 400,
        },
        objective=PATIENT,
        why="The database can serve five pages per second, and the pool seven and a half.",
    ),
    Scenario(
        name="small-pool",
        title="A large pool, query by query",
        parameters={
            **WATCHED,
            **ONLY_PAGES,
            "rate_per_s": 7,
            "service_ms": 1,
            "connections": 24,
            "database_workers": 24,
            "database_ms": 200,
            "database_coherence_ppm": 45_000,
        },
        objective=PATIENT,
        why="The database serves 13 queries per second while four run together, and fewer than "
        "five while 24 do.",
    ),
    Scenario(
        name="slow-workers",
        title="More workers, request by request",
        parameters={
            **WORKERS_ONLY,
            "watched": True,
            "people": 40,
            "workers": 1,
            "service_ms": 1_000,
            "service_contention_percent": 5,
        },
        objective=Objective(p99_ms=60_000),
        why="A request takes one second, of which 5 % can be done by only one worker at a time.",
    ),
    Scenario(
        name=tail.TOPIC,
        title="A few slow customers",
        parameters={"topic": tail.TOPIC, "slo_ms": 1_000},
        why="Six big baskets queue for one worker, and the mean latency hardly shows it.",
        steps=("tail",),
    ),
    Scenario(
        name=sale.TOPIC,
        title="A sale on a budget",
        parameters={"topic": sale.TOPIC, **sale.PRESET},
        why="Ten orders arrive each second, and the payment connections can take four.",
        steps=("sale",),
    ),
)  # fmt: skip

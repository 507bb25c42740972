"""Services that are so slow that the eye can follow each request through its queues."""

from collections.abc import Iterable

from labs.catalog.capacity.service import DATABASE, IMAGE, PAGE, POOL, SERVICE
from labs.catalog.capacity.settings import CONNECTIONS, CONTENTION, DATABASE_WORKERS, WORKERS
from labs.engine.figures import Control, Figure, Number, readout
from labs.engine.subjects import Subject
from labs.parts.controls import make_error_rate, make_latency, make_load_slider

ALT = "Requests queue for the service's workers, then for a connection, then for the database."
SIZES = {SERVICE: WORKERS, POOL: CONNECTIONS, DATABASE: DATABASE_WORKERS}

# what a day costs with this serial share, in per cent, on top of a dollar for each worker
TUNING_DOLLARS = {5: 0, 3: 8, 2: 14, 1: 24}


def label_sizes(unit: str, sizes: Iterable[int]) -> dict[int, str]:
    return {count: f"{count} {unit}{'s' if count > 1 else ''}" for count in sizes}


def size(node: str, unit: str, sizes: Iterable[int], start: int) -> Control:
    stops = label_sizes(unit, sizes)
    return SIZES[node].control(node, node.capitalize(), stops, restarts=False, start=start)


def median(kind: str, most: int) -> Number:
    return make_latency(
        f"{kind}_ms", f"Median {kind} latency", 50, most=most, only=(kind,), span_s=3
    )


LOAD = make_load_slider(4, (4, 8, 12, 16))
ERRORS = make_error_rate("Failed requests", most=5)
NUMBERS = (median(PAGE, 1_500), median(IMAGE, 500), ERRORS)

FIGURES = (
    Figure(
        name="knee",
        title="Latency and utilisation",
        task="Raise the load step by step. Where does the latency begin to climb?",
        picture="latency-knee",
        alt="One worker with its queue. Each request leaves a dot on a chart of latency against "
        "utilisation, whose curve rises steeply near 100 %.",
        scenario="one-worker",
        # with closer stops, chance often gives the higher load the lower mean
        controls=(make_load_slider(4, (4, 10, 19)),),
        numbers=(
            readout("utilisation", "Utilisation", "%"),
            readout("measured", "Requests measured"),
            readout("latency", "Their mean latency", "ms"),
        ),
        status="none",
    ),
    Figure(
        name="overload",
        title="What fills up first",
        task="Pages need the database, and images do not. Raise the load, and watch both.",
        picture="bottleneck",
        alt=ALT,
        scenario="small-service",
        parameters={"connections": 6},
        controls=(
            LOAD,
            size(SERVICE, "worker", (8, 12, 16), 8),
            size(DATABASE, "worker", (2, 4, 6), 2),
        ),
        numbers=NUMBERS,
    ),
    Figure(
        name="bottleneck",
        title="The bottleneck moves",
        task="Raise the load, then scale up whichever component is the bottleneck.",
        alt=ALT,
        scenario="small-service",
        controls=(
            LOAD,
            size(DATABASE, "worker", (2, 4, 6), 2),
            size(POOL, "connection", (3, 4, 6), 3),
        ),
        numbers=NUMBERS,
        status="none",
    ),
    Figure(
        name="pool",
        title="The size of a connection pool",
        task="Overload the database for a moment. Which pool size lets it recover?",
        picture="bottleneck",
        alt="Queries queue for a connection of the pool, and then run together in the database.",
        scenario="small-pool",
        controls=(
            make_load_slider(7, (7, 14, 21)),
            size(POOL, "connection", (2, 4, 8, 16, 24), 24),
        ),
        numbers=(
            Number(
                name="served",
                label="Queries answered",
                source="operations",
                of="ok_per_s",
                span_s=10,
                unit="/s",
            ),
            make_latency("latency", "Median latency", 50, most=1_500),
            ERRORS,
        ),
        show={"pool": True},
        status="none",
    ),
    Figure(
        name="amdahl",
        title="More workers",
        task="One worker serves one request per second. Add workers, and see how many they serve.",
        picture="parallel-workers",
        alt="Each worker's request is a bar of work and of waiting, beside the curve of throughput "
        "against the number of workers.",
        scenario="slow-workers",
        controls=(
            WORKERS.control(SERVICE, "Service", label_sizes("worker", (1, 2, 4, 8, 16, 24, 32))),
            CONTENTION.control(
                "serial",
                "Serial share",
                {share: f"{share} % for ${dollars}" for share, dollars in TUNING_DOLLARS.items()},
                start=5,
            ),
        ),
        numbers=(
            Number(name="throughput", label="Throughput", unit="requests/s", decimals=1),
            readout("cost", "Cost a day", "$", most=35),
        ),
        show={"tuning_dollars": {str(share): cost for share, cost in TUNING_DOLLARS.items()}},
        status="none",
    ),
)
SUBJECTS = (
    Subject("budget"),
    Subject("slow-customers"),
    Subject(
        "bottleneck",
        task="Raise the load. The lowest part that turns amber is the bottleneck: enlarge it.",
        controls=("load", "pool", "database"),
    ),
)

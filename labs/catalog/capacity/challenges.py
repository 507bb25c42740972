"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from labs.catalog.capacity.goals import (
    ASKED,
    KNEE_MS,
    KNEE_PER_S,
    NEAR_PERCENT,
    ORDER_MS,
    POOL_MAX,
    POOL_MS,
    POOL_PER_S,
    FindKnee,
    NameBottleneck,
    Predict,
    SizePool,
)
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

CHALLENGES = (
    Challenge(
        name="find-the-knee",
        title="Find the knee",
        goal=FindKnee,
        scenario="load-test",
        parameters={"test": "none"},
        brief=f"Raise the load as far as the service stays quick: {KNEE_PER_S} requests per "
        f"second, with a p95 latency of pages within {KNEE_MS} ms, for five seconds. All "
        "components keep their size.",
        hints=(
            "Ramp the load and watch the latency. Where does it begin to climb steeply?",
            "The database saturates at about 570 requests per second. Stay at some 85 % of that.",
            "The usual load is 300 per second. Change the traffic to 165 % of it.",
        ),
        solution=(at(1, "traffic", percent=165),),
        near_miss=(at(1, "traffic", percent=210),),
        panels=("Latency of pages",),
    ),
    Challenge(
        name="name-the-bottleneck",
        title="Find the bottleneck from percentiles",
        goal=NameBottleneck,
        scenario="hidden",
        brief=f"No component reports its load. Give one component more workers, and only one, so "
        f"that 95 % of the orders are answered within {ORDER_MS} ms for five seconds.",
        hints=(
            "Compare the percentiles of images, pages and orders. Which kind is slow?",
            "An image needs the service alone, a page the database too, and an order the payment "
            "as well.",
            "Pages are quick, so service, pool and database are not to blame.",
        ),
        solution=(at(4, "resize", node="payment", workers=20),),
        near_miss=(at(4, "resize", node="database", workers=20),),
        panels=("Latency by kind",),
    ),
    Challenge(
        name="size-the-pool",
        title="Size a pool",
        goal=SizePool,
        scenario="pool",
        brief=f"Serve {POOL_PER_S} pages per second, 95 % of them within {POOL_MS} ms, for three "
        f"seconds, with at most {POOL_MAX} connections in the pool. Change no other component.",
        hints=(
            "Requests that are in the database together slow each other down. Fewer connections "
            "can serve more.",
            "Little's law says how many are needed: 200 requests per second, each of which takes "
            "the database some 30 ms.",
            "That is 6 on average. Random arrivals need some more.",
        ),
        solution=(at(5, "resize", node="pool", workers=10),),
        near_miss=(at(5, "resize", node="pool", workers=4),),
        controls=(form("Resize the pool", "resize", node="pool"),),
        panels=("Latency of pages",),
    ),
    Challenge(
        name="predict-32-workers",
        title=f"Predict {ASKED} workers",
        goal=Predict,
        scenario="workers",
        brief=f"Measure how much the service serves with 1, 2, 4 and 8 workers. Then predict the "
        f"throughput with {ASKED}, and see whether you are right to within {NEAR_PERCENT} %.",
        hints=(
            "Change the number of workers and wait until the service says what it can serve.",
            "After three sizes the lab tells contention and coherence. Put them into the "
            "scalability law with n = 32.",
            "X(32) = 32 · X(1) / (1 + 0.03 · 31 + 0.002 · 32 · 31).",
        ),
        solution=(
            at(3, "resize", node="service", workers=2),
            at(6, "resize", node="service", workers=4),
            at(9, "resize", node="service", workers=8),
            at(12, "predict", workers=ASKED, per_s=408),
            at(12, "resize", node="service", workers=ASKED),
        ),
        near_miss=(
            at(3, "resize", node="service", workers=2),
            at(6, "resize", node="service", workers=4),
            at(9, "resize", node="service", workers=8),
            at(12, "predict", workers=ASKED, per_s=1_200),
            at(12, "resize", node="service", workers=ASKED),
        ),
        controls=(
            form("Resize the service", "resize", node="service"),
            form("Predict", "predict", workers=ASKED),
        ),
        panels=("Events",),
    ),
)

"""Named starts, and the acts that lessons can link to."""

from labs.catalog.pipeline import flash_sale
from labs.catalog.pipeline.config import CALLS, QUEUE
from labs.catalog.pipeline.consumer import AFTER_CHARGE, BEFORE_CHARGE
from labs.catalog.pipeline.switches import OVERLOAD
from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario, Step, step

SCENARIOS = (
    Scenario(
        name="steady",
        title="One order, four services",
        speed=0.5,
        why="The first order reaches all four services within two seconds.",
    ),
    Scenario(
        name="queue",
        title="The same orders in queues",
        speed=0.5,
        parameters={"transport": QUEUE},
        why="The seed gives the same orders as with the topic.",
    ),
    Scenario(
        name="calls",
        panel="One order",
        title="The same orders by direct calls",
        speed=0.5,
        parameters={"transport": CALLS},
        why="The seed gives the same orders as with the topic, and each waits for four calls.",
    ),
    Scenario(
        name="unordered",
        title="Round-robin partitioning",
        parameters={"services": 1, "partitions": 2, "by_key": False, "orders_per_minute": 15},
        why="Few orders come, so the two events of a new customer are easy to follow.",
    ),
    Scenario(
        name="careless",
        title="At most once",
        parameters={
            "services": 1,
            "consumers": 1,
            "partitions": 1,
            "orders_per_minute": 30,
            "commit_s": 0,
            "ack_after_work": False,
            "idempotent": False,
        },
        why="One consumer gets all orders. Everything works until it crashes.",
    ),
    Scenario(
        name="poison",
        title="A poison message",
        parameters={"services": 1, "dead_letters": False, "hold_key": False},
        script=(at(0, "poison"),),
        why="Ana's first order blocks partition 0, and Tom's orders wait behind it.",
    ),
    Scenario(
        name="overload",
        panel="Backlog",
        title="More orders than payment can handle",
        parameters=OVERLOAD | {"spares": 2, "backpressure": False},
        why="Under any seed three orders come each second, and one is handled.",
    ),
    Scenario(
        name="burst",
        panel="Backlog",
        title="A burst before an overload",
        parameters=OVERLOAD
        | {"topic": "burst", "transport": "queue", "work_ms": 590, "backpressure": False},
        speed=2,
        why="Eight orders arrive at once, and then three each second, of which one is handled.",
    ),
    Scenario(
        name="sale",
        panel="Backlog",
        title="How many consumers?",
        parameters={
            "services": 1,
            "partitions": 6,
            "consumers": 1,
            "spares": 5,
            "orders_per_minute": 150,
            "room": 10,
        },
        why="Under any seed the six partitions get the same load.",
    ),
    Scenario(
        name="group",
        title="Three partitions, three consumers",
        parameters={"services": 1, "consumers": 3, "orders_per_minute": 90, "work_ms": 300},
        why="Two consumers are enough for this load, so the group survives the loss of one.",
    ),
    Scenario(
        name="one-of-each",
        title="One queue and one consumer for each service",
        parameters={"transport": QUEUE, "consumers": 1, "room": 6},
        objective=Objective(p99_ms=3000),
        why="An order is finished before the next one arrives, so each can be followed.",
    ),
    Scenario(
        name=flash_sale.TOPIC,
        title="A flash sale",
        parameters=flash_sale.PRESET,
        why="Two consumers share one queue. They fall behind, and an order overtakes its account.",
    ),
)


def turn_on(name: str, title: str, switch: str) -> Step:
    return step(name, title, "set_switch", switch=switch, state="on")


STEPS = (
    step("stop-pay1", "Stop a consumer", "crash", node="pay1"),
    step("poison", "Send a poison message", "poison"),
    step("restart", "Start all nodes", "restart_all"),
    step("stop-mail", "Stop the mail service", "crash", node="mail"),
    step("stop-shop", "Stop the shop", "crash", node="shop"),
    step("cut-shop", "Cut the shop off", "partition", nodes=["shop"]),
    step("heal", "Repair all links", "heal"),
    step("sign-up", "Let a new customer order", "sign_up"),
    step("coffees", "Buy two equal coffees", "two_coffees"),
    step("crash-before", "Crash before the next charge", "crash_at", moment=BEFORE_CHARGE),
    step("crash-after", "Crash after the next charge", "crash_at", moment=AFTER_CHARGE),
    step("lose-ack", "Lose the next acknowledgement", "lose_ack"),
    step("redrive", "Repair payment and redeliver the dead letters", "redrive"),
    step("rewind", "Let payment replay the topic", "rewind"),
    step("flaky", "Let 30 % of the payments fail", "flaky"),
    step("three-consumers", "Use three consumers", "scale", consumers=3),
    step("close", "Stop the customers' orders", "traffic", orders_per_minute=0),
    turn_on("by-key", "Partition by customer", "by_key"),
    turn_on("sequence", "Check sequence numbers", "check_sequence"),
    turn_on("ack-after", "Acknowledge after the work", "ack_after_work"),
    turn_on("idempotent", "Skip duplicates", "idempotent"),
    turn_on("dead-letters", "Use a dead-letter queue", "dead_letters"),
    turn_on("hold-key", "Hold a customer's later events", "hold_key"),
    turn_on("backpressure", "Turn backpressure on", "backpressure"),
)

"""The pipeline, one idea at a time, with so few orders that the eye can follow each."""

from dataclasses import replace
from functools import partial

from labs.catalog.pipeline import burst, flash_sale, settings, switches
from labs.catalog.pipeline.config import BROKER, CALLS, LOG, QUEUE, SHOP
from labs.catalog.pipeline.consumer import BEFORE_CHARGE
from labs.catalog.pipeline.settings import CHECK_SEQUENCE, COMMITS, ORDERS, ROOM, TRANSPORT
from labs.engine.figures import (
    Control,
    Figure,
    Number,
    Option,
    button,
    buttons,
    click,
    option,
    readout,
)
from labs.engine.subjects import Subject
from labs.parts.controls import make_running_control

CONSUMER = click("consumer", "node", "Click a consumer to stop or start it.", "crash", "restart")
SIGN_UP = button("customer", "New customer", "sign_up")
STYLE = TRANSPORT.control("style", "The shop", {CALLS: "Calls", QUEUE: "Publishes"})
LINK = Control(
    name="link",
    kind="choice",
    label="Link to the broker",
    options=(
        Option(label="Working", value="working", action="heal"),
        Option(label="Cut", value="cut", action="cut", args={"a": SHOP, "b": BROKER}),
    ),
    start="working",
)
# It starts a new run, because the backlog of a slow reader would take minutes to drain.
BACKPRESSURE = Control(
    name="backpressure",
    kind="toggle",
    label="Backpressure",
    options=(
        Option(label="Off", value="off", parameters={"backpressure": False}),
        Option(label="On", value="on", parameters={"backpressure": True}),
    ),
    start="off",
)
CONSUMERS = Control(
    name="acks",
    kind="choice",
    label="Acknowledge",
    options=tuple(
        Option(label=label, value=value, parameters={"ack_after_work": late, "idempotent": keys})
        for value, label, late, keys in (
            ("first", "First", False, False),
            ("last", "Last", True, False),
            ("keys", "Last, with keys", True, True),
        )
    ),
    start="first",
)
MISHAPS = buttons(
    "mishap",
    "",
    option("Crash the consumer", "crash_at", moment=BEFORE_CHARGE),
    option("Lose an ack", "lose_ack"),
)
# Each starts a new run, so that the sale always meets an empty broker.
SALE_CONTROLS = (
    Control(
        name="limit",
        kind="slider",
        label="Backpressure",
        options=(
            Option(label="off", value=0, parameters={"backpressure": False}),
            *(
                Option(
                    label=f"at a backlog of {room}",
                    value=room,
                    parameters={"backpressure": True, "room": room},
                )
                for room in range(22, 7, -2)
            ),
        ),
        start=0,
    ),
    Control(
        name="partitions",
        kind="slider",
        label="Partitions",
        options=(
            Option(label="none", value=0, parameters={"transport": QUEUE}),
            *(
                Option(
                    label=str(count),
                    value=count,
                    parameters={"transport": LOG, "partitions": count},
                )
                for count in range(1, 7)
            ),
        ),
        start=0,
    ),
    settings.CONSUMERS.control(label="Consumers", options=range(1, 7), restarts=True),
)

LAG = Number(name="lag", label="Consumer lag", source="field", of="payment_lag", most=4)
AGE = Number(
    name="age",
    label="Oldest event",
    source="field",
    of="oldest_us",
    unit="s",
    scale=1e-6,
    decimals=1,
    most=5,
)
LATENCY = Number(
    name="latency",
    label="Response time",
    source="operations",
    of="p50_ms",
    unit="s",
    scale=0.001,
    decimals=1,
)
ERRORS = Number(
    name="errors", label="Failed orders", source="operations", of="failed_percent", unit="%", most=0
)
BACKLOG = Number(name="backlog", label="Backlog")
LOADS_PER_MINUTE = (30, 40, 50, 60, 75, 100, 120, 150, 200, 300)


def make_load_slider(rates_per_minute: tuple[int, ...], start: int) -> Control:
    stops = {rate: f"{rate / 60:g} orders/s" for rate in rates_per_minute}
    return ORDERS.control("load", "Load", stops, restarts=False, start=start)


topic = partial(
    Figure,
    picture="topic",
    alt="Each partition of a topic is a row of events, which one consumer reads in order.",
)
shop = partial(
    Figure,
    picture="fan-out",
    alt="A shop passes each order to its services, by calls or through a broker's queues.",
)
FIGURES = (
    topic(
        name="consumer-group",
        title="A topic and its consumer group",
        task="Stop a consumer. Who reads its partition now, and from which offset?",
        scenario="group",
        parameters={"idempotent": False},
        controls=(
            CONSUMER,
            COMMITS.control(
                "commit",
                "Commit",
                {0: "every event", **{s: f"every {s} s" for s in (2, 5, 10)}},
                restarts=False,
            ),
        ),
        numbers=(
            Number(name="lag", label="Consumer lag"),
            Number(name="uncommitted", label="Uncommitted"),
            readout("twice", "Charged twice, last crash", most=0),
        ),
        show={"commits": True},
        status="none",
    ),
    shop(
        name="calls-or-events",
        title="Call, or publish an event",
        task="Stop the mail service. Can customers still order? Try both calls and events.",
        scenario="one-of-each",
        parameters={"transport": CALLS},
        controls=(
            STYLE,
            make_running_control("mail", "Mail", "mail"),
            ORDERS.control(
                "load",
                "Load",
                {rate: f"{rate} orders/min" for rate in LOADS_PER_MINUTE},
                restarts=True,
            ),
        ),
        numbers=(LATENCY, ERRORS, BACKLOG),
        status="none",
    ),
    shop(
        name="outbox",
        title="Sell now, charge later",
        task="Cut the link to the broker. For how long can the shop go on selling?",
        scenario="one-of-each",
        parameters={"work_ms": 100},
        controls=(LINK,),
        numbers=(Number(name="outbox", label="In the outbox", source="field", of="unsent"), ERRORS),
        show={"buffer": "Outbox"},
        status="none",
    ),
    shop(
        name="backpressure",
        title="Backpressure",
        task="Payment handles one order per second. What happens to the others?",
        scenario="overload",
        # in step with the shop's retries, payment would leave the queue full only for an instant
        parameters={"transport": QUEUE, "spares": 0, "work_ms": 590},
        controls=(
            BACKPRESSURE,
            make_load_slider((30, 60, 120, 180), 180),
            ROOM.control(
                "room", "Limit", {room: f"{room} orders" for room in range(2, 13)}, start=3
            ),
        ),
        numbers=(
            BACKLOG,
            replace(AGE, label="Oldest unpaid order", most=12),
            replace(ERRORS, label="Refused", most=None),
        ),
        show={"buffer": "Buffer"},
        status="none",
    ),
    Figure(
        name="burst",
        title="Backpressure",
        task="Turn on backpressure, and size both queues. Who is refused, and who waits?",
        alt="Orders wait in the shop's buffer and then in the broker's queue, before payment.",
        scenario="burst",
        controls=(
            BACKPRESSURE,
            *(
                setting.control(
                    label=label, options=range(2, burst.PLACES_MAX + 1)
                ).put_in_picture()
                for setting, label in ((settings.BUFFER, "Buffer"), (ROOM, "Queue"))
            ),
        ),
        numbers=(
            readout("waiting", "Backlog"),
            readout("dropped", "Refused of the burst"),
            replace(
                AGE,
                name="wait",
                label="Longest wait",
                of="longest_us",
                most=burst.PROMISE_S,
                trend=False,
            ),
        ),
        status="none",
        moments={"in-time": ""},
    ),
    Figure(
        name="tracing",
        title="A metric, traces and log lines",
        task="Delay some orders, and find out where they spent their time.",
        picture="traces",
        alt="Each order's trace is a bar of spans, with the newest log lines below.",
        scenario="group",
        parameters={"consumers": 2, "orders_per_minute": 60, "commit_s": 0},
        controls=(SIGN_UP, CONSUMER),
        numbers=(replace(AGE, label="Oldest event (metric)", most=2),),
        status="none",
        moments={"welcomed": "new customer paid", "left": "consumer timed out"},
    ),
    topic(
        name="ordering",
        title="Events that overtake each other",
        task="A new customer opens an account and orders at once. Keep the two events in order.",
        scenario="unordered",
        controls=(
            SIGN_UP,
            switches.BY_KEY.control("key"),
            CHECK_SEQUENCE.control("sequence", "Sequence numbers"),
        ),
        numbers=(LAG,),
        status="guarantees",
    ),
    topic(
        name="dead-letters",
        title="A poison message",
        task="Send an order that no consumer can read. Who else has to wait?",
        moments={"retry": "retry", "dead_letter": "dead letter", "drained": "caught up"},
        scenario="group",
        parameters={"dead_letters": False, "orders_per_minute": 120, "work_ms": 200},
        controls=(
            button("send", "Send poison", "poison"),
            button("repair", "Fix and redeliver", "redrive", repair="yes"),
            switches.DEAD_LETTERS.control("queue"),
        ),
        numbers=(Number(name="worst", label="Largest lag", most=3),),
        show={"dead": True},
        status="none",
    ),
    Figure(
        name="delivery",
        title="At most once, at least once",
        task="Find the consumer that charges every order once, whatever goes wrong.",
        picture="deliveries",
        alt="An order's messages between broker, consumer and bank, and a coin for each charge.",
        status="guarantees",
        scenario="careless",
        controls=(CONSUMERS, MISHAPS),
        moments={"crashed": "crash", "ack_lost": "ack lost", "skipped": "duplicate skipped"},
    ),
    Figure(
        name="flash-sale",
        title="Keep up with a sale, in order",
        task="Keep the wait short and each customer's events in order, within the budget.",
        alt="Events pass from the shop's outbox through a queue or partitions to the consumers. "
        "Below, each customer's events are listed as they were processed.",
        scenario=flash_sale.TOPIC,
        controls=tuple(control.put_in_picture() for control in SALE_CONTROLS),
        numbers=(
            readout("reordered", "Events out of order", drawn=True),
            readout("wait", "Longest wait", "s", drawn=True),
            readout("refused", "Events refused", drawn=True),
        ),
        show={"step_limits": True},
        moments={
            "blocked": "broker full",
            "round_ended": "sale over",
            "in-order": "reordered",
            "in-time": "",
        },
        status="none",
    ),
)
SUBJECTS = (
    Subject(
        "consumer-group",
        title="A consumer group",
        task="Consumers share the orders. Click one to stop it: who takes over its partition?",
        controls=("consumer", make_load_slider((30, 90, 180), 90), "commit"),
        parameters={"idempotent": True},
    ),
    Subject("flash-sale"),
)

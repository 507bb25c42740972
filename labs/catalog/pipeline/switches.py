"""The rules that can be turned off, each with a run that shows what it is for."""

from labs.catalog.pipeline.consumer import AFTER_CHARGE, BEFORE_CHARGE
from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting, Shared

S = 1_000_000
OVERLOAD = {"services": 1, "consumers": 1, "orders_per_minute": 180, "room": 3}
SET_SWITCH = Shared("set_switch", "state", selector="switch")


def switch(name: str, label: str, help: str, without: Counterexample) -> Setting:
    return Setting(name, label, True, help=help, live=SET_SWITCH, without=without)


ACK_AFTER_WORK = switch(
    "ack_after_work",
    "Acknowledge after the work",
    "On: an event is handled at least once. Off: the consumer acknowledges first and "
    "waits until the broker confirms this, so an event is handled at most once.",
    Counterexample("nothing-lost", 10 * S, (at(0, "crash_at", moment=BEFORE_CHARGE),)),
)
IDEMPOTENT = switch(
    "idempotent",
    "Skip duplicates",
    "An idempotent consumer remembers which events it has handled, and skips them when "
    "they are redelivered.",
    Counterexample("effect-once", 10 * S, (at(0, "crash_at", moment=AFTER_CHARGE),)),
)
BY_KEY = switch(
    "by_key",
    "Partition by customer",
    "All events of a customer go to the same partition of the topic. With this off, "
    "events go to the partitions round-robin.",
    Counterexample("in-order", 6 * S, (at(1, "sign_up"),), {"partitions": 2}),
)
DEAD_LETTERS = switch(
    "dead_letters",
    "Dead-letter queue",
    "After its last attempt, an event moves to the dead-letter queue. With this off, the "
    "event is retried for ever.",
    Counterexample("in-time", 12 * S, (at(0, "poison"),)),
)
HOLD_KEY = switch(
    "hold_key",
    "Hold a customer's later events",
    "While a customer has a dead letter, the later events of this customer are put aside too.",
    Counterexample("in-order", 14 * S, (at(0, "poison"), at(9, "redrive"))),
)
BACKPRESSURE = switch(
    "backpressure",
    "Backpressure",
    "If too many events wait for payment, the broker makes the shop wait. If the shop's "
    "buffer is full too, it refuses orders.",
    Counterexample("in-time", 18 * S, parameters=OVERLOAD),
)
SWITCHES = (
    ACK_AFTER_WORK,
    IDEMPOTENT,
    switch(
        "by_id",
        "Recognise duplicates by their id",
        "With this off, a service compares fingerprints: the customer and the amount.",
        Counterexample("nothing-lost", 6 * S, (at(1, "two_coffees"),)),
    ),
    BY_KEY,
    DEAD_LETTERS,
    HOLD_KEY,
    switch(
        "outbox",
        "Transactional outbox",
        "The shop stores each event together with the order, until the broker has it. With "
        "this off, the event waits in memory.",
        Counterexample(
            "nothing-lost",
            8 * S,
            (
                at(1, "crash", node="broker"),
                at(3, "crash", node="shop"),
                at(4, "restart_all"),
            ),
        ),
    ),
    BACKPRESSURE,
)

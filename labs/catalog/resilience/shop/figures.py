"""The figures of the shop's experiments."""

from labs.catalog.resilience.shop import outage, split, wall
from labs.engine.figures import Figure, readout, slider, toggle

UNMARKED = dict.fromkeys(("error-budget", "recovery"), "")
SHOP_FIGURES = (
    Figure(
        name="split",
        picture="split-shop",
        title="Split the shop, and break it",
        task="Split the shop into services. Can it keep selling quickly when Catalogue crashes?",
        alt="Four modules call each other. Those in one process crash together, and calls "
        "between processes cross the network.",
        scenario=split.TOPIC,
        controls=tuple(
            toggle(
                callee,
                label,
                "off",
                "on",
                "off",
                action="set_fallback",
                arg="state",
                args={"callee": callee},
            ).put_in_picture()
            for callee, label in split.FALLBACKS.items()
        ),
        numbers=(
            readout("pages", "Pages lost", drawn=True),
            readout("orders", "Orders lost", drawn=True),
            readout("slowest", "Order takes", "s", decimals=1, drawn=True),
        ),
        moments={
            "toggle_boundary": "new boundary",
            "crash_module": "crash",
            "end_experiment": "restart",
            "round_ended": "{orders} orders lost",
            **UNMARKED,
        },
        status="none",
    ),
    Figure(
        name="be-the-breaker",
        title="Be the circuit breaker",
        task="Start the round. Open the breaker when calls hang, and probe for the recovery.",
        alt="Pages and orders queue for three workers. Orders reach payment through a circuit "
        "breaker, and a timeline shows what became of each customer.",
        scenario=outage.TOPIC,
        controls=(
            toggle(
                "automatic", "Automatic", "off", "on", "off", action="automate_breaker", arg="state"
            ).put_in_picture(),
            slider(
                "threshold",
                "Threshold",
                {failures: f"{failures} in a row" for failures in outage.THRESHOLDS},
                outage.Customers.defaults["threshold"],
                action="set_threshold",
                arg="failures",
            ).put_in_picture(),
            slider(
                "pause",
                "Pause",
                {ms: f"{ms / 1000:g} s" for ms in outage.PAUSES_MS},
                outage.Customers.defaults["pause_ms"],
                action="set_pause",
                arg="ms",
            ).put_in_picture(),
        ),
        numbers=(
            readout("slow", "Kept waiting", drawn=True),
            readout("refused", "Refused needlessly", drawn=True),
            readout("queue", "Queue", drawn=True),
        ),
        moments={
            "start_round": "round begins",
            "move_breaker": "",
            "workers_blocked": "calls hang",
            "breaker_opened": "breaker opens",
            "breaker_closed": "breaker closes",
            "round_ended": "round over",
            **UNMARKED,
        },
        status="none",
    ),
    Figure(
        name="wall",
        title="A wall through the workers",
        task="Drag the wall so that every order survives slow reviews. What does it cost pages?",
        alt="A wall divides ten workers between pages, which wait for reviews, and orders, which "
        "wait for payment. Rows of customers show who was served before and during the fault.",
        scenario=wall.TOPIC,
        controls=(
            slider(
                "wall",
                "Wall",
                {
                    pages: f"{pages} for pages, {wall.WORKERS - pages} for orders"
                    if pages
                    else "No wall"
                    for pages in range(wall.WORKERS)
                },
                wall.NO_WALL,
                action="move_wall",
                arg="workers",
            ).put_in_picture(),
        ),
        numbers=(
            readout("orders", "Orders refused", drawn=True),
            readout("pages", "Early pages refused", drawn=True),
        ),
        moments={
            "open_shop": "shop opens",
            "move_wall": "wall moved",
            "round_ended": "{orders} orders refused",
            **UNMARKED,
        },
        status="none",
    ),
)

"""The figure in which the reader spreads the news of a sale within a budget of messages."""

from labs.catalog.gossip.switches import ANTI_ENTROPY
from labs.engine.figures import Figure, readout, slider

STOPS = range(1, 6)
SALES_FIGURE = Figure(
    name="sold-out",
    title="Spreading a rumour",
    task="Sell the last jacket, and tell all 30 nodes within the budget. Tap a node to stop it.",
    alt="A rumour spreads from the owner to thirty replicas of the stock. A bar compares the "
    "messages of each sale with a budget.",
    scenario="sold-out",
    controls=(
        slider(
            "fan-out",
            "Fan-out",
            {count: f"{count} peer{'s' * (count > 1)}" for count in STOPS},
            2,
            action="set_peers",
            arg="fan_out",
        ).put_in_picture(),
        slider(
            "rounds",
            "Each node gossips for",
            {count: f"{count} round{'s' * (count > 1)}" for count in STOPS},
            5,
            action="set_rounds",
            arg="rounds",
        ).put_in_picture(),
        ANTI_ENTROPY.control("anti-entropy", restarts=False, start=False).put_in_picture(),
    ),
    numbers=(
        readout("stale", "Stale replicas", drawn=True),
        readout("sent", "Messages sent", drawn=True),
        readout("took", "Rounds until all know", drawn=True),
    ),
    status="none",
    moments={
        "set": "sold",
        "converged": "all know",
        "crash": "{node} stopped",
        "restart": "{node} started",
        "set_peers": "",
        "set_rounds": "",
        "convergence": "",
    },
)

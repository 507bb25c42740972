"""One figure for each experiment. Their pictures draw the controls and the numbers."""

from functools import partial

from labs.catalog.tradeoffs.moves import BACKOFF, MIXED, REBOOT, RETRIES, SESSIONS, R, W
from labs.engine.figures import Figure, readout, toggle
from labs.engine.subjects import Subject

score = partial(readout, drawn=True)

FIGURES = (
    Figure(
        name="basket",
        title="Read from a lagging replica",
        task="Add the mug, and drag Ana's reloads between replicas. Can you meet the limits?",
        alt="Time runs down below three replicas, which get Ana's mug one after another. Each of "
        "her six reloads shows the basket of the replica that it asks.",
        scenario="basket",
        controls=(SESSIONS.control().put_in_picture(),),
        numbers=(
            score("stale", "Stale reads"),
            score("leader", "Reads on the leader"),
            score("waited", "Ana's total wait", "s", decimals=1),
        ),
        moments={
            "start_round": "mug added",
            "route_reload": "reload moved",
            "round_ended": "{stale} stale",
        },
        status="none",
    ),
    Figure(
        name="quorum",
        title="Make two quorums overlap",
        task="Drag the write and the read wider. Can you meet the limits while s5 reboots?",
        alt="Mia's write covers five replicas from the left, and Ben's read covers them from the "
        "right. Each replica shows its price.",
        scenario="quorum",
        controls=tuple(setting.control().put_in_picture() for setting in (W, R, REBOOT)),
        numbers=(
            score("price", "The price that Ben sees"),
            score("write", "Write latency", "ms"),
            score("read", "Read latency", "ms"),
        ),
        moments={"start_round": "price cut", "round_ended": "Ben sees ${price}"},
        status="none",
    ),
    Figure(
        name="partition",
        title="Refuse or risk",
        task="Cut the link, and choose what Washington answers alone. Can you meet both limits?",
        alt="Frankfurt and Washington each hold a copy of the price and the stock. Below each "
        "record are its customers, with the answers that they got.",
        scenario="partition",
        controls=(
            toggle(
                "link",
                "Cut the link",
                "connected",
                "cut",
                "connected",
                action="set_link",
                arg="state",
            ).put_in_picture(),
        ),
        numbers=(
            score("errors", "Errors"),
            score("stale", "Stale reads"),
            score("twice", "Given out twice"),
        ),
        moments={
            "start_round": "shop open",
            "set_answer": "{record}: {source}",
            "round_ended": "errors: {errors}",
        },
        status="none",
    ),
    Figure(
        name="storm",
        title="Cause and end a retry storm",
        task="Stall the database. Can retries serve every customer without a long wait?",
        alt="Customers send queries into a database's queue, where they stay after a timeout. A "
        "chart shows the length of the queue in this try and earlier ones.",
        scenario="storm",
        controls=(RETRIES.control().put_in_picture(), BACKOFF.control("backoff").put_in_picture()),
        numbers=(
            score("errors", "Customers who got an error"),
            score("wasted", "Wasted queries"),
            score("slowest", "Longest wait", "s", decimals=1),
        ),
        moments={
            "start_round": "stall",
            "stall_ended": "stall over",
            "round_ended": "{errors} failed",
        },
        status="none",
    ),
    Figure(
        name="balancer",
        title="Be the load balancer",
        task="Choose a server for each request. Can you beat both algorithms?",
        picture="be-the-balancer",
        alt="Requests pile up on your three servers, of which one is slow. Round robin and least "
        "connections distribute the same requests over servers of their own.",
        scenario="balancer",
        controls=(MIXED.control().put_in_picture(),),
        numbers=(
            score("you", "Your longest wait", "s"),
            score("robin", "Longest wait with round robin", "s"),
            score("least", "Longest wait with least connections", "s"),
        ),
        moments={
            "start_round": "new round",
            "send_request": "{server}",
            "round_ended": "longest: {you} s",
        },
        status="none",
    ),
)
SUBJECTS = (
    Subject(
        "fleet",
        task="Stop one of the shop's servers. Can the others serve everybody, within the budget?",
    ),
)

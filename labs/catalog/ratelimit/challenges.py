"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from labs.catalog.ratelimit.goals import (
    AT_ONCE_MS,
    SERVED_PERCENT,
    DoubleBurst,
    GoodServedFor,
    LetBurstsThrough,
    LoseCounter,
    OneLimit,
    SurviveFlood,
    TameGreedy,
)
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

SERVED = f"Keep {SERVED_PERCENT} % of the good users' requests served for {GoodServedFor.seconds} s"
CHALLENGES = (
    Challenge(
        name="tame-greedy",
        title="Tame a greedy client",
        goal=TameGreedy,
        scenario="greedy",
        brief=f"One client sends 500 requests per second, and all clients share one limit. "
        f"{SERVED}.",
        hints=(
            "The panel with the counters shows whose requests share a limit.",
            "A higher limit helps the greedy client most.",
            "Give each user a limit of their own.",
        ),
        solution=(at(2, "count_by", by="user"),),
        near_miss=(at(2, "set_limit", requests=400),),
        panels=("Counters",),
    ),
    Challenge(
        name="double-burst",
        title="Expose the double burst",
        goal=DoubleBurst,
        scenario="fixed",
        brief="A fixed window lets 200 requests pass in 2 s. Send bursts so that 300 requests or "
        "more pass within 2 s.",
        hints=(
            "The windows begin at 0 s, 2 s, 4 s and so on. What happens to the count there?",
            "Pause the run, so that you can send a burst at the right moment.",
            "Send 150 requests just before 4 s, and 150 more just after it.",
        ),
        solution=(
            at(3.9, "burst", client="greedy", requests=150),
            at(4.05, "burst", client="greedy", requests=150),
        ),
        near_miss=(
            at(4.1, "burst", client="greedy", requests=150),
            at(4.25, "burst", client="greedy", requests=150),
        ),
        controls=(form("Send a burst", "burst", client="greedy"),),
        panels=("The busiest window",),
    ),
    Challenge(
        name="bursts-through",
        title="Let bursts through and keep the mean",
        goal=LetBurstsThrough,
        scenario="bursts",
        brief=f"Good users send 12 requests at once and then pause. {SERVED}, each within "
        f"{AT_ONCE_MS} ms. The limit stays at 10 requests per second for each user.",
        hints=(
            "A window refuses a burst even if nothing came before it.",
            "One algorithm lets a user save up for a burst. The bucket's capacity sets the "
            "largest burst.",
            "A leaky bucket accepts the same burst. When does its last request pass?",
        ),
        solution=(
            at(1, "set_rule", rule="token-bucket"),
            at(1, "set_bucket", requests=50),
        ),
        near_miss=(
            at(1, "set_rule", rule="leaky-bucket"),
            at(1, "set_bucket", requests=50),
        ),
    ),
    Challenge(
        name="survive-flood",
        title="Keep good users served in a flood",
        goal=SurviveFlood,
        scenario="flood",
        brief=f"From 4 s on 900 requests per second come from 2,000 addresses. {SERVED} during the "
        f"flood.",
        hints=(
            "How many requests does a single address of the flood send?",
            "Some good users are in the networks 4 and 5, from which the flood comes as well.",
            "The flood has no accounts. Which limit applies to it if each user has their own?",
        ),
        solution=(at(5, "count_by", by="user"),),
        near_miss=(
            at(5, "block", network=4, state="blocked"),
            at(5, "block", network=5, state="blocked"),
            at(5, "block", network=6, state="blocked"),
        ),
        panels=("Counters",),
    ),
    Challenge(
        name="one-limit",
        title="One limit for three gateways",
        goal=OneLimit,
        scenario="alone",
        brief="Three gateways let three times the limit pass. Let them keep the limit of 100 "
        f"requests per second together, for {OneLimit.seconds} s.",
        hints=(
            "Each gateway sees a third of the requests. What does it know of the others?",
            "The counter has nothing to do yet.",
            "Turn on the shared counter for all gateways.",
        ),
        solution=(at(2, "set_switch", switch="shared", state="on"),),
        near_miss=(at(2, "set_limit", requests=33),),
    ),
    Challenge(
        name="lose-the-counter",
        title="Live without the counter",
        goal=LoseCounter,
        scenario="counter-lost",
        brief=f"The counter of three gateways stops at 4 s, and nobody starts it again. {SERVED} "
        f"without it.",
        hints=(
            "If everybody passes, the service has too much to do. If nobody passes, it has "
            "nothing to do.",
            "A gateway can count without asking anybody.",
            "Three times a small limit is still less than the service can bear.",
        ),
        solution=(at(5, "set_switch", switch="shared", state="off"),),
        near_miss=(at(5, "without_counter", then="nobody passes"),),
    ),
)

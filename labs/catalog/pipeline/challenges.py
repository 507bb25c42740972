"""What students are asked to bring about in the shop. `goals` judges it."""

from labs.catalog.pipeline import goals, switches
from labs.catalog.pipeline.consumer import AFTER_CHARGE, BEFORE_CHARGE
from labs.catalog.pipeline.settings import CONSUMERS
from labs.engine.actions import at
from labs.engine.goals import Challenge

CRASHES = (at(4, "crash_at", moment=BEFORE_CHARGE), at(12, "crash_at", moment=AFTER_CHARGE))
DRAIN = (switches.DEAD_LETTERS.at(2, True), at(11, "redrive"))
CHALLENGES = (
    Challenge(
        name="mail-can-wait",
        title="Sell while mail is down",
        goal=goals.MailCatchesUp,
        scenario="steady",
        brief=f"Let the shop accept {goals.MISSED} orders while the mail service is stopped. Then "
        "get a mail to each of these customers.",
        hints=(
            "Choose the node mail and stop it.",
            "The panel Broker shows how far mail is behind.",
            "Start mail again. It continues from its offsets.",
        ),
        solution=(at(1, "crash", node="mail"), at(7, "restart", node="mail")),
        near_miss=(at(1, "crash", node="mail"), at(3, "restart", node="mail")),
        panels=("Broker",),
    ),
    Challenge(
        name="payment-first",
        title="Payment before account",
        goal=goals.PaymentFirst,
        scenario="unordered",
        brief="Make the bank refuse a payment because its account is not there yet. Then turn on a "
        "rule that prevents this, and let another new customer pay.",
        hints=(
            "The action “New customer” makes two events. Which consumers get them?",
            "A topic keeps the order only within one partition.",
            "Turn on “Partition by customer”.",
        ),
        solution=(at(2, "sign_up"), switches.BY_KEY.at(6, True), at(7, "sign_up")),
        near_miss=(at(2, "sign_up"), at(7, "sign_up")),
        controls=("by_key", "idempotent", "sign_up"),
    ),
    Challenge(
        name="exactly-once",
        title="Charge exactly once",
        goal=goals.ExactlyOnce,
        scenario="careless",
        brief="Use “Crash in the next order” twice: before the charge, and later after the charge. "
        "Both orders must be delivered again, and each must be charged exactly once.",
        hints=(
            "Change the rules before the first crash.",
            "An event that is acknowledged before the work is never redelivered.",
            "Turn on “Acknowledge after the work” and “Skip duplicates”.",
        ),
        solution=(switches.ACK_AFTER_WORK.at(1, True), switches.IDEMPOTENT.at(2, True), *CRASHES),
        near_miss=(switches.ACK_AFTER_WORK.at(1, True), *CRASHES),
    ),
    Challenge(
        name="fewest-consumers",
        title="Keep up with the fewest consumers",
        goal=goals.FewestConsumers,
        scenario="sale",
        brief=f"{goals.SALE_PER_MINUTE} orders arrive per minute. Keep the backlog of payment at "
        f"{goals.LAG_MAX} or less for {goals.CHARGES} charges, with the fewest consumers that can "
        "do so for ever.",
        hints=(
            "The column “Last attempt” in the panel Delays shows how long a consumer needs.",
            "Divide the orders per second by what one consumer handles in a second, and round up.",
            "An old backlog shrinks slowly. Use six consumers until it is gone, then three.",
        ),
        solution=(CONSUMERS.at(2, 3),),
        near_miss=(CONSUMERS.at(2, 6),),
        panels=("Broker", "Delays"),
    ),
    Challenge(
        name="drain-poison",
        title="Drain a poison message, and keep the order",
        goal=goals.DrainPoison,
        scenario="poison",
        brief="Ana's first order blocks its partition. Move it to the dead-letter queue. Then get "
        "all her orders charged, in the order in which she placed them.",
        hints=(
            "What happens to Ana's second order when the first is put aside?",
            "Turn on “Hold a customer's later events” first, then “Dead-letter queue”.",
            "Wait for the dead letter. Then redeliver the dead letters, with the repair.",
        ),
        solution=(switches.HOLD_KEY.at(1, True), *DRAIN),
        near_miss=DRAIN,
        figure="dead-letters",
    ),
)

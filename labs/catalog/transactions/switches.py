"""The rules that can be turned off, each with a run that shows what it is for."""

from labs.catalog.transactions.database import REPEATABLE_READ, SERIALIZABLE
from labs.catalog.transactions.server import AFTER, HALFWAY
from labs.catalog.transactions.stories import ORDER, TWO_SHARDS
from labs.engine.actions import ScriptEntry, at
from labs.engine.settings import Counterexample, Setting


def counterexample(
    invariant: str, story: str, *script: ScriptEntry, level: str = SERIALIZABLE
) -> Counterexample:
    return Counterexample(invariant, 10_000_000, script, {"story": story, "isolation": level})


HANG_HALFWAY = at(0, "hang", point=HALFWAY)
REBOOT = at(3.5, "reboot", node="decider")
LATE_PAYMENT = (at(0.5, "pause", node="payment"), at(6, "resume", node="payment"))

SWITCHES = (
    Setting(
        "write_at_commit",
        "Database: write all at the commit",
        True,
        help="The changes of a transaction reach the disk together, and not one by one.",
        without=counterexample("money-adds-up", "payment", HANG_HALFWAY, REBOOT),
    ),
    Setting(
        "sync_commit",
        "Database: sync before acknowledging",
        True,
        help="A commit is safely on disk before the client hears of it.",
        without=counterexample("durable", "payment", REBOOT),
    ),
    Setting(
        "first_committer_wins",
        "Database: first committer wins",
        True,
        help="From repeatable read on, the second of two concurrent writers of a row aborts.",
        without=counterexample("serial-order", "lost sale", level=REPEATABLE_READ),
    ),
    Setting(
        "check_reads",
        "Database: validate the read set",
        True,
        help="At serializable, a writer aborts if what it read has changed since.",
        without=counterexample("serial-order", "missing vet"),
    ),
    Setting(
        "check_searches",
        "Database: check for phantoms",
        True,
        help="At serializable, a writer also aborts if its search would now find another row.",
        without=counterexample("serial-order", "double booking"),
    ),
    Setting(
        "sync_vote",
        "Shards: sync before voting yes",
        True,
        help="A yes vote is safely on disk before the shard sends it.",
        without=counterexample(
            "one-outcome",
            TWO_SHARDS,
            at(0, "hang", point=AFTER),
            at(3.4, "reboot", node="shard-2"),
            REBOOT,
        ),
    ),
    Setting(
        "sync_decision",
        "Shards: sync the decision",
        True,
        help="The coordinator has a commit safely on disk before it tells anybody.",
        without=counterexample(
            "one-outcome", TWO_SHARDS, HANG_HALFWAY, at(0, "cut", a="shard-1", b="shard-2"), REBOOT
        ),
    ),
    Setting(
        "lock_rows",
        "Shards: lock until the decision",
        True,
        help="A shard that has prepared a change votes no on other changes of the row.",
        without=counterexample("money-adds-up", TWO_SHARDS, at(0.3, "play_story")),
    ),
    Setting(
        "wait_in_doubt",
        "Shards: wait when in doubt",
        True,
        help="A shard that voted yes never decides alone. With this off, it aborts after a "
        "timeout.",
        without=counterexample("one-outcome", TWO_SHARDS, HANG_HALFWAY),
    ),
    Setting(
        "ask_other_shard",
        "Shards: ask each other",
        True,
        help="A shard in doubt also asks the other shard, which may know the outcome.",
        without=counterexample("short-locks", TWO_SHARDS, HANG_HALFWAY),
    ),
    Setting(
        "store_saga",
        "Saga: store its state",
        True,
        help="The coordinator has the state of an order safely on disk before each request.",
        without=counterexample("whole-orders", ORDER, HANG_HALFWAY, REBOOT),
    ),
    Setting(
        "idempotent_steps",
        "Saga: idempotent steps",
        True,
        help="A service that is asked again answers again, and does not repeat the step.",
        without=counterexample("steps-once", ORDER, *LATE_PAYMENT),
    ),
    Setting(
        "compensate_unanswered",
        "Saga: compensate a step without an answer",
        True,
        help="A step that ends in a timeout may have happened, so it is compensated too.",
        without=counterexample("whole-orders", ORDER, *LATE_PAYMENT),
    ),
    Setting(
        "remember_compensations",
        "Saga: remember an early compensation",
        True,
        help="A service refuses a step that arrives after its own compensation.",
        without=counterexample(
            "whole-orders",
            ORDER,
            at(0, "slow_link", a="coordinator", b="payment", ms=5000),
            at(3, "heal"),
        ),
    ),
)

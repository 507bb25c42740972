"""The rules that can be turned off, each with a seed and script under which its absence shows, and
its presence does not.
"""

from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting

CUT_ROUTER_OFF = (at(1, "cut", a="r2", b="m1"),)
JOIN = at(1.5, "add_shard", node="spare")

SWITCHES = (
    Setting(
        "dual_reads",
        "Dual reads",
        True,
        help="While keys move, a read that finds nothing at the new owner asks the old one.",
        without=Counterexample("no-stale-read", 4_000_000, (JOIN,)),
    ),
    Setting(
        "fencing",
        "Fencing by epoch",
        True,
        help="A shard refuses what is not its own by its map, so a router with a stale map cannot "
        "use the old owner.",
        without=Counterexample("no-stale-read", 8_000_000, (*CUT_ROUTER_OFF, JOIN)),
    ),
    Setting(
        "ack_before_delete",
        "Acknowledge before delete",
        True,
        help="The old owner deletes a key only when the new one has it on disk.",
        without=Counterexample(
            "no-key-lost", 6_000_000, (JOIN, at(1.7, "crash", node="s5"), at(2.2, "restart_all"))
        ),
    ),
    Setting(
        "newer_wins",
        "The newer version wins",
        True,
        help="A key that arrives does not overwrite what was written at its new owner meanwhile.",
        without=Counterexample(
            "no-key-lost",
            8_000_000,
            (JOIN,),
            {"rate_per_s": 400, "reads_percent": 50, "keys_per_s": 10},
        ),
    ),
)

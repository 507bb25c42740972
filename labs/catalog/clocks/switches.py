"""The rules that can be turned off, each with a run that shows what it is for."""

from labs.catalog.clocks.scenarios import QUEEN, QUIET
from labs.engine.actions import ScriptEntry, at
from labs.engine.settings import Counterexample, Setting


def counterexample(invariant: str, *script: ScriptEntry) -> Counterexample:
    return Counterexample(invariant, 12_000_000, script, QUIET)


SWITCHES = (
    Setting(
        "lamport_catches_up",
        "Lamport clocks merge on receipt",
        True,
        help="A receiver takes the larger of its own number and that of the message, and adds one.",
        without=counterexample("lamport-order", QUEEN),
    ),
    Setting(
        "vector_catches_up",
        "Vector clocks merge on receipt",
        True,
        help="A receiver takes the larger count for each server from the message.",
        without=counterexample("vector-exact", QUEEN),
    ),
    Setting(
        "hybrid_catches_up",
        "Hybrid clocks merge on receipt",
        True,
        help="A receiver keeps the time of a message from a faster clock, and counts from there.",
        without=counterexample("hybrid-order", QUEEN),
    ),
    Setting(
        "sync_events",
        "Sync each event to disk",
        True,
        help="Clocks and data are on disk before a message leaves, so a power cut cannot set them "
        "back.",
        without=counterexample(
            "lamport-order",
            QUEEN,
            at(2, "power_loss", node="A"),
            at(3, "restart", node="A"),
            at(3.5, "write", node="A", title="Nap"),
        ),
    ),
    Setting(
        "resend",
        "Retransmit periodically",
        True,
        help="A server repeats its data every few seconds, because a message may have been lost.",
        without=counterexample(
            "convergence", at(0, "partition", nodes=["C"]), QUEEN, at(2, "heal")
        ),
    ),
    Setting(
        "check_version",
        "Optimistic locking",
        True,
        help="A server refuses a write that names another version than the one it has.",
        without=counterexample(
            "no-stale-write", QUEEN, at(2, "write_if", node="B", title="Tiger", version=0)
        ),
    ),
    Setting(
        "causal_delivery",
        "Causal delivery",
        True,
        help="A server holds a transaction back until it has all transactions that the sender had "
        "before.",
        without=counterexample(
            "causal-order",
            at(0, "cut", a="A", b="C"),
            at(0.5, "deposit", node="A"),
            at(2, "spend", node="B"),
            at(4, "heal"),
        ),
    ),
)

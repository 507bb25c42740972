"""The rules that can be turned off, each with a run that shows what it is for."""

from labs.catalog.locks import scenarios as s
from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting, Shared

TURN = Shared({True: "turn_on", False: "turn_off"}, selector="rule")

SWITCHES = (
    Setting(
        "locking",
        "Take a lock",
        True,
        help="A worker locks a row before it reads it, and releases the lock after its write.",
        live=TURN,
        without=Counterexample("one-buyer", 12_000_000, parameters=s.LEASE_ONLY),
    ),
    Setting(
        "compare_and_set",
        "Compare and set",
        True,
        help="The store refuses a write if the row has changed since the worker read it.",
        live=TURN,
        without=Counterexample("one-buyer", 12_000_000, parameters={"locking": False}),
    ),
    Setting(
        "leases",
        "Leases expire",
        True,
        help="A lock that is not renewed goes to the next worker. With this off, a worker that "
        "has stopped keeps its lock.",
        live=TURN,
        without=Counterexample("work-goes-on", 26_000_000, (at(2, "crash", node="Ana"),), s.FENCED),
    ),
    Setting(
        "renewal",
        "Renew the lease",
        True,
        help="A worker renews its lease while it works, so its work can take longer than a lease.",
        live=TURN,
        without=Counterexample("one-at-a-time", 12_000_000, parameters=s.LONG_WORK),
    ),
    Setting(
        "monotonic",
        "Monotonic clock",
        True,
        help="A lock server measures leases on its monotonic clock, which nobody can set. With "
        "this off, it uses the wall clock, so a jump ahead ends a lease early.",
        live=TURN,
        without=Counterexample(
            "one-buyer", 12_000_000, (at(1.5, "clock_skew", node="lock1", ms=10_000),), s.LEASE_ONLY
        ),
    ),
    Setting(
        "fencing",
        "Fencing tokens",
        True,
        help="The store refuses a token that is lower than the highest that it has seen.",
        live=TURN,
        without=Counterexample(
            "one-at-a-time", 12_000_000, (at(0, "freeze", node="Ana", seconds=6),), s.FENCED
        ),
    ),
    Setting(
        "fence_reads",
        "Check the tokens of reads",
        True,
        help="The store also remembers the token of a read. With this off, the former holder "
        "can write after the new holder has read.",
        live=TURN,
        without=Counterexample(
            "one-buyer", 12_000_000, (at(0, "freeze", node="Ana", seconds=4),), s.FENCED
        ),
    ),
    Setting(
        "remember",
        "Keep locks on disk",
        True,
        help="After a restart, a lock server still knows its holders and its tokens.",
        live=TURN,
        without=Counterexample(
            "one-buyer", 12_000_000, (at(2, "reboot", node="lock1"),), s.LONG_WORK
        ),
    ),
    Setting(
        "majority",
        "A majority grants the lock",
        True,
        help="A worker needs more than half of the lock servers. With this off, one is enough.",
        live=TURN,
        without=Counterexample("one-buyer", 12_000_000, (at(0, "split"),), s.QUORUM),
    ),
    Setting(
        "ordering",
        "Lock ordering",
        True,
        help="All workers lock accounts in alphabetical order. With this off, each "
        "begins with its own account.",
        live=TURN,
        without=Counterexample("no-deadlock", 12_000_000, parameters=s.TRANSFERS),
    ),
    Setting(
        "time_outs",
        "Lock timeouts",
        True,
        help="A worker that waits too long releases all its locks and retries later.",
        live=TURN,
        without=Counterexample(
            "no-deadlock", 12_000_000, parameters=s.CROSSED | {"time_outs": True}
        ),
    ),
    Setting(
        "detection",
        "Deadlock detection",
        True,
        help="A lock server that finds a cycle in the wait-for graph aborts one worker.",
        live=TURN,
        without=Counterexample(
            "no-deadlock", 12_000_000, parameters=s.CROSSED | {"detection": True}
        ),
    ),
)
RULES = {switch.name: switch for switch in SWITCHES}
TITLES = {switch.name: switch.label for switch in SWITCHES}

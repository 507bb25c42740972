"""Named starts. The rules protect each other, so each scenario turns off those that would hide
what it shows.
"""

from typing import Any

from labs.engine.actions import at
from labs.engine.definition import Scenario

FENCED: dict[str, Any] = {"compare_and_set": False, "time_outs": False, "detection": False}
LEASE_ONLY = FENCED | {"fencing": False}
NO_LOCK = LEASE_ONLY | {"locking": False}
LONG_WORK = LEASE_ONLY | {"work_ms": 4000, "round_s": 7}
SINGLE_SALE = LEASE_ONLY | {"work_ms": 1300, "pause_s": 1}
QUORUM = LEASE_ONLY | {"lock_servers": 3, "round_s": 6}
TRANSFERS = FENCED | {"job": "transfers", "work_ms": 1500, "round_s": 12}
CROSSED = TRANSFERS | {"ordering": False}
BY_HAND = CROSSED | {"job": "manual", "workers": 4, "work_ms": 600, "latency_ms": 60}

SCENARIOS = (
    Scenario(
        name="race",
        title="A race condition",
        parameters=NO_LOCK,
        why="Ana and Ben both read “1 left” within two seconds, and both get the jacket.",
    ),
    Scenario(
        name="lease",
        title="A lock with a lease",
        parameters=LEASE_ONLY,
        why="Ana gets the lock first. Ben waits, and then reads that the jacket is sold out.",
    ),
    Scenario(
        name="fencing",
        title="A pause, and fencing tokens",
        parameters=FENCED,
        script=(at(0, "freeze", node="Ana", seconds=6),),
        why="Ana freezes with token 1. Ben buys with token 2 before she wakes up.",
    ),
    Scenario(
        name="forgetful",
        title="A lock server without a disk",
        parameters=LONG_WORK | {"remember": False},
        why="Ben waits while Ana works for four seconds. That is time enough to restart lock "
        "server 1.",
    ),
    Scenario(
        name="quorum",
        title="Three lock servers",
        parameters=QUORUM,
        why="All three servers hear Ana first, so the votes are not split.",
    ),
    Scenario(
        name="deadlock",
        panel="Wait-for graph",
        title="Deadlock between two transfers",
        parameters=CROSSED,
        why="Ben locks account B before Ana asks for it, so the first round ends in a cycle.",
    ),
    Scenario(
        name="single-sale",
        title="One sale with a pause",
        parameters=SINGLE_SALE,
        speed=1.5,
        why="Ana pauses for a second, and still writes before her lease expires.",
    ),
    Scenario(
        name="by-hand",
        panel="Wait-for graph",
        title="Four transfers by hand",
        parameters=BY_HAND,
        why="Nothing happens until you take a lock or start all transfers.",
    ),
)

"""The data for tests/engine/test_every_lab.py."""

from labs.catalog.locks import LAB
from labs.catalog.locks import scenarios as s
from labs.catalog.locks.challenges import FREEZE, REBOOT
from labs.catalog.locks.lock_client import LockClient
from labs.catalog.locks.lock_server import LockServer
from labs.catalog.locks.store import Store
from labs.catalog.locks.worker import Worker
from labs.engine.actions import at
from labs.engine.contract import Attempt, Contract, Edit, Trial

S = 1_000_000
STOP = at(2, "crash", node="Ana")
POWER_CUT = [at(2, "power_loss", node="lock1"), at(2, "restart", node="lock1")]
# lock1 counts ahead while it is alone, grants once with lock2, and stops.
UNEVEN_COUNTS = [
    at(0, "partition", nodes=["lock2", "lock3"]),
    at(12, "heal"),
    at(12, "crash", node="lock3"),
    at(18, "crash", node="lock1"),
    at(18, "restart", node="lock3"),
]

MUTANTS = [
    Edit("grants a lock that is held", "one-at-a-time", Trial(28, [], s.LEASE_ONLY),
         LockServer.on_acquire, "if not lock.holder:", "if True:"),
    Edit("gives every holder the same token", "one-at-a-time", Trial(28, [FREEZE], s.FENCED),
         LockServer.hand_over, "lock.token + 1", "1"),
    Edit("ignores renewals", "one-at-a-time", Trial(28, [], s.LONG_WORK),
         LockServer.on_renew, "self.extend(key, ctx)", "pass"),
    Edit("lets a waiter release the holder's lock", "one-at-a-time",
         Trial(28, [], s.LONG_WORK | {"time_outs": True, "wait_s": 1}),
         LockServer.end, "lock.holder == worker", "lock.holder"),
    Edit("does not sync a grant", "one-buyer",
         Trial(28, POWER_CUT, s.LONG_WORK),
         LockServer.put, "ctx.sync()", "pass"),
    Edit("takes one vote of three for a majority", "one-buyer",
         Trial(28, [at(0, "split")], s.QUORUM),
         LockClient.quorum, "config.majority", "config.majority - 1"),
    Edit("does not remember the highest token", "one-buyer", Trial(28, [FREEZE], s.FENCED),
         Store.passes_fence, "max(token, row.token)", "0"),
    Edit("does not raise the version", "one-buyer", Trial(28, [], {"locking": False}),
         Store.change, "row.version + 1", "row.version"),
    Edit("sells from an empty shelf", "one-buyer", Trial(28, [], s.FENCED),
         Worker.on_value, "<= 0", "< 0"),
    Edit("serves a repeated write again", "one-buyer",
         Trial(28, [at(0, "duplicating_link", a="Ana", b="store", percent=100)], s.FENCED),
         Store.on_message, "<= last.serial", "< last.serial"),
    Edit("compares only the first row", "books-balance",
         Trial(28, [], {"job": "transfers", "workers": 3, "locking": False}),
         Store.on_write, "versions != body.versions", "versions[0] != body.versions[0]"),
    Edit("does not sort its locks", "no-deadlock", Trial(28, [], s.TRANSFERS),
         Worker.order_keys, "sorted(job.keys)", "job.keys"),
    Edit("finds only circles of two", "no-deadlock",
         Trial(28, [], s.CROSSED | {"detection": True, "workers": 3}),
         LockServer.on_acquire, "if circle and", "if len(circle) == 2 and"),
    Edit("starts no lease after a restart", "work-goes-on", Trial(28, [STOP, REBOOT], s.FENCED),
         LockServer.on_start, "self.extend(key, ctx)", "pass"),
    Edit("refuses the token that it saw last", "work-goes-on", Trial(28, [], s.FENCED),
         Store.passes_fence, "token < row.token", "token <= row.token"),
    Edit("counts tokens anew when a lock is free", "mutual exclusion",
         Trial(28, [at(4.5, "crash", node="Ana")], s.LEASE_ONLY),
         LockServer.hand_over, "Lock(token=lock.token)", "Lock()"),
    Edit("does not store a confirmed token", "mutual exclusion",
         Trial(28, UNEVEN_COUNTS, s.QUORUM),
         LockServer.on_confirm, "replace(lock, token=body.token)", "lock"),
]  # fmt: skip


SAFE = {
    "all rules": {},
    "tokens alone": s.FENCED | {"lease_ms": 1500, "workers": 3},
    "tokens of a quorum": s.FENCED | {"lease_ms": 1500, "workers": 3, "lock_servers": 3},
    "compare and set alone": {"locking": False, "job": "transfers", "workers": 3},
    "ordering": s.TRANSFERS | {"workers": 3, "lock_servers": 3},
    "detection": s.CROSSED | {"workers": 3, "detection": True},
}
FAULTS = [
    at(0, "chaos", per_minute=50),
    at(0, "duplicating_link", a="Ana", b="store", percent=50),
    at(0, "reordering_link", a="Ben", b="lock1", ms=500),
    *(at(second, "freeze", node="holder", seconds=4) for second in (2, 12, 22)),
    at(40, "chaos", per_minute=0),
    at(44, "heal"),
]


def work_goes_on(played):
    assert (played.notes("sold") + played.notes("transferred"))[-1].t_us > 55 * S
    assert all(one.t_us > 44 * S for one in played.simulation.operations.values())


def timing_does_not_matter(challenge):
    name = challenge.name
    for shift_us in (-700_000, 700_000):
        script = [(at_us + shift_us, *command) for at_us, *command in challenge.solution]
        yield Attempt(f"{name} {shift_us:+} us", name, 36, script, reaches=1)
    yield Attempt(f"{name} by waiting", name, 120, [])
    yield Attempt(f"{name} by waiting after the near miss", name, 120, challenge.near_miss)


RACE = next(one for one in LAB.challenges if one.name == "close-the-race").solution[:1]

CONTRACT = Contract(
    breaks={"race": {"one-buyer"}, "deadlock": {"no-deadlock"}},
    scenario_seconds=20,
    attempts=[
        *(one for challenge in LAB.challenges for one in timing_does_not_matter(challenge)),
        Attempt("timeouts", "free-the-deadlock", 60, [at(7, "turn_on", rule="time_outs")], 1),
        Attempt("ordering, too late", "free-the-deadlock", 60, [at(7, "turn_on", rule="ordering")]),
        Attempt("a race is no broken lease", "break-the-lease", 20, RACE, reaches=0),
    ],
    mutants=MUTANTS,
    faults={name: [Trial(70, FAULTS, SAFE[name], seed) for seed in range(5)] for name in SAFE},
    check_recovery=work_goes_on,
)

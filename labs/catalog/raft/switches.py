"""The rules that can be turned off, each with a seed and script under which its absence shows, and
its presence does not.

Parameters differ from the default only where that makes the exposure quick to see; the tests run
each script both ways.
"""

from labs.engine.actions import at
from labs.engine.settings import Counterexample, Setting, Shared

CUT_LEADER_OFF = at(2, "partition", nodes=["leader", "any-follower"])
EXTENSION = Shared("set_extension", "state", selector="extension")

SWITCHES = (
    Setting(
        "randomised_timeouts",
        "Randomised timeouts",
        True,
        help="Each server draws a random timeout for each election, so that one times out "
        "first (§5.2).",
        without=Counterexample(
            "leader-in-time", 8_000_000, parameters={"jitter_ms": 0, "clients": 0}, seed=0
        ),
    ),
    # Figure 8, step by step: n2 and n1 hold entries of term 1 that the others lack; n3 wins term 3
    # and stops before it can say so; n2 leads term 4, counts replicas of an old entry and commits
    # it; n2 and n1 stop; n3 comes back, wins with a log that ends in a later term, and overwrites
    # it.
    Setting(
        "current_term_commit",
        "Commit only the current term",
        True,
        help="A leader counts replicas only for entries of its own term (§5.4.2, figure 8).",
        without=Counterexample(
            "leader-completeness",
            6_000_000,
            (
                at(1, "partition", nodes=["leader", "any-follower"]),
                at(1.530243, "crash", node="n3"),
                at(1.531243, "heal"),
                at(1.933579, "crash", node="n2"),
                at(1.933579, "crash", node="n1"),
                at(1.983479, "restart", node="n3"),
            ),
            {
                "batch_entries": 1,
                "think_ms": 60,
                "clients": 5,
                "sync_ms": 10,
                "compact_entries": 0,
                "check_quorum": False,
            },
            seed=0,
        ),
    ),
    Setting(
        "sync_before_vote",
        "Sync before voting",
        True,
        help="Term and vote reach the disk before the answer leaves (figure 2).",
        without=Counterexample(
            "election-safety",
            20_000_000,
            (at(0.1, "chaos", per_minute=300, kind="power_loss"),),
            {"sync_ms": 100, "election_ms_max": 170},
            seed=2,
        ),
    ),
    Setting(
        "log_check",
        "Log up-to-date check",
        True,
        help="No vote for a candidate whose log is behind (§5.4.1).",
        without=Counterexample(
            "leader-completeness",
            20_000_000,
            (at(0.1, "chaos", per_minute=60, kind="everything"),),
            {"think_ms": 50},
        ),
    ),
    Setting(
        "pre_vote",
        "Pre-vote",
        True,
        help="A server asks whether it would win before it raises the term (dissertation, §9.6).",
        live=EXTENSION,
        without=Counterexample(
            "stable-leader",
            6_000_000,
            (at(2, "partition", nodes=["any-follower"]), at(4, "heal")),
            seed=0,
        ),
    ),
    Setting(
        "check_quorum",
        "Check quorum",
        True,
        help="A leader that no majority answers for an election timeout steps down "
        "(dissertation, §6.2).",
        live=EXTENSION,
        without=Counterexample(
            "leader-in-time", 8_000_000, (at(2, "deafen", node="leader"),), seed=0
        ),
    ),
    # n3 leads four members and is cut off with n5 while it adds it: of five members only these two
    # know. n4 wins term 2 and takes n3 out at once: of the three that are left, n4 and n1 commit
    # that. Then these two stop, and n2, which knows of neither change, gives n5 its third vote.
    Setting(
        "commit_before_change",
        "Commit before a change",
        True,
        help="A leader commits an entry of its own term before it changes the members "
        "(Ongaro's correction of 2015).",
        without=Counterexample(
            "leader-completeness",
            6_000_000,
            (
                at(1, "add_server", node="n4"),
                at(2, "partition", nodes=["n3", "n5"]),
                at(2, "add_server", node="n5"),
                at(2.187, "cut", a="n4", b="n2"),
                at(2.187, "remove_server", node="n3"),
                at(2.7, "crash", node="n4"),
                at(2.7, "crash", node="n1"),
                at(2.7, "heal"),
            ),
            {"nodes": 3, "spares": 2},
            seed=3,
        ),
    ),
    Setting(
        "majority",
        "Majority",
        True,
        help="More than half must agree; with the rule off, half rounded down.",
        without=Counterexample(
            "leader-completeness", 8_000_000, (CUT_LEADER_OFF, at(5, "heal")), seed=0
        ),
    ),
    Setting(
        "safe_reads",
        "Safe reads",
        True,
        help="A leader proves that it still leads before it answers a read (§8).",
        without=Counterexample(
            "linearizability",
            8_000_000,
            (CUT_LEADER_OFF, at(5, "heal")),
            {"think_ms": 50, "clients": 5, "check_quorum": False},
            seed=17,
        ),
    ),
)
RULES = {switch.name: switch for switch in SWITCHES}

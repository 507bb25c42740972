"""The rules that can be turned off, each with a run that shows what it is for."""

from labs.catalog.replication.config import NO_LEADER, SEVERAL_LEADERS
from labs.catalog.replication.member import Member
from labs.catalog.replication.scripts import cut_off, read, stop, write
from labs.engine.actions import at
from labs.engine.settings import Change, Counterexample, Setting
from labs.engine.simulation import Simulation
from labs.parts.access import find_nodes

BY_HAND = {"workload": "by hand"}
QUORUM = BY_HAND | {"design": NO_LEADER}
MISSED_WRITE = (cut_off(1, "s3"), write(2, "s1"), at(4, "heal"))
REPLACED_LEADER = (cut_off(1, "s1"), write(6, "s2", "Ben"))


def set_sessions(simulation: Simulation, is_on: bool) -> str:
    for member in find_nodes(simulation, Member).values():
        member.memory.sessions = is_on
    return f"Session guarantees are now {'on' if is_on else 'off'}"


SESSIONS = Setting(
    "sessions",
    "Session guarantees",
    True,
    help="A request names the newest versions that its user has seen. A replica that is "
    "older does not answer alone. But if a new leader does not have a write that the user "
    "saw, the older value still comes back.",
    live=Change(
        "Set session guarantees",
        set_sessions,
        arg="state",
        help="Read your writes and monotonic reads: a request names what its user has seen.",
    ),
    without=Counterexample(
        "read-your-writes",
        6_000_000,
        (cut_off(1, "s3"), write(2, "s1"), read(3, "s3")),
        BY_HAND | {"reads": "own copy"},
    ),
)
SWITCHES = (
    SESSIONS,
    Setting(
        "majority_vote",
        "A leader needs a majority",
        True,
        help="With one leader: only a majority can make a new leader. With this off, a "
        "follower that hears nothing takes over.",
        without=Counterexample(
            "no-split-brain",
            8_000_000,
            (cut_off(1, "s3"), write(6, "s3", "Ben"), write(7, "s1")),
            BY_HAND | {"replication": "asynchronous"},
        ),
    ),
    Setting(
        "newest_copy",
        "Vote for the most up-to-date replica",
        True,
        help="With one leader: a server does not vote for a replica that is older than its own.",
        without=Counterexample(
            "no-lost-writes",
            10_000_000,
            (
                cut_off(1, "s2"),
                write(2, "s1"),
                stop(3, "s1"),
                at(3, "heal"),
                at(4, "promote", node="s2"),
            ),
            BY_HAND,
        ),
    ),
    Setting(
        "fencing",
        "Fencing by epoch",
        True,
        help="With one leader: a follower refuses a leader whose epoch is lower than one that "
        "it has seen.",
        without=Counterexample(
            "no-split-brain",
            12_000_000,
            (
                *REPLACED_LEADER,
                cut_off(7, "s2"),
                at(7, "mend_link", a="s1", b="s3"),
                write(9, "s1"),
            ),
            BY_HAND,
        ),
    ),
    Setting(
        "confirm_reads",
        "Check leadership before a read",
        True,
        help="With one leader: before the leader answers a read, a majority must accept it again.",
        without=Counterexample(
            "fresh-reads", 10_000_000, (*REPLACED_LEADER, read(7, "s1")), BY_HAND
        ),
    ),
    Setting(
        "send_causes",
        "Causal consistency",
        True,
        help="With several leaders: a server also sends the writes of others that it has seen. "
        "With this off, it sends only its own.",
        without=Counterexample(
            "causes-first",
            8_000_000,
            (
                at(1, "cut", a="s1", b="s2"),
                write(2, "s1", "Ana", "post"),
                read(4, "s3", "Ben", "post"),
                write(5, "s3", "Ben", "reply"),
            ),
            BY_HAND | {"design": SEVERAL_LEADERS},
        ),
    ),
    Setting(
        "strict_quorum",
        "Strict quorum",
        True,
        help="With no leader: only the N replicas count. With this off, the quorum is "
        "sloppy, and spare nodes take the place of replicas that do not answer.",
        without=Counterexample(
            "fresh-reads",
            6_000_000,
            (cut_off(1, "s4", "s5"), write(2, "s5", "Ben"), read(5, "s1")),
            QUORUM | {"servers": 5},
        ),
    ),
    Setting(
        "read_repair",
        "Read repair",
        True,
        help="With no leader: a read that finds a stale replica sends it the newest value.",
        without=Counterexample(
            "convergence",
            22_000_000,
            (*MISSED_WRITE, read(5, "s1")),
            QUORUM | {"anti_entropy": False},
        ),
    ),
    Setting(
        "hinted_handoff",
        "Hinted handoff",
        True,
        help="With a sloppy quorum: a spare node hands a write to the replica that it was meant "
        "for.",
        without=Counterexample(
            "convergence",
            22_000_000,
            MISSED_WRITE,
            QUORUM | {"servers": 4, "strict_quorum": False, "anti_entropy": False},
        ),
    ),
    Setting(
        "anti_entropy",
        "Anti-entropy with Merkle trees",
        True,
        help="With no leader: every four seconds a replica compares hashes with another, and "
        "they exchange the rows that differ.",
        without=Counterexample("convergence", 22_000_000, MISSED_WRITE, QUORUM),
    ),
)

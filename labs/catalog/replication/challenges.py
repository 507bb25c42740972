"""The challenges, from gentle to hard."""

from labs.catalog.replication import goals
from labs.catalog.replication.scripts import cut_off, read, stop, write
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

TWO_STOPS = (stop(3, "s2"), write(4, "s1"), stop(6, "s1"), read(7, "s3"))
STALE_READ = (cut_off(2, "s4", "s5"), write(3, "s5", "Ben"), read(6, "s1"))
LOSE_FRANKFURT = at(9, "zone_down", zone="Frankfurt")

WRITE = form("Write", "write", who="Ana", key="picture")
READ = form("Read", "read", who="Ana", key="picture")
CHALLENGES = (
    Challenge(
        name="old-picture",
        title="Bring the old picture back",
        brief="Let one user see a new picture, and then an older one.",
        goal=goals.OldPicture,
        hints=(
            "Choose a server to write or read there.",
            "Cut a follower off, so that it misses the next write. Then let the same user "
            "read at the leader and at this follower.",
        ),
        scenario="asynchronous",
        solution=(cut_off(2, "s3"), write(3, "s1"), read(4, "s1"), read(5, "s3")),
        near_miss=(cut_off(2, "s3"), write(3, "s1"), read(4, "s3"), read(5, "s1")),
        controls=(WRITE, READ, "partition"),
        panels=("Replicas",),
    ),
    Challenge(
        name="lose-a-write",
        title="Lose an acknowledged write",
        brief="A user is told that a picture is saved. Let a new leader take over that does "
        "not have it. Wipe no disk.",
        goal=goals.LoseAWrite,
        hints=(
            "An asynchronous leader acknowledges a write even if no follower hears it.",
            "Cut the leader off, and write there.",
        ),
        scenario="asynchronous",
        solution=(cut_off(2, "s1"), write(3, "s1")),
        near_miss=(write(2, "s1"), stop(5, "s1")),
        controls=(WRITE, "crash", "partition"),
        panels=("Replicas",),
    ),
    Challenge(
        name="cheapest-quorum",
        title="Choose the cheapest quorum",
        brief="Reads must always see the last acknowledged write. Writes must work with one "
        "replica stopped, and reads with two. Set N, R and W with the fewest replicas. Then "
        "stop one replica and write, stop a second and read.",
        goal=goals.CheapestQuorum,
        hints=(
            "Every read meets every write if R + W > N.",
            "W is at most N - 1, and R is at most N - 2. Try N = 3, then N = 4.",
        ),
        scenario="quorum",
        parameters={"servers": 5},
        solution=(at(2, "set_quorum", n=4, r=2, w=3), *TWO_STOPS),
        near_miss=(at(2, "set_quorum", n=5, r=3, w=3), *TWO_STOPS),
        controls=("set_quorum", WRITE, READ, "crash"),
        panels=("Replicas",),
    ),
    Challenge(
        name="survive-a-region",
        title="Survive the loss of a region",
        brief="Let three writes in a row be safe outside the leader's region when the leader "
        "acknowledges them. Then lose this region. The other regions must acknowledge a new "
        "write, and no acknowledged write may be lost.",
        goal=goals.SurviveARegion,
        hints=(
            "A semi-synchronous leader waits for its fastest follower. Where is that one?",
            "A synchronous leader also waits for servers that are lost.",
            'Set replication to majority, wait for three writes, and use "Lose a zone".',
        ),
        scenario="regions",
        solution=(at(2, "set_replication", replication="majority"), LOSE_FRANKFURT),
        near_miss=(at(2, "set_replication", replication="synchronous"), LOSE_FRANKFURT),
    ),
    Challenge(
        name="stale-quorum",
        title="Catch a stale quorum read",
        brief="Get a stale read although R + W > N. Then let every replica get the missing "
        "write, and read it.",
        goal=goals.StaleQuorum,
        hints=(
            "This quorum is sloppy: the spare nodes s4 and s5 count too.",
            "Cut s4 and s5 off together. Write on one side, and read on the other.",
            "Repair the links, wait until all replicas agree, and read again.",
        ),
        scenario="sloppy",
        solution=(*STALE_READ, at(8, "heal"), read(17, "s1")),
        near_miss=(*STALE_READ, read(9, "s5")),
        controls=(
            form("Write as Ben", "write", who="Ben", key="picture"),
            READ,
            "partition",
            "heal",
        ),
        panels=("Replicas",),
    ),
)

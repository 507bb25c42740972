"""The named starts, and the steps that lessons link to."""

from functools import partial

from labs.catalog.replication.config import NO_LEADER, REPLICATIONS, SEVERAL_LEADERS
from labs.catalog.replication.scripts import write
from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario, step

LAGGING = {"replication": "asynchronous", "reads": "own copy"}
BY_HAND = {"workload": "by hand", "sessions": False}
ANSWERED = Objective(p99_ms=2500)
FIRST_PICTURE = (write(0.3, "s1"),)

scenario = partial(Scenario, speed=0.5)
SCENARIOS = (
    scenario(
        name="steady",
        title="One leader, two followers",
        why="Ana saves a picture in the first second. The leader waits for one follower, and "
        "every guarantee holds.",
    ),
    scenario(
        name="reloads",
        title="Replication lag and stale reads",
        seed=3,
        speed=0.25,
        why="Each of Ana's reloads asks a random server, and s3 lags. She soon sees a stale "
        "picture after a new one.",
        parameters=LAGGING
        | {
            "workload": "reloads",
            "asks": "any server",
            "sessions": False,
            "members": 1,
            "think_ms": 250,
        },
        script=(at(0, "slow_link", a="s1", b="s3", ms=700),),
    ),
    scenario(
        name="asynchronous",
        title="Asynchronous replication",
        why="The leader acknowledges Ana's picture at once, and the followers get it with the next "
        "heartbeat. Then the users wait for your commands.",
        parameters=LAGGING | BY_HAND,
        script=FIRST_PICTURE,
    ),
    scenario(
        name="synchronous",
        title="Synchronous replication to another region",
        objective=ANSWERED,
        why="Each of Ana's writes waits for the follower in Washington, under any seed.",
        parameters={
            "replication": "synchronous",
            "places": "two regions",
            "members": 1,
            "workload": "only writes",
            "think_ms": 800,
        },
    ),
    scenario(
        name="cap",
        title="CAP: consistency or availability",
        objective=ANSWERED,
        why="Ana writes in Frankfurt, and Ben reads in Washington. All goes well until you "
        "cut the regions apart.",
        parameters={"places": "two regions"},
    ),
    scenario(
        name="split-brain",
        title="Split brain after a failover",
        why="Ana and Ben both write. The standby needs no votes, so a cut link gives two "
        "leaders under any seed.",
        parameters=LAGGING
        | {
            "servers": 2,
            "places": "two regions",
            "majority_vote": False,
            "workload": "only writes",
        },
    ),
    scenario(
        name="regions",
        title="Five servers, three regions",
        why="The leader waits for one follower, and its neighbour in Frankfurt answers first.",
        parameters={"servers": 5, "places": "three regions", "workload": "only writes"},
    ),
    scenario(
        name="two-leaders",
        title="Two leaders",
        why="Ana's first picture reaches the other server after a second. Then the users "
        "wait for your commands.",
        parameters={
            "workload": "by hand",
            "design": SEVERAL_LEADERS,
            "servers": 2,
            "places": "two regions",
        },
        script=FIRST_PICTURE,
    ),
    scenario(
        name="conversation",
        title="A reply without its post",
        why="Ana posts at s1, Ben replies at s3, and Eva reads at s2. Each leader sends only "
        "its own writes, so a cut link mixes up the order.",
        parameters={
            "design": SEVERAL_LEADERS,
            "members": 3,
            "workload": "conversation",
            "send_causes": False,
        },
    ),
    scenario(
        name="quorum",
        title="Leaderless quorums: N, R, W",
        why="Ana's first picture reaches all three replicas. Anti-entropy is off, so only read "
        "repair updates a stale replica.",
        parameters=BY_HAND | {"design": NO_LEADER, "anti_entropy": False},
        script=FIRST_PICTURE,
    ),
    scenario(
        name="sloppy",
        title="Sloppy quorum and Merkle trees",
        why="Ana's first picture reaches the three replicas. Two spare nodes take the writes of "
        "replicas that do not answer.",
        parameters=BY_HAND | {"design": NO_LEADER, "servers": 5, "strict_quorum": False},
        script=FIRST_PICTURE,
    ),
)


STEPS = (
    step("stop-leader", "Stop the leader", "crash", node="leader"),
    step("cut-off-last", "Cut the last server off", "partition", nodes=["last"]),
    step("heal", "Repair all links", "heal"),
    step("ana-writes", "Ana writes at s1", "write", node="s1", who="Ana"),
    step("ana-reads", "Ana reads at s1", "read", node="s1", who="Ana"),
    step("ana-reads-far", "Ana reads at the last server", "read", node="last", who="Ana"),
    step("ben-writes", "Ben writes at the last server", "write", node="last", who="Ben"),
    step("ben-reads", "Ben reads at the last server", "read", node="last", who="Ben"),
    step("stop-last", "Stop the last server", "crash", node="last"),
    step("cut-off-first", "Cut s1 off", "partition", nodes=["s1"]),
    step("cut-off-three", "Cut s1, s2 and s3 off", "partition", nodes=["s1", "s2", "s3"]),
    step("cut-1-2", "Cut the link between s1 and s2", "cut", a="s1", b="s2"),
    step("lose-frankfurt", "Lose Frankfurt", "zone_down", zone="Frankfurt"),
    step("restart-all", "Start all stopped servers", "restart_all"),
    step("read-own-copy", "Servers read their local replica", "set_reads", reads="own copy"),
    step("read-leader", "Servers read from the leader", "set_reads", reads="leader"),
    step("read-one", "Set N = 3, R = 1, W = 2", "set_quorum", n=3, r=1, w=2),
    step("rest", "Stop the workload", "set_workload", workload="by hand"),
    *(step(one, f"Replication: {one}", "set_replication", replication=one) for one in REPLICATIONS),
)

"""Raft, one rule at a time: elections on a circle of servers, and replication on their logs."""

from dataclasses import replace
from typing import Any

from labs.catalog.raft.switches import RULES
from labs.engine.figures import Control, Figure, button, buttons, click, option, readout


def election(*, parameters: dict[str, Any] | None = None, **fields: Any) -> Figure:
    return Figure(
        picture="election",
        adjustable=SERVERS | LATENCY,
        alt="Servers in a circle, each with its role, its term and its election timeout.",
        scenario="steady",
        parameters={"clients": 0} | (parameters or {}),
        numbers=(LEADERS, TERM),
        status="none",
        **fields,
    )


def replication(*, parameters: dict[str, Any] | None = None, **fields: Any) -> Figure:
    """Unless the parameters say otherwise, the client is idle until the reader writes."""
    usual: dict[str, Any] = {
        "adjustable": SERVERS | LATENCY,
        "scenario": "steady",
        "numbers": (LEADERS, COMMITS),
        "status": "none",
    }
    return Figure(
        picture="replicated-log",
        alt="A client and a row for each server, with the committed and other entries of its log.",
        parameters={"clients": 1, "think_ms": 600_000} | (parameters or {}),
        **usual | fields,
    )


def cut_off(label: str, *nodes: str) -> Control:
    cut = option(label, "partition", nodes=list(nodes))
    return buttons("network", "", cut, option("Repair", "heal"))


SERVERS = {"nodes": (3, 5, 7)}
LATENCY = {"latency_ms": (10, 20, 40)}
LEADERS = readout("leaders", "Leaders", least=1, most=1)
TERM = readout("term", "Highest term", source="field", combine="max")
COMMITS = readout("commits", "Committed entries", source="field", of="commit_index", combine="max")
WAITING = readout("waiting", "Client has waited", "s", decimals=1, most=0.5)
POWER = click("power", "node", "Click a server to stop or start it.", "crash", "restart")
WRITE = button("put", "Write x=42", "write", key="x", value="42")
ISOLATE_LEADER = cut_off("Cut off the leader's side", "leader", "any-follower")

FIGURES = (
    election(
        name="election",
        title="Leader election",
        task="Wait for a leader, and then stop it. What do the other servers do?",
        controls=(POWER,),
    ),
    replication(
        name="commit",
        title="Committing a write",
        task="Write a value and follow it. How many servers can you stop before writes stop too?",
        controls=(WRITE, POWER),
    ),
    election(
        name="split-vote",
        title="Split votes",
        task="Turn the randomness off, so that all servers wait equally long. Who wins?",
        parameters={"clients": 1, "think_ms": 300, "jitter_ms": 0, "pre_vote": False},
        controls=(RULES["randomised_timeouts"].control(label="Randomised election timeouts"),),
    ),
    election(
        name="pre-vote",
        title="Pre-vote",
        task="Cut off a follower, watch its term, and then repair the links.",
        parameters={"pre_vote": False},
        controls=(
            cut_off("Cut off a follower", "any-follower"),
            RULES["pre_vote"].control(),
        ),
    ),
    election(
        name="paused-leader",
        title="A paused leader",
        task="Pause the leader until another is elected, and then resume it.",
        controls=(
            click("sleep", "node", "Click a server to pause or resume it.", "pause", "resume"),
        ),
    ),
    replication(
        name="check-quorum",
        title="Check quorum",
        task="Block the messages to the leader, and write a value. Is the leader replaced?",
        parameters={"check_quorum": False},
        controls=(
            button("block", "Block replies to the leader", "deafen", node="leader"),
            WRITE,
            RULES["check_quorum"].control(),
        ),
        scenario="patient",
        numbers=(LEADERS, COMMITS, WAITING),
    ),
    replication(
        name="partition",
        adjustable={"nodes": (5, 7)} | LATENCY,  # two of three servers would be no minority
        title="A leader in the minority",
        task="Cut off the leader with one follower, and write. What becomes of that entry?",
        parameters={"check_quorum": False},
        controls=(ISOLATE_LEADER, WRITE),
    ),
    replication(
        name="majority",
        title="Without a majority",
        task="Stop requiring a majority, wait for a leader and cut off its side. Compare the logs.",
        parameters={"think_ms": 200, "reads": "log"},
        controls=(ISOLATE_LEADER, RULES["majority"].control(label="Require a majority")),
        numbers=(readout("leaders", "Leaders"), replace(COMMITS, label="Highest commit index")),
        status="guarantees",
    ),
    replication(
        name="snapshot",
        title="Snapshots",
        task="Stop a follower until the others have deleted what it missed. Then start it again.",
        parameters={"think_ms": 60, "reads": "log", "compact_entries": 4},
        controls=(POWER,),
    ),
    replication(
        name="membership",
        adjustable=LATENCY,
        title="Changing the members",
        task="Replace a server while the client keeps sending requests.",
        parameters={"nodes": 3, "spares": 1, "think_ms": 200, "reads": "log"},
        controls=(
            buttons(
                "members",
                "",
                option("Add n4", "add_server", node="n4"),
                option("Remove a follower", "remove_server", node="any-follower"),
            ),
            POWER,
        ),
        numbers=(LEADERS, COMMITS, readout("served", "Served with two of n1 to n3 down")),
        show={"quorum": True},
    ),
)

"""The Raft lab: its cluster, its scenarios, and how it is drawn."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from labs.catalog.raft import free_play
from labs.catalog.raft import messages as m
from labs.catalog.raft.actions import ACTIONS, SELECTORS
from labs.catalog.raft.bank.actions import BANK_ACTIONS
from labs.catalog.raft.bank.customers import Failover, Payment
from labs.catalog.raft.bank.figures import BANK_FIGURES
from labs.catalog.raft.bank.scenarios import BANK_SCENARIOS, CUSTOMER_LATENCY_US, set_up_bank
from labs.catalog.raft.bank.servers import Ballot, Campaign
from labs.catalog.raft.challenges import CHALLENGES
from labs.catalog.raft.client import RaftClient
from labs.catalog.raft.figures import FIGURES
from labs.catalog.raft.givens import GIVENS
from labs.catalog.raft.invariants import SAFETY
from labs.catalog.raft.labels import LABELS, MESSAGES, NOTES, OUTCOMES
from labs.catalog.raft.liveness import LIVENESS
from labs.catalog.raft.measures import MEASURES
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.puzzles import PUZZLES
from labs.catalog.raft.settings import SETTINGS
from labs.catalog.raft.switches import SWITCHES
from labs.engine.actions import at
from labs.engine.appearance import table_panel
from labs.engine.defaults import CHECKS, EVENTS, SPACE_TIME
from labs.engine.definition import Lab, Objective, Scenario, Setup, step
from labs.engine.faults import CLOCK_SKEW, FAULTS, STEPPING, without
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.workload import ClientConfig


def setup(parameters: Mapping[str, Any]) -> Setup:
    servers = tuple(f"n{i + 1}" for i in range(parameters["nodes"]))
    spares = tuple(f"n{len(servers) + i + 1}" for i in range(parameters["spares"]))
    low, high = sorted((parameters["election_ms_min"], parameters["election_ms_max"]))
    config = m.RaftConfig(
        servers=servers,
        election_us_min=low * 1000,
        election_us_max=high * 1000,
        heartbeat_us=parameters["heartbeat_ms"] * 1000,
        batch_entries=parameters["batch_entries"],
        compact_entries=parameters["compact_entries"],
        reads=parameters["reads"],
        **{switch.name: parameters[switch.name] for switch in SWITCHES},
    )
    asking = ClientConfig(
        servers=servers + spares,
        think_us=parameters["think_ms"] * 1000,
        timeout_us=max(2 * high, 10 * parameters["latency_ms"]) * 1000,
        retry_us=max(high // 4, 2 * parameters["latency_ms"]) * 1000,
        attempts_max=5,
    )
    nodes: dict[str, Node] = {id: RaftNode(config) for id in servers + spares}
    if parameters["topic"] == free_play.TOPIC:
        nodes = {id: free_play.OutlinedServer(config) for id in nodes}
        nodes |= free_play.make_customers(asking, servers, parameters["latency_ms"] * 1000)
    else:
        nodes |= {f"c{i + 1}": RaftClient(asking) for i in range(parameters["clients"])}
    link = LinkSpec(
        latency_us=parameters["latency_ms"] * 1000,
        jitter_us=parameters["jitter_ms"] * 1000,
        loss_ppm=parameters["loss_percent"] * 10_000,
    )
    sync_us = parameters["sync_ms"] * 1000
    if parameters["topic"] not in ("store", free_play.TOPIC):
        return set_up_bank(parameters["topic"], config, link, sync_us)
    return Setup(nodes=nodes, link=link, sync_us=sync_us)


SLOW_MOTION = {
    "latency_ms": 20,
    "jitter_ms": 4,
    "heartbeat_ms": 75,
    "election_ms_min": 300,
    "election_ms_max": 600,
    "think_ms": 900,
}

scenario = partial(Scenario, seed=7, speed=0.1)
SCENARIOS = (
    scenario(
        name="steady",
        title="A cluster at work",
        parameters=SLOW_MOTION,
        opens_at_us=290_000,
        why="One candidate, one round of votes, a leader within half a second: what nearly every "
        "election looks like.",
    ),
    scenario(
        name="leader-crash",
        title="The leader stops",
        parameters=SLOW_MOTION,
        opens_at_us=290_000,
        why="The leader stops at 2.5 s; one follower's election timeout expires well before the "
        "others', so the second election is clean too.",
        script=(at(2.5, "crash", node="leader"),),
    ),
    scenario(
        name="paper",
        title="The paper's numbers",
        why="Election timeouts of 150 to 300 ms and heartbeats of 50 ms, as the paper suggests, "
        "on links of 10 ms.",
    ),
    scenario(
        name="restless",
        title="Votes that nearly split",
        parameters={
            **SLOW_MOTION,
            "nodes": 5,
            "election_ms_min": 300,
            "election_ms_max": 330,
            "pre_vote": False,
        },
        why="Timeouts within 30 ms of each other on links of 20 ms: several followers often become "
        "candidates before they hear of each other.",
    ),
    scenario(
        name="busy",
        title="Busy clients",
        parameters={**SLOW_MOTION, "think_ms": 200, "clients": 5},
        why="Five clients that write many times per second, so that a leader always has something "
        "under way.",
    ),
    scenario(
        name="patient",
        title="An SLO that allows for a failover",
        parameters=SLOW_MOTION,
        opens_at_us=290_000,
        objective=Objective(p99_ms=3000, failures_percent=1),
        why="The first election is clean, and a request may wait for a retry at the next leader.",
    ),
)

ROLES = {
    "panel": "state-machine",
    "title": "Roles",
    "field": "role",
    "source": "After figure 4 of Ongaro and Ousterhout, extended version, 2014; pre-vote is §9.6 "
    "of the dissertation, and check quorum is §6.2.",
    "states": [
        {"name": "follower", "label": "follower", "role": "follower", "at": [0, 0.42]},
        {"name": "pre-candidate", "label": "pre-vote", "role": "pre-candidate", "at": [0.5, 0]},
        {"name": "candidate", "label": "candidate", "role": "candidate", "at": [0.5, 0.68]},
        {"name": "leader", "label": "leader", "role": "leader", "at": [1, 0.36]},
    ],
    "transitions": [
        {"from": None, "to": "follower", "label": "starts"},
        {"from": "follower", "to": "pre-candidate", "label": "timeout", "bend": 0.3},
        {"from": "pre-candidate", "to": "follower", "label": "leader or newer term", "bend": 0.02},
        {"from": "pre-candidate", "to": "pre-candidate", "label": "timeout", "side": 0},
        {"from": "pre-candidate", "to": "candidate", "label": "a majority would vote", "bend": 0.5},
        {"from": "candidate", "to": "pre-candidate", "label": "timeout", "bend": 0.4},
        {"from": "follower", "to": "candidate", "label": "no pre-vote, or told to", "bend": 0.02},
        {"from": "candidate", "to": "candidate", "label": "timeout, no pre-vote", "side": 65},
        {"from": "candidate", "to": "follower", "label": "leader or newer term", "bend": 0.36},
        {"from": "candidate", "to": "leader", "label": "majority of votes", "bend": -0.06},
        {"from": "leader", "to": "follower", "label": "newer term or no majority", "bend": 0.6},
    ],
}

LAB = Lab(
    title="Raft",
    version=8,
    summary="A key-value store on several servers that agree on one log, elect a leader and "
    "survive its loss.",
    lessons=("8.5", "8.3"),
    settings=SETTINGS,
    scenarios=(*SCENARIOS, *BANK_SCENARIOS, free_play.SCENARIO),
    actions=(
        *without(FAULTS, CLOCK_SKEW),
        *STEPPING,
        *ACTIONS,
        *BANK_ACTIONS,
        free_play.WRITE_PAYMENT,
    ),
    retired_actions=CLOCK_SKEW,  # Raft never reads the wall clock
    requirements=(
        require("transfer remove_server", "This server is not a member.", target_not={"term": 0}),
        require(
            "write read",
            "These customers only make the figure's payments.",
            topic=("store", free_play.TOPIC),
        ),
        require(
            "write read", "This cluster has no client.", clients=range(1, 6), node={"id": "Ana"}
        ),
        require(
            "crash-leader",
            "There is no leader, and these servers start no election by themselves.",
            topic=("store", "timer-race", "islands", free_play.TOPIC),
            node={"role": "leader"},
        ),
        require(
            "add_server",
            "This cluster has no spare server.",
            spares=(1, 2),
            after={"action": "remove_server"},
        ),
        require(
            "transfer add_server remove_server stop-leader cut-leader",
            "There is no leader now.",
            node={"role": "leader"},
        ),
        require(
            "add_server",
            "Only a spare or a removed server can be added.",
            target={"term": 0},
            after={"action": "remove_server"},
        ),
        require(
            "campaign",
            "These servers start their own elections.",
            topic=("stale-log", "held-messages"),
        ),
        require("campaign", "This server leads already.", target_not={"role": "leader"}),
        require("transfer", "Only a follower can take over.", target={"role": "follower"}),
    ),
    steps=(
        step("crash-leader", "Stop the leader", "crash", node="leader"),
        step("write", "Write x=42", "write", key="x", value="42"),
        step("restart-all", "Start all stopped nodes", "restart_all"),
        step("pause-leader", "Pause the leader", "pause", node="leader"),
        step("crash-follower", "Stop a follower", "crash", node="any-follower"),
        step("crash-two", "Stop two followers", "crash", node="two-followers"),
        step(
            "isolate-leader",
            "Cut the leader off with one follower",
            "partition",
            nodes=["leader", "any-follower"],
        ),
        step("stop-leader", "Stop the leader", "crash", node="leader"),  # which does not wait
        step("cut-leader", "Cut the leader off", "partition", nodes=["leader"]),
        step("deafen-leader", "Let the leader hear nobody", "deafen", node="leader"),
        step("resume-paused", "Resume the paused server", "resume", node="paused"),
        step("isolate-follower", "Cut a follower off", "partition", nodes=["any-follower"]),
        step("add-spare", "Add the spare server", "add_server", node="spare"),
        step("remove-follower", "Remove a follower", "remove_server", node="any-follower"),
        step("heal", "Repair all links", "heal"),
        step("transfer", "Transfer leadership to a follower", "transfer", node="any-follower"),
        step("write-payment", "Write a payment", "write_payment"),
        step("split", "Split the cluster", "partition", nodes=["minority"]),
    ),
    free_play=free_play.FIGURE,
    invariants=(*SAFETY, *LIVENESS),
    transient=tuple(invariant.name for invariant in LIVENESS),
    figures=(*FIGURES, *BANK_FIGURES),
    rows={
        "log": list[m.Entry],
        "receipts": list[free_play.Receipt],
        "term_starts": list[free_play.TermStart],
        "payments": list[Payment],
        "failovers": list[Failover],
        "ballot": Ballot,
        "campaigns": list[Campaign],
    },
    constants={"customer_latency_us": CUSTOMER_LATENCY_US},
    history="kv",
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    puzzles=PUZZLES,
    messages=MESSAGES,
    labels=LABELS,
    outcomes=OUTCOMES,
    notes=NOTES,
    topology={
        "role": "role",
        "badge": "term {term}",
        "roles": {
            "leader": {"tone": "leader", "shape": "crowned", "word": "leader"},
            "candidate": {"tone": "candidate", "shape": "diamond", "word": "candidate"},
            "pre-candidate": {"tone": "candidate", "shape": "diamond", "word": "pre-vote"},
            "follower": {
                "tone": "follower",
                "shape": "circle",
                "word": "follower",
                "members": "members",
            },
        },
    },
    panels=(
        {
            "panel": "log",
            "title": "Log",
            "entries": "log",
            "first": "log_first",
            "commit": "commit_index",
            "applied": "last_applied",
            "lead": {"role": "leader"},
        },
        table_panel(
            "State",
            role="Role",
            term="Term",
            voted_for="Voted for",
            leader="Leader",
            commit_index="Committed",
            last_applied="Applied",
            compacted="Snapshot to",
            members="Members",
            store="Store",
        ),
        SPACE_TIME,
        ROLES,
        {"panel": "pending", "title": "Pending"},
        EVENTS,
        CHECKS,
    ),
    selectors=SELECTORS,
    setup=setup,
    objective=Objective(p99_ms=1000, failures_percent=1),
)

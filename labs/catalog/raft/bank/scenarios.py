"""The bank's clusters, and the situation in which each figure begins."""

from dataclasses import replace
from typing import Any

from labs.catalog.raft.bank.customers import Customer, FirstCustomer, SteadyCustomer
from labs.catalog.raft.bank.servers import HoldingServer, IslandServer, RacingServer, VotingServer
from labs.catalog.raft.messages import RaftConfig
from labs.engine.actions import at
from labs.engine.definition import Scenario, Setup
from labs.engine.network import LinkSpec
from labs.engine.node import Node

CUSTOMER_LATENCY_US = 5_000
CLUSTERS: dict[str, tuple[type[Node], dict[str, type[Node]]]] = {
    "timer-race": (RacingServer, {"Ana": SteadyCustomer}),
    "held-messages": (HoldingServer, {"Ana": Customer, "Eve": FirstCustomer}),
    "stale-log": (
        VotingServer,
        {"Ana": Customer, "Ben": FirstCustomer, "Dev": FirstCustomer, "Eve": FirstCustomer},
    ),
    "islands": (IslandServer, {"Ana": Customer, "Ben": Customer, "Eve": FirstCustomer}),
}
PARAMETERS = {
    "clients": 0,
    "latency_ms": 20,
    "jitter_ms": 0,
    "heartbeat_ms": 75,
    "election_ms_min": 300,
    "election_ms_max": 600,
    "pre_vote": False,
    "check_quorum": False,
}


def set_up_bank(topic: str, config: RaftConfig, link: LinkSpec, sync_us: int) -> Setup:
    make_server, customers = CLUSTERS[topic]
    nodes = {id: make_server(config) for id in config.servers}
    nodes |= {name: make_customer() for name, make_customer in customers.items()}
    nearby = replace(link, latency_us=CUSTOMER_LATENCY_US)
    return Setup(
        nodes=nodes,
        link=lambda src, dst: nearby if src in customers or dst in customers else link,
        sync_us=sync_us,
    )


def define_scenario(name: str, parameters: dict[str, Any], **fields: Any) -> Scenario:
    return Scenario(name=name, parameters=PARAMETERS | {"topic": name} | parameters, **fields)


BANK_SCENARIOS = (
    define_scenario("timer-race", {}, title="Ana keeps paying", speed=0.1, opens_at_us=130_000),
    define_scenario(
        "held-messages",
        {"latency_ms": 30, "heartbeat_ms": 300},
        title="Messages wait for you",
        script=(at(0.42, "pay", customer="Ana"),),
        speed=0.1,
        opens_at_us=460_000,
    ),
    define_scenario(
        "stale-log",
        {"latency_ms": 40},
        title="Two servers missed a payment",
        script=(
            at(0.145, "partition", nodes=["n5"]),
            at(0.174, "heal"),
            at(0.23, "partition", nodes=["n4", "n5"]),
            at(0.27, "pay", customer="Ana"),
            at(0.5, "crash", node="n1"),
            at(0.5, "heal"),
        ),
        speed=0.1,
        opens_at_us=600_000,
    ),
    define_scenario(
        "islands",
        {"pre_vote": True, "latency_ms": 30, "heartbeat_ms": 150},
        title="Two islands",
        script=(at(0, "split_islands"),),
        speed=0.2,
        opens_at_us=350_000,
    ),
    define_scenario(
        "close-race",
        {"topic": "timer-race", "election_ms_min": 400, "election_ms_max": 400},
        title="Equal election timeouts",
        speed=0.2,
        opens_at_us=130_000,
    ),
    define_scenario(
        "faulty-link",
        {"topic": "timer-race"},
        title="Ana pays while a link fails",
        speed=0.2,
        opens_at_us=130_000,
    ),
)

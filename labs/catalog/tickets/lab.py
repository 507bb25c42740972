"""The ticket office: what can be set, done and seen."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.tickets import messages as m
from labs.catalog.tickets.customer import Customer
from labs.catalog.tickets.figures import FIGURES, SUBJECTS
from labs.catalog.tickets.invariants import INVARIANTS
from labs.catalog.tickets.node import ServerConfig, TicketServer
from labs.engine import defaults
from labs.engine.actions import at
from labs.engine.definition import Lab, Scenario, Setup, step
from labs.engine.faults import CHAOS, DISK_FAULTS, LINK_FAULTS, PROCESS_FAULTS
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require
from labs.engine.settings import Counterexample, Setting
from labs.engine.workload import ClientConfig

# A server that forgets its votes could vote again: no wiped disks.
FAULTS = (
    *PROCESS_FAULTS,
    *(fault for fault in DISK_FAULTS if fault.name != "disk_loss"),
    *LINK_FAULTS,
    *CHAOS,
)
CUSTOMERS = ("Ana", "Ben", "Eva", "Tom")
SETTINGS = (
    Setting("servers", "Servers", 3, choices=(1, 2, 3, 5)),
    Setting("customers", "Customers", 2, 1, len(CUSTOMERS)),
    Setting("latency_ms", "Link latency", 200, 1, 1000, "ms"),
    Setting(
        "think_ms",
        "Between two tickets",
        3000,
        100,
        10_000,
        "ms",
        "How long a customer waits before the next one, on average.",
    ),
    Setting(
        "more_than_half",
        "Require a majority",
        True,
        help="A seat is sold only if a majority of all servers voted for the buyer. With this "
        "off, a server that does not answer counts as dead.",
        without=Counterexample("one-buyer", 30_000_000, (at(3, "partition", nodes=["s1"]),)),
    ),
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    """Servers s1, s2, ...; each customer begins at a server of its own."""
    servers = tuple(f"s{i + 1}" for i in range(parameters["servers"]))
    latency_us = parameters["latency_ms"] * 1000
    config = ServerConfig(patience_us=4 * latency_us, needs_majority=parameters["more_than_half"])
    nodes: dict[str, Node] = {id: TicketServer(config) for id in servers}
    for i, name in enumerate(CUSTOMERS[: parameters["customers"]]):
        first = i % len(servers)
        nodes[name] = Customer(
            ClientConfig(
                servers=servers[first:] + servers[:first],
                think_us=parameters["think_ms"] * 1000,
                timeout_us=12 * latency_us,
                retry_us=latency_us,
                attempts_max=min(3, len(servers)),
            )
        )
    return Setup(nodes=nodes, link=LinkSpec(latency_us=latency_us, jitter_us=latency_us // 20))


LAB = Lab(
    title="The ticket office",
    summary="One, two or three servers sell the seats of a concert. See why three are better than "
    "two.",
    lessons=("8.0",),
    version=2,
    settings=SETTINGS,
    scenarios=(
        Scenario(
            name="one",
            title="One server",
            parameters={"servers": 1},
            why="Ana and Ben buy a ticket each within the first seconds.",
        ),
        Scenario(
            name="three",
            title="Three servers",
            why="Ana and Ben buy at different servers, and hardly ever at the same moment.",
        ),
    ),
    actions=FAULTS,
    requirements=(
        require("stop-3", "This shop has no third server.", servers=(3, 5)),
        require("partition", "A single server has no cable to another.", servers=(2, 3, 5)),
    ),
    steps=(
        step("stop-1", "Stop s1", "crash", node="s1"),
        step("stop-3", "Stop s3", "crash", node="s3"),
        step("cut-cable", "Cut the cable", "partition", nodes=["s1"]),
        step("cut-off-1", "Cut s1 off", "partition", nodes=["s1"]),
        step("connect", "Repair all cables", "heal"),
        step("restart-all", "Start all stopped servers", "restart_all"),
    ),
    subjects=SUBJECTS,
    figures=FIGURES,
    invariants=INVARIANTS,
    transient=("tickets-are-sold",),
    messages={
        m.Buy: {"tone": "client", "shape": "square", "text": "a ticket, please"},
        m.Ticket: {"tone": "client", "shape": "ring", "text": "seat {seat}"},
        m.Question: {"tone": "vote", "shape": "arrow", "text": "is seat {seat} free for {buyer}?"},
        m.Vote: {"tone": "vote", "shape": "ring", "text": "seat {seat} for {buyer}: {agrees}"},
    },
    notes={
        "sold": {
            "text": "{node} sold seat {seat} to {buyer}",
            "mark": "sale",
            "shape": "square",
            "tone": "leader",
        },
        "believed_dead": {
            "text": "{node} asked about seat {seat}, got no answer and believes that the other "
            "server is dead",
            "mark": "",
        },
        "too_few": {
            "text": "{node} could not reach a majority of the servers and sold nothing to {buyer}",
            "mark": "",
        },
        "no_ticket": {"text": "{node} wanted a ticket and got none", "mark": ""},
    },
    outcomes=(
        {"note": "sold", "label": "Tickets sold"},
        {"sum": "done", "label": "Customers who got one"},
    ),
    labels={"asks_about": "asks about seat", "sold": "tickets sold"},
    topology={
        "role": "role",
        "badge": "{sold} sold",
        "client": "{says}",
        "roles": {
            "selling": {"tone": "follower", "shape": "circle", "word": "selling"},
            "asking": {"tone": "candidate", "shape": "circle", "word": "asking"},
            "alone": {"tone": "candidate", "shape": "octagon", "word": "alone"},
        },
    },
    panels=(
        {
            "panel": "table",
            "title": "Servers",
            "fields": [
                {"name": "role", "label": "State"},
                {"name": "sold", "label": "Tickets sold"},
                {"name": "last_seat", "label": "Last seat"},
                {"name": "waiting", "label": "Customers waiting"},
            ],
        },
        *defaults.PANELS,
    ),
    setup=setup,
)

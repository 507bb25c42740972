"""Redundancy and failover: what can be set, done and seen."""

from collections.abc import Mapping
from functools import partial
from typing import Any

from labs.catalog.failover import arrangements, drill, labels, monitor, pool
from labs.catalog.failover import messages as m
from labs.catalog.failover.challenges import CHALLENGES
from labs.catalog.failover.database import Client, Database
from labs.catalog.failover.figures import FIGURES, SUBJECTS
from labs.catalog.failover.invariants import NoLostWrites, OnePrimary
from labs.catalog.failover.measures import GIVENS, MEASURES
from labs.catalog.failover.settings import SETTINGS
from labs.engine import defaults, faults
from labs.engine.definition import Action, Lab, Objective, Scenario, Setup, step
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.process import UP
from labs.engine.requirements import require
from labs.engine.simulation import Simulation

SCENARIOS = (
    Scenario(
        name="standby",
        title="A primary and its standby",
        why="No check is lost, so nothing happens until the primary fails.",
    ),
    Scenario(
        name="flaky",
        title="Health checks that get lost",
        parameters={"loss_percent": 25, "threshold": 1, "routing": "virtual IP"},
        why="A lost check soon causes a failover, although both databases are healthy.",
    ),
    Scenario(
        name="unfenced",
        title="Failover without fencing",
        parameters={"fencing": False},
        why="The clients' DNS caches expire four seconds apart, so each can use another primary.",
    ),
    Scenario(
        name="pool",
        title="Active-active servers that break",
        parameters={"cluster": "active-active"},
        objective=Objective(p99_ms=500, failures_percent=10),
        why="The shop starts healthy, and its first server breaks after a few seconds.",
    ),
    Scenario(
        name="arrangements",
        title="Three arrangements of servers",
        parameters={"cluster": "compared"},
        objective=Objective(p99_ms=500, failures_percent=10),
        why="No server breaks by itself, so each arrangement can be given the same failure.",
    ),
    Scenario(
        name="drills",
        title="Failover drills",
        parameters={"cluster": "drills", "interval_ms": 500, "threshold": 6, "fencing": False},
        why="The failover is both slow and unsafe, and nothing fails until a drill begins.",
        steps=("pull-plug", "cut-wire", "stall"),
    ),
)


def primary(simulation: Simulation) -> list[str]:
    process = simulation.processes.get(m.MONITOR)
    return [process.node.disk.primary] if process else []


def cut_monitor(simulation: Simulation, args: dict[str, Any]) -> str:
    return faults.cut(simulation, {"a": [m.MONITOR], "b": primary(simulation)})


def bad_deploy(simulation: Simulation, args: dict[str, Any]) -> str:
    for process in simulation.processes.values():
        if process.status == UP and isinstance(process.node, pool.WebServer):
            simulation.call(process, process.node.break_down, process.context)
        elif process.status == UP and isinstance(
            process.node, Database | arrangements.SteadyServer
        ):
            simulation.crash(process)
    return "A faulty configuration reached all servers at once"


ACTIONS = (
    Action(
        name="cut_monitor",
        title="Cut the monitor off from the primary",
        apply=cut_monitor,
        help="The primary keeps running, and clients still reach it.",
    ),
    Action(
        name="bad_deploy",
        title="Deploy a bad config",
        apply=bad_deploy,
        help="A correlated failure: every server stops for the same reason.",
    ),
    Action(
        name="pull_plug",
        title="Drill: pull the primary's plug",
        apply=partial(drill.run_drill, drill.PLUG),
        help="Rebuilds the standby, and then stops the primary.",
    ),
    Action(
        name="cut_wire",
        title="Drill: cut the monitor's wire",
        apply=partial(drill.run_drill, drill.WIRE),
        help="Rebuilds the standby, and then cuts the monitor off from the primary.",
    ),
    Action(
        name="stall",
        title="Drill: stall the health checks",
        apply=partial(drill.run_drill, drill.STALL),
        help="Rebuilds the standby. The primary then misses two checks, but keeps taking orders.",
    ),
    *faults.PROCESS_FAULTS,
    *faults.named(
        faults.LINK_FAULTS, "partition", "cut", "slow_link", "lossy_link", "mend_link", "heal"
    ),
    *faults.named(faults.DISK_FAULTS, "power_loss"),
    *faults.CHAOS,
)


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes: dict[str, Node]
    if parameters["cluster"] == "active-active":
        nodes = {m.BALANCER: pool.Balancer(parameters), "clients": pool.Visitors(parameters)}
        nodes |= {id: pool.WebServer(parameters) for id in m.SERVERS}
        return Setup(nodes=nodes, link=LinkSpec(latency_us=10_000))
    if parameters["cluster"] == "compared":
        nodes = {
            m.BALANCER: arrangements.ArrangingBalancer(parameters),
            "clients": arrangements.AdjustableVisitors(parameters),
        }
        nodes |= {id: arrangements.SteadyServer(parameters) for id in arrangements.SERVERS}
        return Setup(nodes=nodes, link=LinkSpec(latency_us=10_000))

    def link(src: str, dst: str) -> LinkSpec:
        is_check = src == m.MONITOR and dst in m.DATABASES
        return LinkSpec(latency_us=60_000, loss_ppm=is_check * parameters["loss_percent"] * 10_000)

    if parameters["cluster"] == "drills":
        return Setup(nodes=drill.make_nodes(parameters), link=link)
    nodes = {id: Database(parameters) for id in m.DATABASES}
    nodes[m.MONITOR] = monitor.Monitor(parameters)
    nodes |= {id: Client(parameters) for id in m.CLIENTS}
    return Setup(nodes=nodes, link=link)


LAB = Lab(
    title="Redundancy and failover",
    version=3,
    summary="Stop a primary database and time its failover. Tune the health checks, cause a split "
    "brain and fence it, and measure what a spare server adds to availability.",
    lessons=("8.6",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=ACTIONS,
    selectors={"primary": primary},
    requirements=(
        require(
            "stop-primary cut_monitor",
            "This cluster has no single primary.",
            cluster=("active-passive", "drills"),
        ),
        require("pull_plug cut_wire stall", "This scenario has no drills.", cluster="drills"),
    ),
    steps=(
        step("stop-primary", "Stop the primary", "crash", node="primary"),
        step("cut-monitor", "Cut the monitor's link", "cut_monitor"),
        step("restart-all", "Start all stopped nodes", "restart_all"),
        step("pull-plug", "Pull the plug", "pull_plug"),
        step("cut-wire", "Cut the wire", "cut_wire"),
        step("stall", "Stall briefly", "stall"),
    ),
    invariants=(OnePrimary, NoLostWrites),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "orders": list[m.Order],
        "tally": list[monitor.Tally],
        "outages": pool.Outages,
        "drills": list[drill.Drill],
        "lost": list[drill.Lost],
        "failed": list[drill.Failed],
    },
    constants={
        "databases": m.DATABASES,
        "servers": m.SERVERS,
        "compared": arrangements.SERVERS,
        "needed": pool.NEEDED,
        "work_us": pool.WORK_US,
        "timeout_us": monitor.TIMEOUT_US,
        "results_kept": monitor.RESULTS_KEPT,
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology={
        "role": "role",
        "badge": "{says}",
        "roles": labels.ROLES,
        "names": labels.NAMES,
        "links": "used",
    },
    panels=(
        defaults.FIGURE,
        defaults.SPACE_TIME,
        {
            "panel": "rows",
            "title": "Orders",
            "rows": "orders",
            "columns": ["Number", "Client"],
            "empty": "No database has an order.",
            "text": "The newest orders of each database.",
        },
        defaults.EVENTS,
        defaults.CHECKS,
    ),
    setup=setup,
)

"""What a student can do: change rules, freeze a worker, restart or split the lock service."""

from dataclasses import replace
from functools import partial
from typing import Any

from labs.catalog.locks.cluster import holders, store_of
from labs.catalog.locks.lock_server import LockServer
from labs.catalog.locks.shop import FIRST_LOCK_SERVER, WORKERS
from labs.catalog.locks.switches import TITLES
from labs.catalog.locks.worker import Worker
from labs.engine import faults
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg, Step, step
from labs.engine.measures import listed
from labs.engine.process import DOWN, PAUSED, UP
from labs.engine.simulation import Simulation


def turn(on: bool, simulation: Simulation, args: dict[str, Any]) -> str:
    """All nodes learn of it at once, also those that are stopped."""
    rule, word = args["rule"], "on" if on else "off"
    if store_of(simulation).follows(rule) == on:
        return f"Nothing changed: “{TITLES[rule]}” is already {word}"
    for process in simulation.processes.values():
        process.node.disk.flipped = tuple(sorted({*process.node.disk.flipped} ^ {rule}))
        simulation.sync(process)
        simulation.observe(process)
    return f"“{TITLES[rule]}” was turned {word}"


def freeze(simulation: Simulation, args: dict[str, Any]) -> str:
    for id in args["node"]:
        process = simulation.processes[id]
        if isinstance(process.node, Worker) and process.status != DOWN:
            process.node.memory.freeze_us = args["seconds"] * 1_000_000
            simulation.observe(process)
            return f"{id} will freeze for {args['seconds']} s just before the next write"
    return "Nothing done: only a running worker can freeze"


def split(simulation: Simulation, args: dict[str, Any]) -> str:
    config = store_of(simulation).config
    worker, *others = config.jobs
    server, *rest = config.lock_servers
    simulation.worsen(faults.both_ways([worker, server], others + rest), cut=True)
    return f"{worker} and {server} were cut off from {listed(others + rest)}; all reach the store"


def set_clock(simulation: Simulation, args: dict[str, Any]) -> str:
    """Says what the jump does to leases, because it often does nothing."""
    done, why = faults.clock_skew(simulation, args), "Only lock servers can use the wall clock here"
    for process in (simulation.processes[id] for id in args["node"]):
        if isinstance(process.node, LockServer):
            simulation.call(process, process.node.on_clock_set, process.context)
            why = (
                "Its leases do not change, because they use the monotonic clock, which cannot be "
                f"set. Turn “{TITLES['monotonic']}” off to use the wall clock"
                if process.node.follows("monotonic")
                else "Its leases use the wall clock, so those that run now end "
                + ("early" if args["ms"] > 0 else "late" if args["ms"] else "as before")
            )
    return f"{done}. {why}"


ACTIONS = (
    Action(
        name="turn_on",
        title="Turn a rule on",
        apply=partial(turn, True),
        args=(choice_arg("rule", "Rule", tuple(TITLES), "locking"),),
        fault=False,
        shows=True,
        help="The run goes on with this rule. The panel “Rules” shows which are on.",
    ),
    Action(
        name="turn_off",
        title="Turn a rule off",
        apply=partial(turn, False),
        args=(choice_arg("rule", "Rule", tuple(TITLES), "leases"),),
        fault=False,
        shows=True,
        help="The run goes on without this rule.",
    ),
    Action(
        name="freeze",
        title="Freeze before the write",
        apply=freeze,
        target="node",
        when=(UP,),
        args=(
            Arg(name="node", type="node", label="Worker", default=WORKERS[0]),
            int_arg("seconds", "For", 6, 1, 30, "s"),
        ),
        help="A pause at the worst moment: the worker stands still just before its next write, as "
        "in a long garbage collection.",
    ),
    Action(
        name="reboot",
        title="Restart",
        apply=faults.reboot,
        args=(faults.NODE,),
        target="node",
        when=(UP, PAUSED),
        shows=True,
        help="Stop the process and start it again at once.",
    ),
    Action(
        name="split",
        title="Partition the lock service",
        apply=split,
        shows=True,
        help="Ana reaches only lock server 1. The other workers reach only the other lock servers.",
    ),
    *faults.PROCESS_FAULTS,
    # A worker with a wiped disk would use its serials again.
    *faults.named(faults.DISK_FAULTS, "power_loss"),
    *faults.LINK_FAULTS,
    *(replace(fault, apply=set_clock) for fault in faults.CLOCK_SKEW),
    *faults.without(faults.CLOCK_FAULTS, faults.CLOCK_SKEW),
    *faults.CHAOS,
)
SELECTORS = {"holder": lambda simulation: sorted(holders(simulation))[:1]}
STEPS = (
    step("freeze-ana", "Freeze Ana", "freeze", node=WORKERS[0], seconds=6),
    step("stop-ana", "Stop Ana", "crash", node=WORKERS[0]),
    step("restart-lock", "Restart lock server 1", "reboot", node=FIRST_LOCK_SERVER),
    step("split", "Partition the lock service", "split"),
    step("heal", "Repair all links", "heal"),
    *(
        Step(
            name=f"{rule.replace('_', '-')}-{word}",
            title=f"Turn “{title}” {word}",
            action=f"turn_{word}",
            args={"rule": rule},
        )
        for rule, title in TITLES.items()
        for word in ("on", "off")
    ),
)

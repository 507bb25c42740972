"""Disasters, and what an operator does before and after one."""

from functools import partial
from typing import Any

from labs.catalog.recovery import backups as b
from labs.catalog.recovery import messages as m
from labs.catalog.recovery.database import TO_THE_END, UNTIL_THE_DROP, UNTIL_THE_TARGET, Database
from labs.catalog.recovery.store import DISK, TAPE, Store
from labs.engine import faults
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.process import DOWN, UP, Process
from labs.engine.simulation import Simulation
from labs.engine.tunable import change, setting
from labs.parts.access import get_node

NOT_SERVING = "Nothing done: no database is serving"


def active(simulation: Simulation) -> Process:
    return simulation.processes[setting(simulation, "active")]


def node_of(process: Process) -> Database:
    assert isinstance(process.node, Database)
    return process.node


def find_serving(simulation: Simulation) -> Process | None:
    database = active(simulation)
    return database if database.status == UP and node_of(database).serves else None


def store_of(simulation: Simulation) -> Store:
    return get_node(simulation, m.STORE, Store)


def destroy(simulation: Simulation, *places: str) -> None:
    store_of(simulation).destroy(*places)
    simulation.observe(simulation.processes[m.STORE])


def write_off_if_no_copy_is_left(simulation: Simulation) -> None:
    """A warm or hot site may still have a copy. Whether it does shows only in the recovery."""
    database = active(simulation)
    is_cold = setting(simulation, "standby") == "cold"
    if is_cold and not store_of(simulation).places and database.status != DOWN:
        simulation.call(database, node_of(database).write_off, database.context)


def lose(state: str, simulation: Simulation, args: dict[str, Any]) -> str:
    if not (database := find_serving(simulation)):
        return NOT_SERVING
    simulation.call(database, node_of(database).lose, state, database.context)
    return "DROP TABLE orders was run" if state == b.DROPPED else "The data was deleted on disk"


def fail_disks(simulation: Simulation, args: dict[str, Any]) -> str:
    if not find_serving(simulation):
        return NOT_SERVING
    lose(b.EMPTY, simulation, args)
    destroy(simulation, DISK)
    write_off_if_no_copy_is_left(simulation)
    return "A firmware bug destroyed the data on every disk"


def tidy_up(simulation: Simulation, args: dict[str, Any]) -> str:
    database = active(simulation)
    if database.status != UP or database.node.memory.step:
        return "Nothing done: no database is running"
    simulation.call(database, node_of(database).write_log, args["statement"], database.context)
    return f"{args['statement']} was run"


def wipe_replica(simulation: Simulation, args: dict[str, Any]) -> str:
    replica = simulation.processes[m.REPLICA]
    if replica.status == DOWN:
        return "Nothing done: the replica is stopped"
    replica.node.disk.copy = b.Copy()
    replica.node.disk.emptied_min = b.minute(simulation.parameters, simulation.now_us)
    simulation.observe(replica)
    simulation.crash(replica)
    return "The replica was stopped and emptied"


def fire(simulation: Simulation, args: dict[str, Any]) -> str:
    primary, standby = active(simulation), simulation.processes[m.STANDBY]
    if primary is standby:
        return "Nothing done: the first site has already burned down, so start again"
    now_min = b.minute(simulation.parameters, simulation.now_us)
    standby.node.disk.incident = node_of(primary).incident_at(now_min)
    for process in (primary, simulation.processes[m.REPLICA]):
        process.node.disk.copy = b.Copy()
        if process.status != DOWN:
            simulation.crash(process)
    destroy(simulation, DISK, TAPE)
    change(simulation, "active", m.STANDBY)
    if standby.status != DOWN:
        simulation.call(standby, node_of(standby).take_over, standby.context)
    write_off_if_no_copy_is_left(simulation)
    return "A fire destroyed the first site"


def restore(
    simulation: Simulation, args: dict[str, Any], only: tuple[int, ...] | None = None
) -> str:
    """Without an incident, restoring is a drill on a spare machine."""
    database, store = active(simulation), simulation.processes[m.STORE]
    if not node_of(database).open_incident and store.status == UP:
        simulation.call(store, store_of(simulation).drill, store.context)
        return "The table is intact, so a drill restores the backups on a spare machine"
    if database.status != UP or store.status != UP or database.node.memory.step == "starting":
        return "Nothing done: a restore needs a running database and the backup store"
    simulation.call(database, node_of(database).restore, args["replay"], database.context, only)
    return "The restore has begun"


def set_target(simulation: Simulation, args: dict[str, Any]) -> str:
    target_s = 3600 * args["hour"] + 60 * args["minute"] + args["second"]
    change(simulation, "target_s", target_s)
    return f"The recovery target is now {b.time_of_day(target_s)}"


def restore_to_target(simulation: Simulation, args: dict[str, Any]) -> str:
    tail, target_s = store_of(simulation).disk.tail, setting(simulation, "target_s")
    if not tail:
        return "Nothing done: the log is not archived"
    if target_s >= 0 and b.nearest(target_s, tail[-1].at_s) < tail[0].at_s:
        return f"Nothing done: the lab keeps the log only from {b.time_of_day(tail[0].at_s)} on"
    return restore(simulation, {"replay": UNTIL_THE_TARGET})


def restore_from(simulation: Simulation, args: dict[str, Any]) -> str:
    backups = store_of(simulation).disk.backups
    snapshots = tuple(one.at_min for one in backups if one.kind == b.SNAPSHOT)
    nightly = tuple(one.at_min for one in backups if one.kind != b.SNAPSHOT and one.gb)
    only = dict(zip(SOURCES, (nightly, snapshots[:1], snapshots[-1:]), strict=True))
    return restore(simulation, {"replay": UNTIL_THE_DROP}, only[args["source"]])


def back_up(simulation: Simulation, args: dict[str, Any]) -> str:
    if not (database := find_serving(simulation)):
        return NOT_SERVING
    simulation.call(database, node_of(database).back_up, False, database.context)
    return "A full backup was taken"


SOURCES = ("the nightly backups", "the oldest snapshot", "the newest snapshot")
HARMLESS = ("DROP TABLE orders_test", "DROP TABLE baskets_old", "VACUUM")
REPLAY = Arg(
    name="replay",
    type="choice",
    label="Replay the log",
    default=TO_THE_END,
    choices=(TO_THE_END, UNTIL_THE_DROP),
    labels={UNTIL_THE_DROP: "Until the drop, which the lab finds for you"},
)
ACTIONS = (
    Action(
        name="restore",
        title="Restore",
        apply=restore,
        args=(REPLAY,),
        fault=False,
        help="Read the backups, and replay the log if it is archived. While the table is intact, "
        "this is a drill on a spare machine.",
    ),
    Action(
        name="set_target",
        title="Set the recovery target",
        apply=set_target,
        args=tuple(
            int_arg(name, name.capitalize(), default, 0, most)
            for name, default, most in (("hour", 9, 23), ("minute", 0, 59), ("second", 0, 59))
        ),
        fault=False,
        help="The last second of the log that a point-in-time recovery replays.",
    ),
    Action(
        name="restore_to_target",
        title="Restore to the target",
        apply=restore_to_target,
        fault=False,
        help="Read the backups, and replay the archived log up to the recovery target. This "
        "fails if the log has no statement after the target.",
    ),
    Action(
        name="restore_from",
        title="Restore from one source",
        apply=restore_from,
        args=(choice_arg("source", "Source", SOURCES),),
        fault=False,
        help="Only GitLab's scenarios have snapshots.",
    ),
    Action(name="back_up", title="Take a full backup", apply=back_up, fault=False, shows=True),
    Action(
        name="drop_table",
        title="Drop the table",
        apply=partial(lose, b.DROPPED),
        shows=True,
        help="A statement like any other, so it is replicated and logged.",
    ),
    Action(
        name="tidy_up",
        title="Run a harmless statement",
        apply=tidy_up,
        args=(choice_arg("statement", "Statement", HARMLESS),),
        fault=False,
        help="It is logged, and leaves the orders alone.",
    ),
    Action(
        name="fail_disks",
        title="Make every disk fail",
        apply=fail_disks,
        shows=True,
        help="They share a firmware bug. Backups on disk are lost too, and tapes are not.",
    ),
    Action(
        name="wipe",
        title="Delete the data directory",
        apply=partial(lose, b.EMPTY),
        shows=True,
        help="The files of the primary and its replica are gone. The log says nothing of it.",
    ),
    Action(
        name="wipe_replica",
        title="Empty the replica",
        apply=wipe_replica,
        shows=True,
        help="The first step of rebuilding it. It catches up when it is started again.",
    ),
    Action(
        name="fire",
        title="Burn down the first site",
        apply=fire,
        shows=True,
        help="The second site takes over with whatever it has.",
    ),
    *faults.named(faults.PROCESS_FAULTS, "crash", "restart", "restart_all"),
    *faults.named(faults.LINK_FAULTS, "cut", "slow_link", "mend_link", "heal"),
    *faults.named(faults.PROCESS_FAULTS, "pause", "resume"),
)

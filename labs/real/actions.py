"""The actions of real labs. The faults are the engine's, in the words of real processes."""

from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from typing import Any

from labs.engine import faults
from labs.engine.definition import Action, Arg
from labs.engine.simulation import Simulation
from labs.real.cluster import Cluster
from labs.real.console import Console, read_line

WORDS = {
    "crash": ("Kill", "Send SIGKILL to all its processes. What they wrote to the disk stays."),
    "restart": ("Restart", "Start the server again with what is on its disk."),
    "restart_all": ("Restart all", "Start every server that is down."),
    "pause": ("Pause", "Send SIGSTOP to all its processes."),
    "resume": ("Resume", "Send SIGCONT to all its processes."),
    "partition": ("Cut off", "Cut its links to all other servers. Clients can still reach it."),
    "cut": ("Cut", "Hold back all bytes on this link, in both directions."),
    "slow_link": ("Delay", "Delay all bytes on this link, in both directions."),
    "mend_link": ("Repair", "Remove the cut and the delay from this link."),
    "heal": ("Heal the network", "Remove all cuts and delays."),
}
FAULTS = tuple(
    replace(one, title=WORDS[one.name][0], help=WORDS[one.name][1], key="")
    for one in faults.named(faults.FAULTS, *WORDS)
)


def action(
    name: str, title: str, run: Callable[..., Awaitable[None]], said: str = "", **fields: Any
) -> Action:
    """An action that awaits `run(system, **args)` in the background. A `node` argument is one id.
    `said` is its sentence, with `{argument}`s. Other `fields` are those of `Action`.
    """

    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        cluster, given = _cluster(simulation), dict(args)
        for arg in made.args:
            if arg.type == "node":
                if not args[arg.name]:
                    return "Nothing done: that names no node at this moment"
                given[arg.name] = args[arg.name][0]
        cluster.spawn(run(cluster.system, **given))
        return (said or title).format(**given)

    made = Action(name=name, title=title, apply=apply, **{"fault": False, **fields})
    return made


def console_actions(consoles: Sequence[Console]) -> tuple[Action, ...]:
    if not consoles:
        return ()
    names = tuple(one.name for one in consoles)
    which = Arg(name="console", type="choice", label="Console", choices=names, default=names[0])
    line = Arg(name="line", type="text", label="Command", read=read_line)
    job = Arg(name="job", type="int", label="Job", default=0, max=10**9)  # 0 is the newest
    args, stop = (which, faults.NODE, line), (which, job)
    return (
        Action(name="console", title="Command to", apply=_enter, args=args, fault=False),
        Action(name="interrupt", title="Interrupt", apply=_interrupt, args=stop, fault=False),
    )


def _enter(simulation: Simulation, args: dict[str, Any]) -> str:
    cluster = _cluster(simulation)
    allowed = next(one.nodes for one in cluster.lab.consoles if one.name == args["console"])
    node = next((id for id in args["node"] if id in (allowed or cluster.servers)), None)
    if node is None:
        return "Nothing done: this console cannot talk to that server"
    if not cluster.terminals[args["console"]].enter(node, args["line"]):
        return "Nothing done: too many commands are waiting in this console"
    return f"{node}: {args['line']}".strip()


def _interrupt(simulation: Simulation, args: dict[str, Any]) -> str:
    _cluster(simulation).terminals[args["console"]].interrupt(args["job"])
    return "The command was interrupted"


def _cluster(simulation: Simulation) -> Cluster:
    assert isinstance(simulation, Cluster), "A real lab cannot be simulated."
    return simulation


KEEP_ALIVE = Action(
    name="keep_alive",
    title="Keep running",
    apply=lambda simulation, args: "The cluster was kept running",
    fault=False,
)

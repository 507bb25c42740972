"""What a student can ask of the servers."""

from collections.abc import Callable
from itertools import pairwise
from typing import Any

from labs.catalog.clocks.clock_invariants import server_of
from labs.catalog.clocks.node import Server
from labs.catalog.clocks.stamps import Stamps, before, relation
from labs.catalog.clocks.state import HISTORY_MAX
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.faults import NODE
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation

type Args = dict[str, Any]

TITLE = Arg(name="title", type="text", label="Title", default="Queen", max_length=8)
ITEM = choice_arg("item", "Item", ("tuna", "milk", "toy"))
READ = Arg(name="version", type="int", label="If version is", default=0, max=9999, now="number")
EVENTS = tuple(
    Arg(name=name, type="text", label=f"{name.capitalize()} event", default=event)
    for name, event in (("first", "A1"), ("second", "B1"), ("third", "C1"))
)


def euros(default: int) -> Arg:
    return int_arg("euros", "Euros", default, 1, 1000)


def request(
    name: str, title: str, wish: str, handler: Callable[[Server, Args, Context], None], *args: Arg
) -> Action:
    """An action that one server carries out. `wish` is filled with the arguments."""

    def apply(simulation: Simulation, given: Args) -> str:
        process = simulation.processes[given["node"][0]]
        if process.status != UP:
            return f"Nothing done: {process.id} is not running"
        simulation.call(process, handler, process.node, given, process.context)
        return f"{process.id} was asked to {wish.format(**given)}"

    return Action(
        name=name,
        title=title,
        apply=apply,
        args=(NODE, *args),
        target="node",
        when=(UP,),
        fault=False,
        shows=True,
    )


def write_both(simulation: Simulation, args: Args) -> str:
    write = simulation.lab.action("write").apply
    titles = {"B": "Tiger", "C": "Boss"}
    return ". ".join(write(simulation, {"node": [id], "title": titles[id]}) for id in titles)


def compare(simulation: Simulation, args: Args) -> str:
    """Compare each of the named events with the next, by their vector clocks."""
    if not simulation.parameters["vector_catches_up"]:
        return "Nothing compared: the vector clocks are wrong unless they merge on receipt"
    names = [name.upper() for name in args.values()]
    if len(set(names)) < len(names):
        return "Nothing compared: name different events"
    known: dict[str, Stamps] = {
        one.event: one for p in simulation.processes.values() for one in server_of(p).disk.history
    }
    for name in names:
        if name not in known:
            return f"Nothing compared: {name} is not among a server's last {HISTORY_MAX} events"
    events = [known[name] for name in names]
    pairs = list(pairwise(events))
    process = simulation.processes[events[-1].server]
    answer = server_of(process).memory.answer = ", and ".join(relation(*pair) for pair in pairs)
    process.context.note(
        "compared",
        answer=answer,
        in_order=all(before(a.vector, b.vector) for a, b in pairs),
        concurrent=not any(before(a.vector, b.vector) for a in events for b in events),
        servers=[one.server for one in events],
        lamport_times=[one.lamport for one in events],
        wall_times=[one.wall_ms for one in events],
    )
    simulation.observe(process)
    return answer


ACTIONS = (
    request(
        "write",
        "Write a title",
        "save the title “{title}”",
        lambda server, args, ctx: server.set_title(args["title"], ctx),
        TITLE,
    ),
    request(
        "write_if",
        "Write a title if unchanged",
        "save the title “{title}” if it still has version {version}",
        lambda server, args, ctx: server.set_title_if(args["title"], args["version"], ctx),
        TITLE,
        READ,
    ),
    request(
        "add",
        "Add to the cart",
        "add {item} to the cart",
        lambda server, args, ctx: server.add(args["item"], ctx),
        ITEM,
    ),
    request(
        "remove",
        "Remove from the cart",
        "remove {item} from the cart",
        lambda server, args, ctx: server.remove(args["item"], ctx),
        ITEM,
    ),
    request(
        "deposit",
        "Deposit",
        "record a deposit of {euros} euros",
        lambda server, args, ctx: server.book(args["euros"], ctx),
        euros(100),
    ),
    request(
        "spend",
        "Spend",
        "record a purchase of {euros} euros",
        lambda server, args, ctx: server.book(-args["euros"], ctx),
        euros(80),
    ),
    Action(
        name="write_both",
        title="Write two titles at once",
        apply=write_both,
        fault=False,
        shows=True,
        help="B saves “Tiger” and C saves “Boss” at the same moment.",
    ),
    Action(
        name="compare",
        title="Compare two events",
        apply=compare,
        args=EVENTS[:2],
        fault=False,
        shows=True,
        help="Name two events of the space-time diagram. Their vectors say which came first.",
    ),
    Action(
        name="order",
        title="Order three events",
        apply=compare,
        args=EVENTS,
        fault=False,
        shows=True,
        help="Name three events, each of which happened before the next.",
    ),
)

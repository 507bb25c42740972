"""What a student can do: edit a copy, change the settings of all nodes, and break things."""

from collections.abc import Callable
from typing import Any

from labs.catalog.gossip.cluster import configure, node_of
from labs.catalog.gossip.document import GROCERIES, PRODUCTS, WORDS_MAX, Edit, refusal
from labs.catalog.gossip.settings import FAN_OUT, ROUNDS
from labs.engine import faults
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.process import UP
from labs.engine.simulation import Simulation

ITEM = choice_arg("name", "Item", GROCERIES, "tuna")
SELECTORS: dict[str, Callable[[Simulation], list[str]]] = {
    "first": lambda simulation: [simulation.servers[0]],
    "second": lambda simulation: [simulation.servers[1]],
    "last": lambda simulation: [simulation.servers[-1]],
}


def editing(verb: str, title: str, done: str, help: str, *more: Arg) -> Action:
    """`done` says what the node did, and is filled from the arguments."""

    def apply(simulation: Simulation, args: dict[str, Any]) -> str:
        (id,) = args["node"]
        process, node = simulation.processes[id], node_of(simulation, id)
        edit = Edit(verb, args.get("name", "photo"), args.get("number"))
        why = refusal(node.disk.document, edit) if process.status == UP else "it is not running"
        if why:
            return f"Nothing changed at {id}: {why}"
        simulation.call(process, node.edit, edit, process.context)
        return f"{id} {done.format(**args)}"

    return Action(
        name=verb,
        title=title,
        help=help,
        apply=apply,
        args=(faults.NODE, *more),
        target="node",
        when=(UP,),
        fault=False,
        shows=True,
    )


def set_fan_out(simulation: Simulation, args: dict[str, Any]) -> str:
    configure(simulation, **args)
    return f"The fan-out is now {args['fan_out']}, and the number of rounds is {args['rounds']}"


ACTIONS = (
    editing(
        "set",
        "Set stock",
        "set the stock of {name} to {number}",
        "Change the stock of one product in this replica.",
        choice_arg("name", "Product", PRODUCTS, "jackets"),
        int_arg("number", "In stock", 0, 0, 99),
    ),
    editing("like", "Like", "got a like", "Add one to the counter in this replica."),
    editing("unlike", "Take a like back", "took a like back", "Subtract one from the counter."),
    editing(
        "add",
        "Add item",
        "added {name} to the list",
        "Put an item on the shopping list, with a new tag.",
        ITEM,
    ),
    editing(
        "delete",
        "Delete item",
        "deleted {name} from the list",
        "Delete an item from the shopping list of this replica.",
        ITEM,
    ),
    editing(
        "type",
        "Type word",
        "typed “{name}”",
        "Put a word into the text of this replica.",
        Arg(name="name", type="text", label="Word", default="the"),
        int_arg("number", "Words before it", 1, 0, WORDS_MAX),
    ),
    editing(
        "erase",
        "Erase word",
        "erased “{name}”",
        "Erase this word wherever it stands in the text of this replica.",
        Arg(name="name", type="text", label="Word", default="cat"),
    ),
    Action(
        name="set_fan_out",
        title="Set fan-out",
        apply=set_fan_out,
        fault=False,
        help="Choose how many nodes a node with an update tells in a round, and for how many "
        "rounds.",
        args=(FAN_OUT.arg(default=3), ROUNDS.arg(default=3)),
    ),
    *faults.PROCESS_FAULTS,
    # A node with a wiped disk would use its tags a second time.
    *faults.named(faults.DISK_FAULTS, "power_loss"),
    *faults.LINK_FAULTS,
    *faults.CHAOS,
)

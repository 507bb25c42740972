"""Network rules and scopes, a break-in, and the response to it."""

from labs.catalog.access import network, shop
from labs.catalog.access.request_actions import Args, done
from labs.catalog.access.shop import GATEWAY, INVOICES, MALLORY
from labs.engine import faults
from labs.engine.arguments import choice_arg, int_arg
from labs.engine.definition import Action, Arg
from labs.engine.simulation import Simulation
from labs.engine.tunable import change
from labs.parts.access import act


def mark(simulation: Simulation, setting: str, name: str, included: bool) -> None:
    """Puts a name into the set `blocked` or `granted`, or takes it out."""
    others = set(getattr(simulation.processes[GATEWAY].node, setting)) - {name}
    change(simulation, setting, " ".join(sorted(others | {name} if included else others)))


def set_rule(simulation: Simulation, args: Args) -> str:
    mark(simulation, "blocked", args["connection"], args["value"] == "blocked")
    return f"{network.CONNECTIONS[args['connection']]} is now {args['value']}"


def set_scope(simulation: Simulation, args: Args) -> str:
    mark(simulation, "granted", args["scope"], args["value"] == "granted")
    return f"The invoice service's scope {args['scope']} was {args['value']}"


def break_in(simulation: Simulation, args: Args) -> str:
    acted = act(simulation, MALLORY, "on_timer", "break in")
    return done(acted, MALLORY, "Mallory sends the exploit, and will repeat it every 4 s")


def links_of(simulation: Simulation, id: str) -> list[tuple[str, str]]:
    return faults.both_ways([id], [other for other in simulation.processes if other != id])


def isolate(simulation: Simulation, args: Args) -> str:
    simulation.worsen(links_of(simulation, args["service"]), cut=True)
    return f"{args['service']} was cut off from the network, and keeps running"


def patch(simulation: Simulation, args: Args) -> str:
    process = simulation.processes[INVOICES]
    process.node.disk.patched = True
    simulation.observe(process)
    return "The PDF library was patched"


def restore(simulation: Simulation, args: Args) -> str:
    process = simulation.processes[INVOICES]
    disk = process.node.disk
    second, disk.backdoor = [one for one in disk.backups if one[0] <= args["second"]][-1]
    faults.reboot(simulation, {"node": [INVOICES]})
    simulation.mend(links_of(simulation, INVOICES))
    simulation.note(INVOICES, "restored", {"second": second})
    return f"The invoice service was rebuilt from the backup of {second} s"


ACTIONS = (
    Action(
        name="set_rule",
        title="Block or allow a connection",
        apply=set_rule,
        args=(
            choice_arg("connection", "Connection", network.CONNECTIONS),
            choice_arg("value", "Rule", ("blocked", "allowed")),
        ),
        fault=False,
        help="A rule applies to whoever opens the connection. Responses always pass.",
    ),
    Action(
        name="set_scope",
        title="Remove or grant a scope",
        apply=set_scope,
        args=(
            choice_arg("scope", "Scope", {scope: scope for scope in network.SCOPES}),
            choice_arg("value", "It is", ("removed", "granted")),
        ),
        fault=False,
        help="Changes the invoice service's token, which is checked only with zero trust.",
    ),
    Action(name="break_in", title="Break into the invoice service", apply=break_in),
    Action(
        name="isolate",
        title="Isolate a service",
        apply=isolate,
        args=(choice_arg("service", "Service", (GATEWAY, shop.ORDERS, INVOICES)),),
        fault=False,
    ),
    Action(name="patch", title="Patch the PDF library", apply=patch, fault=False),
    Action(
        name="restore",
        title="Restore the invoice service",
        apply=restore,
        args=(int_arg("second", "As it was at", 600, 0, 600, "s"),),
        fault=False,
        help="Rebuilds it from the last backup up to that moment, and reconnects it.",
    ),
    Action(
        name="reboot",
        title="Restart",
        apply=faults.reboot,
        args=(Arg(name="node", type="node", label="Node", default=GATEWAY),),
        target="node",
        help="Stop the process and start it again at once.",
    ),
)

"""What a student can do besides the usual faults."""

from typing import Any

from labs.catalog.pipeline.cluster import broker_of, configure, settings_of
from labs.catalog.pipeline.config import BROKER, PEOPLE, SERVICES
from labs.catalog.pipeline.consumer import ACK_LOST, AFTER_CHARGE, BEFORE_CHARGE, Payment
from labs.catalog.pipeline.messages import ORDER, name_of
from labs.catalog.pipeline.partitioned_log import LogBroker
from labs.catalog.pipeline.people import People
from labs.catalog.pipeline.settings import SETTINGS
from labs.catalog.pipeline.switches import SET_SWITCH
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action, Arg
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import act, get_node

ANA = 0
RULES = {setting.name: setting.label for setting in SETTINGS if setting.live is SET_SWITCH}


def ana_orders(simulation: Simulation, euros: int, format: int = 1) -> None:
    act(simulation, PEOPLE, "ask", ANA, ORDER, euros, format=format)


def sign_up(simulation: Simulation, args: dict[str, Any]) -> str:
    people = get_node(simulation, PEOPLE, People)
    act(simulation, PEOPLE, "sign_up")
    return f"{name_of(people.memory.customers - 1)} creates an account and orders at once"


def two_coffees(simulation: Simulation, args: dict[str, Any]) -> str:
    ana_orders(simulation, 3)
    ana_orders(simulation, 3)
    return "Ana buys a coffee for 3 euros, and then another"


def poison(simulation: Simulation, args: dict[str, Any]) -> str:
    ana_orders(simulation, 40, settings_of(simulation).format + 1)
    ana_orders(simulation, 5)
    return "Ana sends an order that payment cannot read, and then a good one"


def redrive(simulation: Simulation, args: dict[str, Any]) -> str:
    broker, repaired = broker_of(simulation), ""
    if broker is None or simulation.processes[BROKER].status != UP:
        return "Nothing done: no broker is running"
    if args["repair"] == "yes":
        configure(simulation, format=broker.settings.format + 1)
        repaired = "Payment can now read all orders so far. "
    act(simulation, BROKER, "redrive")
    return f"{repaired}Dead letters that the broker delivers again: {len(broker.disk.dead)}"


def rewind(simulation: Simulation, args: dict[str, Any]) -> str:
    broker, service = broker_of(simulation), args["service"]
    if not isinstance(broker, LogBroker):
        return "Nothing done: only a topic keeps events that were handled"
    if simulation.processes[BROKER].status != UP or service not in broker.settings.groups:
        return f"Nothing done: this needs a running broker and the service {service}"
    act(simulation, BROKER, "rewind", service)
    return f"{service} reads again from the oldest event that the topic has retained"


def plant(simulation: Simulation, ids: list[str], mishap: str, words: str) -> str:
    for id in ids:
        process = simulation.processes[id]
        if isinstance(process.node, Payment) and process.status == UP:
            process.node.memory.mishap = mishap
            return f"{id} will {words}"
    return "Nothing done: choose a payment consumer that is running"


def crash_at(simulation: Simulation, args: dict[str, Any]) -> str:
    moment = args["moment"]
    return plant(simulation, args["node"], moment, f"crash {moment} of its next order")


def lose_ack(simulation: Simulation, args: dict[str, Any]) -> str:
    return plant(simulation, args["node"], ACK_LOST, "lose its next acknowledgement")


def set_switch(simulation: Simulation, args: dict[str, Any]) -> str:
    configure(simulation, **{args["switch"]: args["state"] == "on"})
    return f"The rule “{RULES[args['switch']]}” is {args['state']}"


CONSUMER = Arg(name="node", type="node", label="Consumer", default="pay1")
ACTIONS = (
    Action(
        name="set_switch",
        title="Turn a rule on or off",
        apply=set_switch,
        fault=False,
        args=(
            choice_arg("switch", "Rule", tuple(RULES)),
            choice_arg("state", "State", ("on", "off")),
        ),
        help="The change holds for all nodes from now on.",
    ),
    Action(
        name="sign_up",
        title="New customer",
        apply=sign_up,
        fault=False,
        shows=True,
        help="Somebody creates an account and orders at once. The account takes longer to handle.",
    ),
    Action(
        name="two_coffees",
        title="Buy two equal coffees",
        apply=two_coffees,
        fault=False,
        shows=True,
        help="Two orders with different ids and the same fingerprint.",
    ),
    Action(
        name="redrive",
        title="Redeliver dead letters",
        apply=redrive,
        args=(choice_arg("repair", "Repair payment's code first", ("yes", "no")),),
        fault=False,
        help="The broker delivers them again, one at a time and in their order.",
    ),
    Action(
        name="rewind",
        title="Replay the topic",
        apply=rewind,
        fault=False,
        args=(choice_arg("service", "Service", SERVICES),),
        help="Reset a consumer group's offsets to the oldest retained event.",
    ),
    Action(
        name="poison",
        title="Send a poison message",
        apply=poison,
        shows=True,
        help="Ana sends an order that fails on every attempt, and then a good one.",
    ),
    Action(
        name="crash_at",
        title="Crash in the next order",
        apply=crash_at,
        args=(CONSUMER, choice_arg("moment", "Moment", (AFTER_CHARGE, BEFORE_CHARGE))),
        help="The consumer crashes at this moment of its next order, and starts again by itself.",
    ),
    Action(
        name="lose_ack",
        title="Lose the next acknowledgement",
        apply=lose_ack,
        args=(CONSUMER,),
        help="The consumer does its work, but the broker does not hear of it.",
    ),
)

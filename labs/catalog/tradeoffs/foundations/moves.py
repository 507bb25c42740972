"""The reader's settings and moves in these experiments."""

from collections.abc import Callable
from typing import Any

from labs.catalog.tradeoffs.foundations import checkout, distance, fleet, lamps, spares
from labs.catalog.tradeoffs.moves import OTHER_TOPIC, begin_round, make_move, make_setting
from labs.engine import faults, tunable
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action, Arg
from labs.engine.settings import Change, Setting
from labs.engine.simulation import Simulation


def make_fault(topic: str, title: str, cause: Callable[[Simulation, str], str], arg: Arg) -> Action:
    """Return the action, named after `cause`, that causes a fault and replays the round."""

    def apply(simulation: Simulation, values: dict[str, Any]) -> str:
        if simulation.parameters["topic"] != topic:
            return OTHER_TOPIC
        result = cause(simulation, values[arg.name])
        return f"{result}. {begin_round(simulation)}"

    return Action(name=cause.__name__, title=title, apply=apply, args=(arg,), topic=topic)


def stop_only(simulation: Simulation, service: str) -> str:
    faults.restart_all(simulation, {})
    if service == "none":
        return "All machines are running"
    return stop_service(simulation, service)


def stop_service(simulation: Simulation, service: str) -> str:
    faults.crash(simulation, {"node": [service]})
    return f"{service.capitalize()} is stopped"


def set_cable(simulation: Simulation, state: str) -> str:
    change = faults.partition if state == "cut" else faults.heal
    change(simulation, {"nodes": [lamps.ACCRA]})
    return f"The link is {state}"


def set_bad_day(simulation: Simulation, is_bad: bool) -> str:
    if simulation.parameters["topic"] != "spares":
        return OTHER_TOPIC
    tunable.change(simulation, "bad_day", is_bad, tell=False)
    faults.restart_all(simulation, {})
    return f"{begin_round(simulation)} on a {'bad' if is_bad else 'normal'} day"


SERVERS = make_setting("fleet", "servers", "Servers", 2, min=1, max=len(fleet.SERVERS))
SIZE = make_setting("fleet", "size", "Server size", 6, min=fleet.SIZES[0], max=fleet.SIZES[-1])
RUSH = Setting("rush", "More customers", False)
BAD_DAY = Setting("bad_day", "Bad day", False, live=Change(apply=set_bad_day, topic="spares"))
QUOTAS = tuple(
    make_setting("lamps", city, f"{city.title()}'s quota", lamps.LAMPS, min=0, max=lamps.LAMPS)
    for city in lamps.CITIES
)
SETTINGS = (SERVERS, SIZE, RUSH, BAD_DAY, *QUOTAS)

CHECKOUT_SERVICE = choice_arg("service", "Service", tuple(checkout.WORK_MS))
MOVES = (
    make_fault(
        "spares",
        "Stop only this machine",
        stop_only,
        choice_arg("service", "Service", (*spares.SERVICES, "none")),
    ),
    make_move(
        "spares",
        "toggle_spare",
        "Buy or return a spare",
        "You changed the spare for {service}",
        choice_arg("service", "Service", tuple(spares.SERVICES)),
    ),
    make_fault(
        "lamps",
        "Cut or connect the replicas",
        set_cable,
        choice_arg("state", "Link", ("cut", "connected")),
    ),
    make_fault("checkout", "Stop a service and replay", stop_service, CHECKOUT_SERVICE),
    make_move(
        "checkout",
        "toggle_queue",
        "Add or remove a queue",
        "You changed how the shop reaches {service}",
        CHECKOUT_SERVICE,
    ),
    make_move(
        "distance",
        "move_server",
        "Move the server",
        "The server moved to {site}",
        choice_arg("site", "City", distance.SITES),
    ),
    make_move(
        "distance",
        "move_replica",
        "Move the replica",
        "The replica moved to {site}",
        choice_arg("site", "City", (*distance.SITES, distance.NOWHERE)),
    ),
)

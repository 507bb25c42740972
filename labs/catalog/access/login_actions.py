"""Stealing and revoking a cookie, and stepping through a login at Prints."""

from labs.catalog.access import messages as m
from labs.catalog.access import signing
from labs.catalog.access.caller import Login
from labs.catalog.access.identity import FLOW_STEPS
from labs.catalog.access.request_actions import Args, done
from labs.catalog.access.shop import ALICE, MALLORY, PRINTS, S
from labs.engine.arguments import choice_arg
from labs.engine.definition import Action
from labs.engine.simulation import Simulation
from labs.parts.access import act


def steal(simulation: Simulation, args: Args) -> str:
    login = simulation.processes[ALICE].node.disk.logins[ALICE]
    return done(act(simulation, MALLORY, "steal", login), MALLORY, "Mallory copied Alice's cookie")


def revoke(simulation: Simulation, args: Args) -> str:
    acted = act(simulation, ALICE, "log_in", revoke=True)
    return done(acted, ALICE, "Alice ends all her sessions and logs in again")


def log_out(simulation: Simulation, args: Args) -> str:
    """The worst case: the copy has a token that was renewed just now."""
    session = simulation.processes[ALICE].node.disk.logins[ALICE].session
    token = signing.issue(ALICE, simulation.now_us // S + simulation.parameters["token_s"])
    act(simulation, MALLORY, "steal", Login(session, token))
    acted = act(simulation, ALICE, "log_in", revoke=True)
    return done(acted, ALICE, "Alice logs out and in again, but Mallory has copied the old cookie")


def log_in(simulation: Simulation, args: Args, credit: int = FLOW_STEPS) -> str:
    for process in simulation.processes.values():
        process.node.memory.held, process.node.memory.credit = None, 0
    flow = m.Flow(simulation.seq, credit, args.get("code") == "intercepted")
    return done(act(simulation, PRINTS, "begin", flow), PRINTS, "Alice begins to log in at Prints")


def next_message(simulation: Simulation, args: Args) -> str:
    for id, process in simulation.processes.items():
        if process.node.memory.held:
            return done(act(simulation, id, "release"), id, f"{id} sends the next message")
    for flight in simulation.flights.values():
        if isinstance(flight.body, m.Authorise | m.Code | m.Redeem):
            simulation.processes[flight.dst].node.memory.credit += 1
            return f"{flight.dst} will send the next message when this one arrives"
    return log_in(simulation, args, credit=1)


ACTIONS = (
    Action(name="steal", title="Steal Alice's cookie", apply=steal),
    Action(name="revoke", title="Revoke Alice's sessions", apply=revoke, fault=False),
    Action(name="log_out", title="Log out, with a copied cookie", apply=log_out),
    Action(
        name="log_in",
        title="Log in at Prints",
        apply=log_in,
        args=(choice_arg("code", "The code is", ("delivered", "intercepted")),),
        fault=False,
        help="OAuth's authorisation code flow. An app of Mallory's can intercept the redirect.",
    ),
    Action(name="next_message", title="Step through a login", apply=next_message, fault=False),
)

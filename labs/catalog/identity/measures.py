"""What questions can ask of a run, and the tables from which the answers follow."""

from typing import Any

from labs.catalog.identity import iam, mistakes, sso
from labs.catalog.identity.names import APPLICATIONS, CLOUD, FUNCTION, PROVIDER, THIEF, S
from labs.engine.measures import Given, Measure, Measured, Moment, Table, Unclear, listed
from labs.engine.simulation import Simulation


def node(moment: Moment, id: str) -> Any:
    if id not in moment.simulation.processes:
        raise Unclear(f"This scenario has no {id}.")
    return moment.simulation.processes[id].node


def last_session_us(simulation: Simulation) -> int:
    """When the last of Dan's sessions ends."""
    nodes = (simulation.processes[id].node for id in APPLICATIONS)
    return max((one.until_us for node in nodes for one in node.disk.sessions), default=0)


def lockout(moment: Moment) -> Measured:
    disabled_us = node(moment, PROVIDER).disk.disabled_us
    end_us = last_session_us(moment.simulation)
    sessions = [one for id in APPLICATIONS for one in node(moment, id).disk.sessions]
    if not 0 <= disabled_us < end_us < moment.at_us:
        raise Unclear("Dan has not been locked out of a running session.")
    if any(one.from_us >= disabled_us for one in sessions):
        raise Unclear("A login was under way when the account was disabled.")
    why = f"The last session ends at {end_us / S:g} s, and he gets no token for a new one."
    return Measured(
        value=f"{(end_us - disabled_us) / S:g}",
        why=why,
        mistakes=tuple(
            mistakes.explain_lockout(
                [(session.from_us, session.until_us) for session in sessions], disabled_us
            )
        ),
    )


def show_sessions(moment: Moment) -> Table:
    rows = tuple(
        (id, *(f"{us / S:g} s" for us in (one.from_us, one.until_us - one.from_us, sso.TOKEN_US)))
        for id in APPLICATIONS
        for one in node(moment, id).disk.sessions[-1:]
    )
    columns = ("Application", "Logged in at", "Session lasts", "ID token lasts")
    return Table(title="Dan's sessions", columns=columns, rows=rows)


def allowed(moment: Moment) -> Measured:
    cloud = node(moment, CLOUD)
    if len(cloud.memory.decided) < len(iam.CALLS):
        raise Unclear("Not every call has been made under this policy.")
    calls = cloud.allowed(FUNCTION) + cloud.allowed(THIEF)
    return Measured(
        value=str(len(calls)),
        why=f"The policy allows {listed(calls) if calls else 'none of them'}.",
        mistakes=tuple(mistakes.explain_allowed(cloud.policy)),
    )


def show_policy(moment: Moment) -> Table:
    rows = tuple((one.effect, one.action, one.resource) for one in node(moment, CLOUD).policy)
    return Table(title="The role's policy", columns=("Effect", "Action", "Resource"), rows=rows)


def show_calls(moment: Moment) -> Table:
    return Table(title="The calls", columns=("Action", "Resource"), rows=iam.CALLS)


MEASURES = (
    Measure("lockout", "For how long does Dan keep some access?", "number", lockout, unit="s"),
    Measure("allowed", "How many calls are allowed?", "number", allowed),
)
GIVENS = (
    Given("sessions", "Dan's sessions", show_sessions),
    Given("policy", "The role's policy", show_policy),
    Given("calls", "The calls that are made with the role", show_calls),
)

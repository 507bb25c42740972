"""What can be asked of a run, and what is shown for it."""

from labs.catalog.autoscale import mistakes
from labs.catalog.autoscale.service import FRONT, controller
from labs.engine.diagrams import Bars, Timeline
from labs.engine.events import MessageEvent
from labs.engine.measures import (
    Given,
    Measure,
    Measured,
    Moment,
    Table,
    Unclear,
    ask_which,
    listed,
    milliseconds,
    number_rows,
    seconds,
)
from labs.parts import pricing
from labs.parts.access import get_node
from labs.parts.autoscaling.autoscaler import Asked, compute_desired
from labs.parts.autoscaling.fleet_balancer import FleetBalancer
from labs.parts.autoscaling.serverless import Functions
from labs.parts.messages import Request

S = 1_000_000
SHOWN = 12  # recommendations in a table
REQUESTS = (5, 16)
CLOSE_US = 10_000  # what lies closer together could have come in the other order
REPLICAS, FUNCTIONS = "replicas", "functions"


def busy(moment: Moment) -> dict[str, int]:
    """Replica -> how busy it was since the autoscaler looked last."""
    node = controller(moment.simulation)
    found = {
        id: one.busy_percent // one.reports
        for id, one in node.memory.signals.items()
        if one.reports
    }
    if not found or len(found) != node.replicas():
        raise Unclear("Some replicas are not ready.")
    return found


def wanted(moment: Moment) -> Measured:
    """What the rule asks for, before the limits and the window."""
    found, scaler = busy(moment), controller(moment.simulation).scaler()
    total, target = sum(found.values()), scaler.busy_percent
    if not target or scaler.requests_per_s or scaler.waiting:
        raise Unclear("Utilisation is not the only signal.")
    mean = total / len(found)
    if 7 < abs(100 * mean / target - 100) < 13:
        raise Unclear("The value is at the edge of the tolerance.")
    number = compute_desired(len(found), len(found), total, target, scaler.tolerance_percent)
    if abs(100 * mean / target - 100) <= scaler.tolerance_percent:
        why = f"The mean is {mean:.0f} %. That is near enough to {target} %."
    else:
        why = f"{len(found)} · {mean:.1f} / {target} = {total / target:.2f}, rounded up."
    return Measured(
        value=str(number),
        why=why,
        mistakes=tuple(mistakes.explain_wanted(len(found), total, target, number)),
    )


def lately(moment: Moment) -> list[Asked]:
    node = controller(moment.simulation)
    asked = [*node.memory.asked][-SHOWN:]
    since_us = moment.at_us - S * node.scaler().window_s
    if asked[0].at_us > since_us or any(abs(one.at_us - since_us) < S // 10 for one in asked):
        raise Unclear("The window begins at the moment of a look, or before the table.")
    return asked


def falls_to(moment: Moment) -> Measured:
    """The largest number of the window."""
    window_s = controller(moment.simulation).scaler().window_s
    found = [one for one in lately(moment) if one.at_us > moment.at_us - S * window_s]
    if not found:
        raise Unclear("The window is shorter than the time between two looks.")
    numbers = [one.replicas for one in found]
    return Measured(
        value=str(max(numbers)),
        why=f"Within the last {window_s} s the autoscaler asked for "
        f"{listed([str(n) for n in numbers])}. The largest of these counts.",
        mistakes=tuple(mistakes.explain_falls_to(lately(moment), numbers)),
    )


def served(moment: Moment) -> list[tuple[int, int]]:
    """When each request came to the front, and how much work it was."""
    if moment.simulation.flows is not None:
        raise Unclear("Not every request is shown: let there be fewer than 12 per second.")
    work_us = 1000 * moment.simulation.parameters["work_ms"]
    found = [
        (event.t_us, work_us * event.body.work_permille // 1000)
        for event in moment.events
        if isinstance(event, MessageEvent)
        and isinstance(event.body, Request)
        and event.src == FRONT
    ]
    if not REQUESTS[0] <= len(found) <= REQUESTS[1]:
        raise Unclear(f"{len(found)} requests are too few or too many to think about.")
    return found


def cold_starts(moment: Moment) -> Measured:
    p = moment.simulation.parameters
    functions = Functions(1000 * p["function_start_ms"], 60 * S)
    ends: list[int] = []
    started: list[str] = []
    for number, (at_us, work_us) in enumerate(served(moment), 1):
        if any(abs(at_us - end_us) < CLOSE_US for end_us in ends):
            raise Unclear("A request came at the very moment at which a function was done.")
        before = functions.cold
        ends.append(at_us + functions.serve(work_us, at_us))
        if functions.cold > before:
            started.append(str(number))
    return Measured(
        value=str(functions.cold),
        why=f"No function was free when these requests came: {listed(started)}.",
        options=number_rows(ends),
        rows=tuple(started),
        mistakes=tuple(mistakes.explain_cold_starts(served(moment), ends, started)),
    )


def costs(moment: Moment) -> tuple[int, int]:
    """Dollars a month: replicas, and functions for the same requests."""
    front = get_node(moment.simulation, FRONT, FleetBalancer)
    functions = front.snapshot()["functions_dollars"]
    return controller(moment.simulation).memory.told[2], functions


def cheaper(moment: Moment) -> Measured:
    replicas, functions = costs(moment)
    if abs(replicas - functions) * 4 < max(replicas, functions):
        raise Unclear("Both cost about the same.")
    return Measured(
        value=REPLICAS if replicas < functions else FUNCTIONS,
        why=f"The replicas cost ${replicas} a month, and the functions ${functions}.",
        options=(REPLICAS, FUNCTIONS),
    )


# Givens


def signals(moment: Moment) -> Table:
    return Table(
        title="Utilisation of each replica",
        columns=("Replica", "Utilisation"),
        rows=tuple((id, f"{percent} %") for id, percent in busy(moment).items()),
        diagram=Bars(value=1),
    )


def rule(moment: Moment) -> Table:
    scaler = controller(moment.simulation).scaler()
    target, tolerance = f"{scaler.busy_percent} %", f"{scaler.tolerance_percent} %"
    return Table(
        title="The autoscaler's manifest",
        columns=("Utilisation", "Tolerance", "Stabilisation window"),
        rows=((target, tolerance, f"{scaler.window_s} s"),),
    )


def asked(moment: Moment) -> Table:
    return Table(
        title=f"What the autoscaler asked for until {seconds(moment.at_us)}",
        columns=("At", "Replicas"),
        rows=tuple((seconds(one.at_us), str(one.replicas)) for one in lately(moment)),
        diagram=Bars(value=1),
    )


def requests(moment: Moment) -> Table:
    return Table(
        title="The requests, and the time that each needs",
        columns=("Request", "Comes at", "Work"),
        rows=tuple(
            (str(number), seconds(at_us), f"{milliseconds(work_us)} ms")
            for number, (at_us, work_us) in enumerate(served(moment), 1)
        ),
        diagram=Timeline(at=1, note="{2} of work"),
    )


def prices(moment: Moment) -> Table:
    """What is used, and its price."""
    front = get_node(moment.simulation, FRONT, FleetBalancer)
    (before, before_us), (count, paid_us) = front.memory.lately[0], front.memory.lately[-1]
    looks = len(front.memory.lately) - 1
    if not looks or count == before:
        raise Unclear("Nobody has come yet.")
    each_ms = (paid_us - before_us) / (count - before) / 1000
    second = pricing.FUNCTION_SECOND_NANODOLLARS / 1000
    return Table(
        title="Use and prices",
        columns=("", "Used", "Price"),
        rows=(
            (
                "Replicas",
                str(controller(moment.simulation).memory.told[1]),
                f"${pricing.estimate_running_dollars(pricing.SERVER, 1)} a month for each",
            ),
            ("Requests", f"{(count - before) * 2 / looks:.1f} per second", "$0.20 for a million"),
            (
                "Time of a function",
                f"{each_ms:.0f} ms for a request",
                f"${second:.1f} for a million seconds",
            ),
        ),
    )


MEASURES = (
    Measure(
        "wanted",
        "How many replicas does the autoscaler ask for?",
        "number",
        wanted,
        unit="replicas",
    ),
    Measure(
        "falls_to",
        "To how many replicas may the number fall at this moment?",
        "number",
        falls_to,
        unit="replicas",
    ),
    Measure(
        "cold_starts",
        "How many functions must be started for these requests?",
        "number",
        cold_starts,
        unit="functions",
    ),
    Measure("cheaper", "What is cheaper for this load?", "choice", cheaper),
    Measure("which_cold", "Which requests cause a cold start?", "set", ask_which(cold_starts)),
)
GIVENS = (
    Given("signals", "Utilisation of each replica", signals),
    Given("rule", "The autoscaler's manifest", rule),
    Given("asked", "What the autoscaler asked for lately", asked),
    Given("requests", "Each request with its work", requests),
    Given("prices", "Use and prices", prices),
)

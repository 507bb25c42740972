"""The dealers, the tables and the measure of “What do the customers see?”."""

from contextlib import suppress
from functools import lru_cache, partial
from typing import NamedTuple

from labs.catalog.studio.customers.cases import Case, list_outcomes, propose_cases
from labs.catalog.studio.customers.descriptions import COLUMNS, describe_shop
from labs.catalog.studio.customers.outcomes import SETTLING_S, Outcome, observe
from labs.catalog.studio.customers.shops import (
    FAULTS,
    SLOW_MS,
    TIMEOUT_MS,
    build_parameters,
    write_command,
)
from labs.catalog.studio.customers.topics import TOPICS
from labs.engine.definition import Lab
from labs.engine.diagrams import Tree
from labs.engine.measures import (
    Deal,
    Dealer,
    Given,
    Measure,
    Measured,
    Mistakes,
    Moment,
    Table,
    Unclear,
)

SEEDS = 3  # that must agree. The first is the one that the student can watch
CASES_MAX = 6  # that are simulated for one goal
PREFIX = "dealt-"  # of the brief's slug, before the topic's
RULES = (
    ("When", f"Speed and failures count from {SETTLING_S} s after the fault on."),
    ("Fail", "At least a fifth of that kind of request get an error or no answer."),
    ("Slow", f"They do not fail, but at least a fifth take over {SLOW_MS} ms."),
    ("Fine", "They neither fail nor are slow."),
    ("Load", "A machine serves requests in the order in which they arrive."),
    (
        "Calls",
        f"One attempt with a timeout of {TIMEOUT_MS:,} ms, unless the wire says otherwise. A "
        "request keeps its thread in Shop while it waits, and is refused if none is free.",
    ),
)


class Played(NamedTuple):
    case: Case
    deal: Deal
    outcome: Outcome
    counts: str


@lru_cache(maxsize=16)
def play_case(lab: Lab, slug: str, seed: int) -> Played:
    """The dealer calls this first, because the budget of a look is too small for several runs."""
    for case in propose_cases(slug, seed, CASES_MAX):
        parameters, fault = build_parameters(case.after, PREFIX + slug), write_command(case.fault)
        with suppress(Unclear):
            outcome, counts = observe(lab, parameters, fault, seed)
            others = (observe(lab, parameters, fault, seed + n)[0] for n in range(1, SEEDS))
            if outcome == case.reasoning.outcome and all(other == outcome for other in others):
                return Played(case, Deal(parameters, (fault,)), outcome, counts)
    raise Unclear("No shop had the same clear outcome in all of its runs.")


def deal_shop(slug: str, lab: Lab, seed: int) -> Deal:
    return play_case(lab, slug, seed).deal


def get_topic(moment: Moment) -> str:
    slug: str = moment.simulation.parameters["brief"]["slug"].removeprefix(PREFIX)
    if slug not in TOPICS:
        raise Unclear("This needs a dealt shop, so choose a dealer.")
    return slug


def find_played(moment: Moment) -> Played:
    return play_case(moment.simulation.lab, get_topic(moment), moment.simulation.seed)


def show_rules(moment: Moment) -> Table:
    return Table(title="Rules", columns=("Term", "Meaning"), rows=RULES)


def show_shop(moment: Moment) -> Table:
    case = find_played(moment).case
    rows = tuple(describe_shop(case.before, has_zones=bool(case.fault.zone)))
    diagram = Tree(parent=1, edge="{2}", note="{3}")
    return Table(title="The shop before the change", columns=COLUMNS, rows=rows, diagram=diagram)


def show_events(moment: Moment) -> Table:
    case = find_played(moment).case
    fault = FAULTS[case.fault.name][0].format(provider=case.after.provider, **case.fault._asdict())
    rows = (("Change", case.change), ("Fault", fault))
    return Table(title="First the change, and later the fault", columns=("Step", "What"), rows=rows)


def measure_outcome(moment: Moment) -> Measured:
    played, outcomes = find_played(moment), list_outcomes(get_topic(moment))
    return Measured(
        value=played.outcome.text,
        why=" ".join([*played.case.reasoning.steps, played.counts]),
        options=tuple(outcome.text for outcome in outcomes),
        mistakes=tuple(list_mistakes(played.outcome, outcomes)),
    )


def list_mistakes(right: Outcome, outcomes: list[Outcome]) -> Mistakes:
    for outcome in outcomes:
        kind = "an order" if outcome.pages == right.pages else "a page"
        yield outcome.text, f"Follow {kind} through the changed shop. What does it wait for?"


DEALERS = tuple(
    Dealer(slug, topic.title, partial(deal_shop, slug)) for slug, topic in TOPICS.items()
)
GIVENS = (
    Given("rules", "How a dealt shop is judged", show_rules, at=False),
    Given("shop", "The dealt shop", show_shop, at=False),
    Given("events", "Its change and its fault", show_events, at=False),
)
MEASURES = (
    Measure("customers", "What do the customers see?", "choice", measure_outcome, at=False),
)

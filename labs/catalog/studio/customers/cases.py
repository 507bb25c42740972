"""Deals a case, so that neither its change nor its fault gives the answer away.

Shops that are simply drawn would mostly survive, or mostly fail in one way. So the dealer first
picks a *goal*, which is a change, a fault and one of the outcomes that these two can have, and then
draws shops until one reaches it. All goals of a topic are equally likely.
"""

from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from functools import cache
from itertools import islice
from typing import NamedTuple

from msgspec.structs import replace

from labs.catalog.studio.customers.outcomes import FATES, FINE, Outcome
from labs.catalog.studio.customers.reasoning import Reasoning
from labs.catalog.studio.customers.shops import Fault, Shop
from labs.catalog.studio.customers.topics import TOPICS, Pair, Topic
from labs.engine.measures import Unclear
from labs.engine.puzzles import pick
from labs.engine.rng import Rng, seed_of

SURVEYED = 600  # shops for each pair, to find its outcomes
HITS_MIN = 3  # among those. A rarer outcome would take too long to deal
DRAWS_MAX = 10_000
UNHARMED = Outcome(FINE, FINE)


class Plot(NamedTuple):
    change: str
    fault: Fault
    outcome: Outcome


class Case(NamedTuple):
    """`is_decisive`: the shop would have had another outcome without the change."""

    before: Shop
    after: Shop
    change: str
    fault: Fault
    reasoning: Reasoning
    is_decisive: bool

    @property
    def plot(self) -> Plot:
        return Plot(self.change, self.fault, self.reasoning.outcome)


class Goal(NamedTuple):
    pair: Pair
    plot: Plot
    is_decisive: bool


def draw_cases(topic: Topic, pair: Pair, rng: Rng, draws: int) -> Iterator[Case]:
    """Leaves out those that are unclear, or in trouble even before the fault."""
    change = pair.change
    choices = {**topic.choices, **pair.choices, **change.needs, change.field: (*change.values,)}
    for _ in range(draws):
        before = Shop(**{field: pick(rng, values) for field, values in choices.items()})
        value, fault = change.values[getattr(before, change.field)], pick(rng, pair.faults)
        after = replace(before, **{change.field: value})
        with suppress(Unclear):
            reasoning = Reasoning(after, fault)
            if Reasoning(after, Fault("")).outcome == UNHARMED:
                is_decisive = find_outcome(before, fault) not in (None, reasoning.outcome)
                yield Case(before, after, change.text.format(value), fault, reasoning, is_decisive)


def find_outcome(shop: Shop, fault: Fault) -> Outcome | None:
    with suppress(Unclear):
        return Reasoning(shop, fault).outcome
    return None


@cache
def list_goals(slug: str) -> list[Goal]:
    """Wherever the change can be what causes an outcome, the goal demands that it is."""
    goals = []
    for pair in TOPICS[slug].pairs:
        cases = list(draw_cases(TOPICS[slug], pair, Rng(0), SURVEYED))
        hits = Counter(case.plot for case in cases)
        decided = Counter(case.plot for case in cases if case.is_decisive)
        plots = (plot for plot in hits if hits[plot] >= HITS_MIN)
        goals += [Goal(pair, plot, decided[plot] >= HITS_MIN) for plot in plots]
    return goals


def list_outcomes(slug: str) -> list[Outcome]:
    """All cases of a topic offer the same answers, so that the choice is no hint."""
    outcomes = {goal.plot.outcome for goal in list_goals(slug)}
    return sorted(outcomes, key=lambda outcome: [FATES.index(fate) for fate in outcome])


def propose_cases(slug: str, seed: int, count: int) -> Iterator[Case]:
    """All have the same goal, so that discarding an unclear one favours no outcome."""
    rng = Rng(seed_of("customers", slug, seed))
    goal = pick(rng, list_goals(slug))
    cases = draw_cases(TOPICS[slug], goal.pair, rng, DRAWS_MAX)
    reaching = (case for case in cases if case.plot == goal.plot)
    return islice((case for case in reaching if case.is_decisive >= goal.is_decisive), count)

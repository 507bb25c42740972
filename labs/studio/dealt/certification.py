"""Proves that a brief of the family can be solved, and sets its budget.

The witness makes the brief's moves at the cheapest sizes that pass, and it must miss a scenario
without any one of them. The budget leaves less than one small machine beside its bill, so a design
cannot afford the moves of other briefs as well.
"""

from itertools import product
from typing import Any

from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Seeds
from labs.catalog.studio.design import Design
from labs.catalog.studio.palette import CORES
from labs.catalog.studio.prices import quote
from labs.studio.dealt.briefs import make_conditions
from labs.studio.dealt.instances import Instance
from labs.studio.dealt.traits import Traits
from labs.studio.dealt.witnesses import Sizes, make_design
from labs.studio.judge import judge
from labs.studio.trials import Trials

TRIPLES_NEEDED, TRIPLES_TRIED = 2, 3
SPARE_DOLLARS = 30  # half of a small machine
NO_BUDGET = 10**6
# The scenario that a design without this move most likely misses. It is tried first, to save time.
TESTED_BY = {
    "queue": "slow-payment",
    "fallback": "slow-partner",
    "fleet": "rush",
    "limiter": "bots",
    "follower": "crash",
    "retries": "crash",
    "zones": "zone",
    "standby": "zone",
    "majority": "partition",
}


class NotCertified(Exception):
    """These traits make no fair brief."""


def certify(traits: Traits) -> Instance:
    """Raises NotCertified."""
    brief, known = make_conditions(traits, NO_BUDGET), dict[str, Any]()
    for sizes in list_sizes(brief, traits):
        witness = make_design(brief, traits.moves, sizes)
        if seeds := find_passed_seeds(witness, brief, list_seeds(traits), known):
            break
    else:
        raise NotCertified("The witness passes at no size.")
    for move in sorted(traits.moves):
        without = make_design(brief, traits.moves - {move}, sizes)
        for triple in seeds:
            if not Trials(brief, triple, None, known).find_miss(without, [TESTED_BY.get(move, "")]):
                raise NotCertified(f"The witness passes without the move {move}.")
    bills = (judge(witness, brief, one, explain=False, known=known).cost_dollars for one in seeds)
    budget = 5 * round((max(bills) + SPARE_DOLLARS) / 5)
    instance = Instance(traits=traits, sizes=sizes, budget_dollars=budget, seeds=seeds)
    return replace(instance, digest=instance.compute_digest())


def list_sizes(brief: Brief, traits: Traits) -> list[Sizes]:
    """From the lowest rent up, so the first that passes is no larger than it must be.

    The service begins at two machines, because the peak keeps one fully busy. One passes on some
    seeds all the same, but a budget that demanded it would fail a correct estimate.
    """

    def sum_rent(sizes: Sizes) -> int:
        boxes = make_design(brief, traits.moves, sizes).boxes
        return sum(quote(box, brief)["rent"] for box in boxes)

    databases = list(CORES)[1:] if "cores" in traits.moves else ["small"]
    caches = (1, 2) if "cache" in traits.moves else (0,)
    return sorted((Sizes(*one) for one in product((2, 3), databases, caches)), key=sum_rent)


def list_seeds(traits: Traits) -> list[Seeds]:
    starts = (10 * traits.number + 3 * index for index in range(TRIPLES_TRIED))
    return [(start, start + 1, start + 2) for start in starts]


def find_passed_seeds(
    design: Design, brief: Brief, triples: list[Seeds], known: dict[str, Any]
) -> tuple[Seeds, ...]:
    """The first triples on which the design passes, or none if those are too few."""
    passed: list[Seeds] = []
    for tried, triple in enumerate(triples, start=1):
        if not Trials(brief, triple, None, known).find_miss(design):
            passed.append(triple)
        if len(passed) == TRIPLES_NEEDED:
            return tuple(passed)
        if tried - len(passed) > TRIPLES_TRIED - TRIPLES_NEEDED:
            break
    return ()

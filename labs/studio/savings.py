"""Finds waste in a design by shrinking each component and playing the scenarios again."""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.design import Change, Component, Design, changed
from labs.catalog.studio.palette import CORES
from labs.catalog.studio.prices import quote
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.engine.errors import ParameterError
from labs.studio import edits
from labs.studio.problems import problems
from labs.studio.trials import Trials
from labs.studio.verdict import DesignVerdict, ScenarioResult

TRIES_MAX = 12  # cheaper designs that are played for one verdict
NOTHING_TO_TRIM = (
    "The judge found no single component that this design can do with less of. A cheaper design "
    "needs another idea, or several changes together."
)


class Saving(NamedTuple):
    """`words` begin a sentence, as in "Without it". `dollars`: the rent that `design` saves."""

    words: str
    design: Design
    dollars: int


def list_savings(design: Design, brief: Brief, component: Component) -> Iterator[Saving]:
    """The design without a component, and then with less of it, as far as those can work."""
    is_demanded = _is_demanded(design, brief, component)
    options = {} if is_demanded else {"Without it": edits.bypass(design, component)}
    options |= {words: Change(boxes=(less,)) for words, less in _shrink(component).items()}
    for words, change in options.items():
        try:
            other = changed(design, change)
        except ParameterError:  # a bypass needs too many wires
            continue
        if not any(problem.blocks for problem in problems(other, brief)):
            yield Saving(words, other, sum_rent(design, brief) - sum_rent(other, brief))


def _is_demanded(design: Design, brief: Brief, component: Component) -> bool:
    """Whether it is the only queue of a design whose brief aims an incident at one."""
    is_aimed = any(one.of == "queue" for day in brief.days for one in day.incidents)
    queues = [one for one in design.boxes if one.role == "queue"]
    return bool(brief.aims_incidents) and is_aimed and queues == [component]


def sum_rent(design: Design, brief: Brief) -> int:
    return sum(quote(one, brief)["rent"] for one in design.boxes)


def _shrink(component: Component) -> dict[str, Component]:
    has = {setting.name: component[setting.name] for setting in component.type.settings}
    smaller = {}
    if has.get("most", 0) > has.get("machines", 0):
        smaller["Without autoscaling"] = component.having(most=has["machines"])
    if has.get("replicas"):
        smaller["Without its followers"] = component.having(replicas=0)
    for name, noun in (("replicas", "followers"), ("machines", "machines"), ("shards", "shards")):
        count = has.get(name, 0)
        for fewer in (one for one in (count // 2, count - 1) if one > 0):
            smaller[f"With {fewer} of its {count} {noun}"] = component.having(**{name: fewer})
    if step := list(CORES).index(has.get("size", "small")):
        smaller["With half of its cores"] = component.having(size=list(CORES)[step - 1])
    return smaller


def find_miss(
    trials: Trials, component: Component, design: Design, scenarios: Sequence[Scenario]
) -> ScenarioResult | None:
    """The first miss of a design with less of this component, in one try of each scenario."""
    for scenario in scenarios:
        for turn in range(trials.count_turns(design, scenario)):
            result = trials.play(f"Is {component.title} needed?", design, scenario, turn).result
            if not result.met:
                return result
    return None


def list_trims(trials: Trials, design: Design, verdict: DesignVerdict) -> tuple[str, ...]:
    trims = tuple(
        f"{component.title}: {saving.words}, you save ${saving.dollars:,} a month, and the "
        "scenarios that the design meets still passed in one try."
        for component, saving in find_trims(trials, design, verdict)
    )
    return trims or (NOTHING_TO_TRIM,)


def find_trims(
    trials: Trials, design: Design, verdict: DesignVerdict
) -> Iterator[tuple[Component, Saving]]:
    """Cuts that together bring a design towards its budget, and keep the scenarios that it meets.
    The most expensive components are tried first, and each saving includes the earlier ones.
    """
    met = [day.name for day in verdict.days if day.met]
    scenarios = [one for one in reversed(trials.order_scenarios()) if one.name in met]
    excess, tries = verdict.cost_dollars - verdict.budget_dollars, 0
    for component in _list_candidates(trials, design, verdict) if scenarios else ():
        if excess <= 0 or component not in design.boxes:
            continue
        for saving in list_savings(design, trials.brief, component):
            is_removal = len(saving.design.boxes) < len(design.boxes)
            if not saving.dollars or (is_removal and not verdict.met):
                continue
            tries += 1
            if tries <= TRIES_MAX and not find_miss(trials, component, saving.design, scenarios):
                design, excess = saving.design, excess - saving.dollars
                yield component, saving
                break


def _list_candidates(trials: Trials, design: Design, verdict: DesignVerdict) -> list[Component]:
    """While a scenario is missed, its culprit and any standby may be needed for it."""
    components = {one.id: one for one in design.boxes}
    usual = trials.play(ORDINARY_DAY.title, design, ORDINARY_DAY, 0).components
    culprits = {day.culprit for day in verdict.days}
    return [
        components[row.id]
        for row in verdict.boxes
        if verdict.met or (usual[row.id]["requests"] and row.id not in culprits)
    ]

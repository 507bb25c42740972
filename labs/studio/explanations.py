"""Why a component is there: what it did in the runs, and a cheaper design to compare with."""

from __future__ import annotations

from statistics import fmean

from labs.catalog.studio.brief import HOURS, ORDINARY, Brief
from labs.catalog.studio.design import Change, Component, Design, changed
from labs.catalog.studio.palette import COMPUTE, CORES
from labs.catalog.studio.prices import quote
from labs.catalog.studio.wiring import Wiring
from labs.engine import faults
from labs.engine.errors import ParameterError
from labs.studio import fixes
from labs.studio.problems import problems
from labs.studio.scenario_run import ScenarioRun

IDLE_PERCENT = 1
DUTIES = {
    "database": "keeps the data",
    "objects": "keeps the files",
    "provider": "does the provider's part",
    "workers": "does the queued jobs",
}


def measured(component: Component, brief: Brief, runs: list[ScenarioRun]) -> str:
    """Sentences about the work of a component. Ordinary days are averaged, as on the bill."""

    def most(name: str, among: list[ScenarioRun] = runs) -> tuple[int, str]:
        """The greatest value in any run, and the title of its scenario."""
        meters = ((run.components[component.id], run.result.title) for run in among)
        return max((meter[name], title) for meter, title in meters)

    def usual(name: str) -> float:
        return fmean(
            one.components[component.id][name] for one in runs if one.result.name == ORDINARY
        )

    requests, cells = usual("requests"), f" in each of {brief.scale:,} cells" * (brief.scale > 1)
    rate = requests * brief.sample / HOURS
    facts = [f"On an ordinary day it gets {rate:,.{int(rate < 100)}f} requests per second{cells}."]
    simulated = "simulated " * (brief.sample > 1)
    if usual("hits"):
        facts.append(f"It answers {usual('hits') / requests * 100:.0f} % of them by itself.")
    if terabytes := int(usual("daily_megabytes") * 30 / 10**6):
        facts.append(f"Its bill includes {terabytes:,} TB a month that it sends to users.")
    if gigabytes := round(usual("stored_megabytes") / 1000):
        facts.append(f"It stores {gigabytes:,} GB{' in all' * (brief.scale > 1)}.")
    if component.part == "gateway":
        refused, scenario = most("dropped")
        is_met = all(run.result.met for run in runs if run.result.title == scenario)
        facts.append(
            f"It refused up to {refused:,} {simulated}requests (“{scenario}”)"
            f"{', and users were still served as the brief demands' * is_met}."
            if refused
            else "It refused no request."
        )
    elif component.part == "queue":
        facts.append("It held up to {1:,} {0}jobs (“{2}”).".format(simulated, *most("queue_most")))
    elif component.type.placed == "zones" and component.part != "cache":
        mean, (peak, scenario) = usual("busy_percent") / usual("rented_looks"), most("peak_percent")
        facts.append(
            f"Its mean utilisation was {mean:.0f} % on an ordinary day. Its busiest machine "
            f"reached {usual('peak_percent'):.0f} % in the peak hours, and {peak} % in its hardest "
            f"scenario (“{scenario}”)."
            if peak > IDLE_PERCENT
            else "Its cores were almost idle in every scenario. Waiting on a call uses no CPU."
        )
        # Where a scenario was met, retries and fallbacks may have hidden every failed call.
        missed = [run for run in runs if not run.result.met]
        dropped, scenario = most("dropped", missed) if missed else (0, "")
        if dropped:
            facts.append(f"It refused or gave up on {dropped:,} {simulated}calls (“{scenario}”).")
    return " ".join(facts)


def price(component: Component, brief: Brief, bill: dict[str, int]) -> str:
    items = [f"${dollars:,} for {item}" for item, dollars in bill.items() if dollars]
    paid = f"You pay {faults.words(items)}. " if len(items) > 1 else ""
    return f"{paid}{quote(component, brief)['text']}"


def duty(design: Design, brief: Brief, component: Component) -> str:
    """Of a component without which the design cannot work."""
    visits = Wiring(design, brief).visits()
    kinds = sorted({f"“{task.kind.name}”" for one, task in visits if one.id == component.id})
    does = DUTIES.get(
        component.part, "does the work" if component.part in COMPUTE else "routes the requests"
    )
    return f"Without it, nothing {does} for {faults.words(kinds) or 'the components behind it'}."


def cheaper(design: Design, brief: Brief, component: Component) -> tuple[str, Design] | None:
    """The design without a component, or else with less of it, and the words for that."""
    options = {"Without it": fixes.bypass(design, component)}
    options |= {words: Change(boxes=(less,)) for words, less in _smaller(component).items()}
    for words, change in options.items():
        try:
            other = changed(design, change)
        except ParameterError:  # a bypass needs too many wires
            continue
        if not any(problem.blocks for problem in problems(other, brief)):
            return words, other
    return None


def _smaller(component: Component) -> dict[str, Component]:
    has = {setting.name: component[setting.name] for setting in component.type.settings}
    smaller = {}
    if has.get("most", 0) > has.get("machines", 0):
        smaller["Without autoscaling"] = component.having(most=has["machines"])
    if has.get("replicas"):
        smaller["Without its replicas"] = component.having(replicas=0)
    for name in ("machines", "shards"):
        if half := has.get(name, 0) // 2:
            smaller[f"With {half} of its {has[name]} {name}"] = component.having(**{name: half})
    if step := list(CORES).index(has.get("size", "small")):
        smaller["With half of its cores"] = component.having(size=list(CORES)[step - 1])
    return smaller

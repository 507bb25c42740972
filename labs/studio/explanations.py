"""Why a component is there: what it did in the runs, and what it costs."""

from statistics import fmean

from labs.catalog.studio.brief import HOURS, ORDINARY, Brief
from labs.catalog.studio.design import Component, Design
from labs.catalog.studio.prices import quote
from labs.catalog.studio.wiring import Wiring
from labs.engine import faults
from labs.studio.scenario_run import ScenarioRun

IDLE_PERCENT = 1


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
    elif component.role == "queue":
        facts.append("It held up to {1:,} {0}jobs (“{2}”).".format(simulated, *most("queue_most")))
    elif component.type.placed == "zones" and component.role != "cache":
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
    does = component.type.duty
    return f"Without it, nothing {does} for {faults.words(kinds) or 'the components behind it'}."

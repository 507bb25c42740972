"""The search for a night: a fault that, together with load, gives a design a lasting outage.

A night is fair, which means four things. It is an outage on each of the judge's seeds, at a load
that the design survives without the fault. It does not end by itself. One or two open settings end
it while it goes on. And the judge passes a repair of it, with the chapter and the earlier nights,
within the budget. Mitigations and repairs are the judge's own remedies, so the search may miss a
night that a person could repair.

The judge's scenarios count only a few seconds. So the console, which plays half a minute and counts
from the start, confirms the outage, the load and the repair, and it alone tries the mitigations.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property, partial
from hashlib import blake2b
from itertools import chain, islice, tee
from typing import Any

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.brief import Brief, Scenario
from labs.catalog.studio.design import Design
from labs.catalog.studio.scenarios import pick_victim, write_commands
from labs.engine.errors import ParameterError
from labs.studio.incidents import own_shop
from labs.studio.incidents.files import Setting, ShopNight, configure
from labs.studio.judge import SEEDS, as_judged, judge
from labs.studio.repairs import describe_changes
from labs.studio.savings import sum_rent
from labs.studio.scenario_run import ScenarioRun
from labs.studio.search.cures import Cure, list_remedies, list_settings
from labs.studio.search.faults import (
    DEAD_WORKER,
    KINDS,
    LOADS,
    RETRY_STORM,
    RUSH,
    describe_load,
    write_scenario,
)
from labs.studio.search.growth import get_size
from labs.studio.search.limits import find_margin
from labs.studio.trials import Trials, list_configs
from labs.studio.verdict import Progress

REACT_S = 8  # from the fault until requests count, which gives an autoscaler time to act
SERVED_PERCENT_MAX = 85  # in a night, which is clearly below what the judge demands
TRYING = "Trying faults on your shop"
CHECKING = "Checking that an outage can be repaired"
TRIES_MAX = 12  # remedies for one outage
JUDGED_MAX = 3  # those of them that go before the judge


class Night(msgspec.Struct, frozen=True, kw_only=True):
    """`seed` and `turn` repeat a run of `scenario` with the outage, in which the component `struck`
    is hit. `text` says what customers saw, and `cause` why the design let it happen.
    """

    kind: str
    scenario: Scenario
    load: int  # a multiple of the chapter's peak
    level: int
    budget_dollars: int
    seed: int
    turn: int
    struck: str
    text: str
    cause: str
    mitigation: tuple[Setting, ...]
    repair: Design
    repair_steps: tuple[str, ...]
    repair_dollars: int


class Finding(msgspec.Struct, frozen=True):
    """`tried` has a sentence for each kind of fault that gave no night."""

    night: Night | None
    tried: tuple[str, ...]


def find_night(
    design: Design,
    brief: Brief,
    had: Sequence[str] = (),
    level: int = 0,
    replayed: Sequence[Scenario] = (),
    accepted: Sequence[str] = (),
    progress: Callable[[Progress], object] | None = None,
    known: dict[str, Any] | None = None,
) -> Finding:
    """Kinds that are not among those `had` come first, and then the longest ago. Those `accepted`
    as a risk are skipped. A repair must also pass the `replayed` nights. `progress` and `known` are
    as in `judge`, and the progress never names a fault.
    """
    trials = Trials(brief, SEEDS, progress, {} if known is None else known, total=len(KINDS))
    search = _Search(as_judged(design), trials, level, tuple(replayed))
    tried: list[str] = []
    last_had = {kind: index for index, kind in enumerate(had)}
    for kind in sorted(KINDS, key=lambda kind: last_had.get(kind, -1)):
        if kind not in accepted:
            if isinstance(found := search.try_kind(kind), Night):
                return Finding(found, tuple(tried))
            tried.append(f"{KINDS[kind].title}: {found}")
        trials.done += 1
    return Finding(None, tuple(tried))


def add_nights(brief: Brief, scenarios: Sequence[Scenario], level: int) -> Brief:
    """The brief by which a repair is judged."""
    nights = (replace(one, name=f"night-{number}") for number, one in enumerate(scenarios, 1))
    budget_dollars = get_size(brief, level).budget_dollars
    return replace(brief, days=(*brief.days, *nights), budget_dollars=budget_dollars)


def write_night(kind: str, load: int, brief: Brief) -> Scenario:
    """A dead worker shows only when the jobs that wait for it are late."""
    title, fault = KINDS[kind].title, KINDS[kind].incident
    scenario = write_scenario(f"{title} at {describe_load(load)}", load, fault, REACT_S)
    if kind != DEAD_WORKER:
        return scenario
    later_s = max(one.later_s for one in brief.requests)
    return replace(scenario, seconds=max(scenario.seconds, min(60, later_s + 10)))


@dataclass
class _Search:
    design: Design
    trials: Trials
    level: int
    replayed: tuple[Scenario, ...]

    def __post_init__(self) -> None:
        self.brief = self.trials.brief
        self.size = get_size(self.brief, self.level)
        self.loads = [load for load in LOADS if load <= self.size.load]

    @cached_property
    def margin(self) -> int:
        """The highest load of this level that the design survives without a fault."""
        return find_margin(self.trials, self.design, self.loads).times

    def try_kind(self, kind: str) -> Night | str:
        """The night at the lowest load that gives an outage, or else why there is none."""
        fault = KINDS[kind].incident
        if fault and fault.strikes_one and not self.trials.count_victims(self.design, fault):
            return "The design has no such machine."
        loads = self.list_loads(kind)
        if not loads and kind == RUSH:
            return f"No lasting outage up to {describe_load(self.size.load)}."
        if not loads:
            return "The design gives way at the peak even without a fault."
        scenarios = {load: write_night(kind, load, self.brief) for load in loads}
        turns = range(self.trials.count_turns(self.design, scenarios[loads[-1]]))
        weak = [turn for turn in turns if self.is_outage(scenarios[loads[-1]], turn, SEEDS[:1])]
        for load, turn in ((load, turn) for load in loads for turn in weak):
            if not self.is_outage(scenarios[load], turn):
                continue
            if kind != RUSH and not self.bears(load):
                return f"An outage at {describe_load(load)}, but that load alone rings the pager."
            if self.is_confirmed(kind, scenarios[load], turn):
                return self.make_night(kind, scenarios[load], turn, load) or (
                    f"An outage at {describe_load(load)}, but the judge found no repair that the "
                    f"open settings and ${self.size.budget_dollars:,} a month allow."
                )
        return (
            f"No lasting outage of this kind on all three seeds, up to {describe_load(loads[-1])}."
        )

    def list_loads(self, kind: str) -> list[int]:
        if kind == DEAD_WORKER:  # its runs are long, and a queue needs no rush to fill up
            return [1]
        return [load for load in self.loads if (load > self.margin) == (kind == RUSH)]

    def play(self, design: Design, scenario: Scenario, turn: int, seed: int) -> ScenarioRun:
        return self.trials.play(TRYING, design, scenario, turn, seed)

    def is_outage(self, scenario: Scenario, turn: int, seeds: Sequence[int] = SEEDS) -> bool:
        results = (self.play(self.design, scenario, turn, seed).result for seed in seeds)
        return all(
            one.availability_percent < SERVED_PERCENT_MAX or one.late_jobs for one in results
        )

    def survives(self, design: Design, scenario: Scenario, turn: int) -> bool:
        return all(self.play(design, scenario, turn, seed).result.met for seed in SEEDS)

    def ask_console(
        self,
        check: Callable[[ShopNight], bool],
        scenario: Scenario,
        turn: int,
        cure: Cure | None = None,
    ) -> bool:
        """The answer is kept with the runs, so that a search that resumes does not ask again."""
        settings = list_settings(self.design, cure.design) if cure else ()
        facts = [check.__name__, self.design, scenario, turn, settings]
        key = blake2b(msgspec.json.encode(facts, order="deterministic"), digest_size=8).hexdigest()
        if key not in self.trials.known:
            self.report(TRYING)
            plan = own_shop.plan_night(self.design, self.brief, scenario, turn, settings)
            try:
                self.trials.known[key] = check(plan)
            except ParameterError:  # it has too many messages
                self.trials.known[key] = False
        return bool(self.trials.known[key])

    def report(self, text: str) -> None:
        trials = self.trials
        if trials.progress:
            trials.progress(Progress(done=trials.done, total=trials.total, text=text, days=()))

    def bears(self, load: int) -> bool:
        """Whether this load alone pages nobody, so that an outage is to be blamed on the fault."""
        rush = write_night(RUSH, load, self.brief)
        return self.ask_console(own_shop.is_calm, rush, 0) and self.survives(self.design, rush, 0)

    def is_confirmed(self, kind: str, scenario: Scenario, turn: int) -> bool:
        """Whether an outage lasts and pages, and in a storm whether the retries keep it going."""
        if kind == RETRY_STORM and not self.survives(_stop_retries(self.design), scenario, turn):
            return False
        return self.ask_console(own_shop.is_paged, scenario, turn)

    def make_night(self, kind: str, scenario: Scenario, turn: int, load: int) -> Night | None:
        run = self.play(self.design, scenario, turn, SEEDS[0])
        repairs, mitigations = tee(self.list_cures(scenario, turn, run))
        prevents = partial(self.ask_console, own_shop.is_prevented, scenario, turn)
        priced = (
            (one, self.price_repair(one.design, scenario)) for one in filter(prevents, repairs)
        )
        repair, dollars = next((one for one in islice(priced, JUDGED_MAX) if one[1]), (None, 0))
        if repair is None:
            return None
        mitigates = partial(self.ask_console, own_shop.is_mitigated, scenario, turn)
        if (mitigation := next(filter(mitigates, chain([repair], mitigations)), None)) is None:
            return None
        configs, struck = list_configs(self.design, self.brief), ""
        if fault := KINDS[kind].incident:
            victim = pick_victim(fault, configs, turn)
            struck = victim or write_commands(fault, 0, configs, victim)[0][1]["node"][0]
        return Night(
            kind=kind,
            scenario=scenario,
            load=load,
            level=self.level,
            budget_dollars=self.size.budget_dollars,
            seed=run.result.seed,
            turn=turn,
            struck=struck.partition(".")[0],
            text=run.result.text,
            cause=repair.cause,
            mitigation=list_settings(self.design, mitigation.design),
            repair=repair.design,
            repair_steps=tuple(describe_changes(self.design, repair.design)),
            repair_dollars=dollars,
        )

    def list_cures(self, scenario: Scenario, turn: int, run: ScenarioRun) -> Iterator[Cure]:
        """The remedies with which the design survives. One that is not enough gets a second."""
        pending = list(list_remedies(self.design, self.design, self.brief, run))
        budget_dollars = self.size.budget_dollars
        affordable = (one for one in pending if sum_rent(one.design, self.brief) <= budget_dollars)
        for cure in islice(affordable, TRIES_MAX):
            runs = (self.play(cure.design, scenario, turn, seed) for seed in SEEDS)
            if missed := next((one for one in runs if not one.result.met), None):
                known = [one.design for one in pending]
                more = list_remedies(self.design, cure.design, self.brief, missed)
                pending += [Cure(cure.cause, one.design) for one in more if one.design not in known]
            else:
                yield cure

    def price_repair(self, design: Design, scenario: Scenario) -> int:
        """Its monthly bill if the judge gives it the full mark, and otherwise 0."""
        trials, brief = self.trials, add_nights(self.brief, (*self.replayed, scenario), self.level)

        def report(progress: Progress) -> None:
            self.report(CHECKING)

        if Trials(brief, SEEDS, report, trials.known).find_miss(design):
            return 0
        verdict = judge(design, brief, SEEDS, report, explain=False, known=trials.known)
        return verdict.cost_dollars if verdict.mark_percent == 100 else 0


def _stop_retries(design: Design) -> Design:
    retrying = (wire for wire in design.wires if wire["attempts"] > 1)
    return configure(design, tuple(Setting(wire.id, "attempts", 1) for wire in retrying))

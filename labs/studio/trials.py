"""The runs behind one verdict or one piece of advice.

That work can take longer than a worker may be held, so it can be interrupted between two runs. It
is deterministic, which lets it resume by starting over and reading the result of each finished run
from `known` instead of playing it.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from hashlib import blake2b
from typing import Any

import msgspec

from labs.catalog.studio.brief import Brief, Incident, Scenario
from labs.catalog.studio.cluster import read_configs
from labs.catalog.studio.design import Design, plain
from labs.catalog.studio.scenarios import turns, victims
from labs.catalog.studio.server import StudioServerConfig
from labs.catalog.studio.stats import ORDINARY_DAY
from labs.studio.scenario_run import ScenarioRun, play
from labs.studio.verdict import Progress, ScenarioResult


@dataclass
class Trials:
    """`progress` hears of `done`, `total` and `days` before each run, and may raise to end the
    work. `known` holds plain data.
    """

    brief: Brief
    seeds: tuple[int, ...]
    progress: Callable[[Progress], object] | None
    known: dict[str, Any]
    done: int = 0
    total: int = 0
    days: tuple[ScenarioResult, ...] = ()

    def play(
        self,
        text: str,
        design: Design,
        scenario: Scenario,
        turn: int,
        seed: int | None = None,
    ) -> ScenarioRun:
        """`text` is shown to the student while the run is played. Each turn has its own seed,
        unless one is given.
        """
        seed = self.seeds[turn % len(self.seeds)] if seed is None else seed
        facts = msgspec.json.encode([design, scenario, seed, turn], order="deterministic")
        if (key := blake2b(facts, digest_size=8).hexdigest()) not in self.known:
            if self.progress:
                self.progress(Progress(done=self.done, total=self.total, text=text, days=self.days))
            self.known[key] = plain(play(design, self.brief, scenario, seed, turn))
        return msgspec.convert(self.known[key], ScenarioRun)

    def order_scenarios(self, first: Sequence[str] = ()) -> list[Scenario]:
        """Those with these names, and then the others as the brief lists them."""
        by_name = {scenario.name: scenario for scenario in (ORDINARY_DAY, *self.brief.days)}
        return [by_name[name] for name in dict.fromkeys((*first, *by_name)) if name in by_name]

    def count_turns(self, design: Design, scenario: Scenario) -> int:
        """One for each zone, region or component that the scenario could stop."""
        return turns(scenario, list_configs(design, self.brief))

    def count_victims(self, design: Design, incident: Incident) -> int:
        return len(victims(incident, list_configs(design, self.brief)))

    def count_runs(self, design: Design, scenario: Scenario) -> int:
        return max(len(self.seeds), self.count_turns(design, scenario))

    def find_miss(
        self, design: Design, first: Sequence[str] = ()
    ) -> tuple[Scenario, ScenarioRun] | None:
        """The first run of the judge that the design misses."""
        for scenario in self.order_scenarios(first):
            for turn in range(self.count_runs(design, scenario)):
                text = f"Checking “{scenario.title or scenario.name}”"
                if not (run := self.play(text, design, scenario, turn)).result.met:
                    return scenario, run
        return None


def list_configs(design: Design, brief: Brief) -> list[StudioServerConfig]:
    return list(read_configs(msgspec.json.encode((design, brief))))

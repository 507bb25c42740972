"""A node with a planted bug. The student breaks it by hand in a live lab, and then repairs it."""

from dataclasses import dataclass, replace
from functools import cached_property
from pathlib import Path

import msgspec

from labs.engine.definition import Lab
from labs.engine.events import CheckEvent, Event
from labs.engine.goals import Challenge, Goal
from labs.engine.simulation import Simulation
from labs.exercises.cases import Case, Script
from labs.exercises.cluster import lab_of
from labs.exercises.definition import Exercise, Test, Wrong, long_run
from labs.exercises.fast_forward import FAST_FORWARD
from labs.exercises.nemeses import BLACKOUTS, CRASHES, PAUSES
from labs.exercises.rules import Rule
from labs.exercises.taps import AMBUSH, HOLD, REPEAT
from labs.sandbox.student.programs import Replacements, Trusted

LIVE_WORK_MAX = 200_000  # a live run is ten times as long as a case
FOR_TESTS_ONLY = (FAST_FORWARD, AMBUSH, HOLD, REPEAT)  # a checkpoint cannot hold their state
STOPPING = (CRASHES, BLACKOUTS, PAUSES)  # in a long run, these would keep a node young


@dataclass(frozen=True, kw_only=True, eq=False)
class Bug:
    slug: str
    title: str
    summary: str
    order: int = 0
    version: int = 1
    folder: Path  # with `node.py` and `brief.md`
    exercise: Exercise  # gives the cluster, the rules, and the tests of a repair
    breaks: str  # the name of the rule that the student must break
    case: Case  # the live run while nobody acts: seed, nodes and the clients' own calls
    solution: Script  # commands that break it
    fix: Replacements
    hints: tuple[str, ...]
    wrong: tuple[Wrong, ...] = ()  # mistakes in a repair: replacements in the fixed node
    without: tuple[str, ...] = ()  # actions that would break a right node too

    @cached_property
    def source(self) -> Trusted:
        return Trusted(self.folder / "node.py")

    @cached_property
    def brief(self) -> str:
        return (self.folder / "brief.md").read_text(encoding="utf-8")

    @cached_property
    def repair(self) -> Exercise:
        """The exercise that begins with the faulty node."""
        known = Test(
            name="known",
            title="A schedule that breaks the original",
            text="1 run with faults that are known to show the bug.",
            seeds=1,
            fixed=msgspec.structs.replace(self.case, by_hand=self.solution),
        )
        tests = [replace(test, measured=False) for test in self.exercise.tests]
        nemeses = tuple(one for one in tests[-1].nemeses if one not in STOPPING)
        own = ("slug", "title", "summary", "order", "brief", "hints", "wrong")
        return replace(
            self.exercise,
            **{name: getattr(self, name) for name in own},
            version=self.version + self.exercise.version,
            starter=self.source,
            reference=self.source.replaced(self.fix),
            tests=(*tests, long_run(replace(tests[-1], nemeses=nemeses)), known),
            tiers=(),
        )

    @cached_property
    def lab(self) -> Lab:
        """An ordinary live lab. Its nodes run the project's own file, and need no jail."""
        lab = lab_of(self.repair, self.source, self.case, work_max=LIVE_WORK_MAX)
        rule = self.exercise.rule(self.breaks)
        challenge = Challenge(
            name="break",
            title="Break it",
            brief=f"Make the nodes break this guarantee. {rule.text}",
            goal=breaking(rule),
            hints=self.hints,
            scenario=lab.scenarios[0].name,
            solution=self.solution,
        )
        without = (*self.without, *(action.name for action in FOR_TESTS_ONLY))
        actions = tuple(action for action in lab.actions if action.name not in without)
        return replace(
            lab,
            slug=f"bug-{self.slug}",
            version=self.version + self.exercise.version - 1,
            actions=actions,
            challenges=(challenge,),
        )


def breaking(rule: Rule) -> type[Goal]:
    class Broken(Goal):
        watches = (CheckEvent,)
        start = "The guarantee holds so far."

        def observe(self, event: Event, simulation: Simulation) -> None:
            if isinstance(event, CheckEvent) and event.checker == rule.name:
                self.reach(100, event.text, event.seq)

    return Broken

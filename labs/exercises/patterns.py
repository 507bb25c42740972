"""Small schedules that each find a rare bug, as a test. `manage.py bench schedules` adds to them.

A pattern has requests, and faults that count a node's steps. It names no message of any design.
Another design may need a step more, wait longer or give its nodes other roles, so each run varies
the pattern in these ways.
"""

from dataclasses import dataclass
from pathlib import Path

import msgspec
from msgspec.structs import replace

from labs.engine.rng import Rng, seed_of
from labs.exercises.cases import Case, Fault, names
from labs.exercises.definition import Test, counted

FILE = "patterns.json"  # in an exercise's folder
VARIATIONS = 10  # of each pattern in a verdict

BySlug = dict[str, dict[str, Case]]  # and by the name of the program that it was found with


@dataclass(frozen=True, slots=True, kw_only=True)
class Patterns(Test):
    name: str = "patterns"
    title: str = "Rare schedules"
    patterns: tuple[Case, ...]

    @property
    def plan(self) -> tuple[str, ...]:
        return (
            f"{counted(self.seeds, 'run')} with variations of small schedules that have "
            "found rare bugs.",
        )

    def case(self, seed: int) -> Case:
        """Consecutive seeds take the patterns in turn."""
        return vary(self.patterns[seed % len(self.patterns)], seed)


def read_patterns(folder: Path) -> BySlug:
    path = folder / FILE
    return msgspec.json.decode(path.read_bytes(), type=BySlug) if path.exists() else {}


def load_patterns(module_file: str, *slugs: str) -> tuple[Test, ...]:
    """The test with the patterns of these exercises, or none if they have none."""
    kept = read_patterns(Path(module_file).parent)
    patterns = tuple(case for slug in slugs for case in kept.get(slug, {}).values())
    return (Patterns(patterns=patterns, seeds=VARIATIONS * len(patterns)),) if patterns else ()


def vary(pattern: Case, seed: int) -> Case:
    rng, case = Rng(seed_of("pattern", seed)), replace(pattern, seed=seed)
    for change in (swap_roles, shift_step, stretch):
        if rng.chance(300_000):
            case = change(case, rng)
    return case


def swap_roles(case: Case, rng: Rng) -> Case:
    ids = names("n", case.nodes)
    return case.renamed(dict(zip(ids, sorted(ids, key=lambda _: rng.bits()), strict=True)))


def shift_step(case: Case, rng: Rng) -> Case:
    """The faults of one request come a step earlier or later."""
    moments_us = [fault.at_us for fault in case.faults if fault.trigger] or [0]
    at_us, by = moments_us[rng.between(0, len(moments_us) - 1)], (-1, 1, 1)[rng.between(0, 2)]

    def shift(fault: Fault) -> Fault:
        if not fault.trigger or fault.at_us != at_us:
            return fault
        number = max(1, fault.trigger.number + by)
        return replace(fault, trigger=replace(fault.trigger, number=number))

    return replace(case, faults=tuple(map(shift, case.faults)))


def stretch(case: Case, rng: Rng) -> Case:
    """One gap becomes up to half as long again."""
    moments_us = case.moments_us
    place = rng.between(1, len(moments_us) - 1)
    gap_ms = (moments_us[place] - moments_us[place - 1]) // 1000
    return case.moved(moments_us[place], rng.between(0, gap_ms // 2) * 1000)

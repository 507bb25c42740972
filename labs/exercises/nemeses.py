"""A nemesis draws the faults of one kind for a case, and says beforehand what it will do."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import dataclass
from typing import Any

from labs.exercises.cases import Draw, Fault


@dataclass(frozen=True, slots=True)
class Nemesis:
    text: str
    faults: Callable[[Draw], Iterable[Fault]]


def repeated(
    text: str,
    action: str,
    args: Callable[[Draw], dict[str, Any]],
    lasts_us: tuple[int, int] = (200_000, 1_500_000),
    gap_us: tuple[int, int] = (100_000, 800_000),
) -> Nemesis:
    """One fault after another, as long as the clients are busy."""

    def faults(draw: Draw) -> Iterator[Fault]:
        at_us = draw.time_us(*gap_us)
        while at_us < draw.busy_us:
            span_us = min(draw.time_us(*lasts_us), draw.busy_us - at_us)
            yield Fault(at_us, span_us, action, args(draw))
            at_us += span_us + draw.time_us(*gap_us)

    return Nemesis(text, faults)


def any_node(draw: Draw) -> dict[str, Any]:
    return {"node": draw.pick(draw.nodes)}


def minority(draw: Draw) -> dict[str, Any]:
    size = draw.rng.between(1, max(1, (len(draw.nodes) - 1) // 2))
    return {"nodes": sorted(draw.sample(draw.nodes, size))}


PARTITIONS = repeated(
    "Some nodes are cut off from the others for up to 1.5 s at a time.", "partition", minority
)
CRASHES = repeated(
    "One node at a time is killed, and starts again with only its disk.", "crash", any_node
)
BLACKOUTS = repeated(
    "All nodes are killed at once, and start again with only their disks.",
    "crash",
    lambda draw: {"node": "all"},
    lasts_us=(100_000, 400_000),
    gap_us=(1_000_000, 2_500_000),
)
PAUSES = repeated("One node at a time freezes for up to 1.5 s.", "pause", any_node)
BAD_NETWORK = repeated(
    "At times the links between nodes lose, double and reorder messages.",
    "bad_network",
    lambda draw: {"loss": draw.pick((10, 40)), "double": 30, "ms": draw.pick((20, 150))},
    lasts_us=(1_000_000, 3_000_000),
    gap_us=(50_000, 300_000),
)
CLOCK_JUMPS = repeated(
    "Clocks are set forward and back by up to 2 s.",
    "clock_skew",
    lambda draw: any_node(draw) | {"ms": draw.pick((-2000, -1000, -500, 500, 2000))},
    lasts_us=(0, 0),
)

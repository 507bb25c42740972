"""Words for what a reader passes over."""

from collections.abc import Sequence

from labs.engine.faults import words

NAMED_MAX = 8


def listed(things: Sequence[object]) -> str:
    """`a, b and c`; of many things the first few and how many more there are."""
    names = [str(thing) for thing in things]
    if len(names) > NAMED_MAX:
        names = [*names[:NAMED_MAX], f"{len(names) - NAMED_MAX} more"]
    return words(names)


def lines(numbers: Sequence[int]) -> str:
    """`Line 3`, `Lines 3, 5 and 8`."""
    return f"Line{'s' if len(numbers) > 1 else ''} {listed(numbers)}"

"""How a reader says what it is doing. Outside a conversion's child, nobody listens."""

from collections.abc import Callable

listeners: list[Callable[[str], None]] = []


def report(step: str) -> None:
    """`step` is for the user, such as "Converting picture 3"."""
    for listener in listeners:
        listener(step)

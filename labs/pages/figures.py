"""Which figure a page shows, with the controls and numbers that its author chose."""

from collections.abc import Mapping, Sequence, Set
from typing import Any

from labs.engine.errors import ParameterError
from labs.engine.figures import CONTROLS_MAX, NUMBERS_MAX
from labs.pages.retired_figures import list_released_parts, map_successors, restore_controls


def figure_of(
    info: Mapping[str, Any],
    name: str,
    task: str = "",
    controls: Sequence[str] | None = None,
    numbers: Sequence[str] | None = None,
    asked: Set[str] = frozenset(),
) -> dict[str, Any]:
    """A figure of `Lab.info()`. An author may borrow controls and numbers from the lab's other
    figures. `asked` is what its guides ask of it, as in `retired_figures.list_offers`.
    Raises ParameterError for a name that the lab does not have.
    """
    figures = {one["name"]: one for one in info.get("figures", ())}
    successor = None if name in figures else map_successors(info).get(name)
    named = successor or _named(figures, name, "figure", info)
    figure = restore_controls(info["slug"], named, asked)
    for kind, chosen, most in (
        ("controls", controls, CONTROLS_MAX),
        ("numbers", numbers, NUMBERS_MAX),
    ):
        if chosen is None:
            continue
        if len(chosen) > most:
            raise ParameterError(f"A figure has at most {most} {kind}.")
        # The picture draws only its own parts, so a borrowed one stands below it.
        known = {
            part["name"]: part | {"drawn": False} if part.get("drawn") else part
            for other in figures.values()
            for part in other[kind]
        } | {part["name"]: part for part in figure[kind]}
        removed = set(chosen) - set(known)
        if removed and removed <= list_released_parts(info["slug"]).keys():
            continue  # the figure keeps its own
        figure[kind] = [_named(known, one, kind.removesuffix("s"), info) for one in chosen]
    return figure | {"task": task or figure["task"]}


def _named(known: Mapping[str, Any], name: str, what: str, info: Mapping[str, Any]) -> Any:
    if name not in known:
        raise ParameterError(
            f"The lab {info['slug']} has no {what} {name[:40]!r}; it has "
            f"{', '.join(known) or 'none'}."
        )
    return known[name]

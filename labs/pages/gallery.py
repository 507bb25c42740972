"""How a lab's figures are arranged for a visitor, according to its `card.yaml`."""

from typing import Any

from labs.engine.definition import Lab
from labs.engine.figures import Figure
from labs.pages.cards import listings
from labs.runs import known_labs


def list_offered_figures(lab: Lab) -> list[Figure]:
    """Returns the figures for a menu, the best first."""
    figures = {figure.name: figure for figure in lab.figures}
    if (listing := listings()["lab"].get(lab.slug)) is None:
        return list(lab.figures)
    first = [figures.pop(name) for name in listing.first_figures if name in figures]
    return first + [figures[name] for name in figures if name not in listing.replaced_figures]


def is_replaced(slug: str, figure: str) -> bool:
    listing = listings()["lab"].get(slug)
    return listing is not None and figure in listing.replaced_figures


def build_page_context(player: dict[str, Any]) -> dict[str, Any]:
    """Adds the ways into an installed lab: its figures, and free play unless it is real."""
    context, shown = {"player": player, **player}, player["lab"]
    if player["listed"]:
        context["figures"] = list_offered_figures(shown)
        context["has_free_play"] = not known_labs.is_real(shown.slug)
    return context

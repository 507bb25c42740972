"""How the labs and their figures are arranged for a visitor, according to each `card.yaml`."""

from collections.abc import Iterable
from typing import Any

from labs.engine.definition import Lab
from labs.engine.figures import Figure
from labs.pages.cards import Card, in_course_order, listings
from labs.runs import known_labs

FEATURED = {
    "raft": "Write a payment, stop the leader, and watch five servers keep one log.",
    "sharding": "Add a shard under load, and watch keys take their traffic with them.",
    "caching": "Empty the cache of a busy shop, and watch the queue at its database.",
}
GROUPS = {
    "traffic": "How does a site serve more people?",
    "data": "How is data stored and kept correct?",
    "agreement": "How do servers agree?",
    "failure": "How does a service survive failures?",
    "events": "How do events flow between services?",
    "security": "How are attackers kept out?",
}
OTHERS = "More labs"


def arrange_cards(cards: Iterable[Card]) -> dict[str, Any]:
    """Returns the `featured` cards, each with its invitation, and the `groups` of the others."""
    left = {card.slug: card for card in in_course_order(cards)}
    featured = [(left.pop(slug), words) for slug, words in FEATURED.items() if slug in left]
    groups: dict[str, list[Card]] = {title: [] for title in (*GROUPS.values(), OTHERS)}
    for card in left.values():
        groups[GROUPS.get(card.listing.group, OTHERS)].append(card)
    return {"featured": featured, "groups": [group for group in groups.items() if group[1]]}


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

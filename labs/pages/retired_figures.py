"""What stored lessons may still ask of figures that earlier releases changed or removed.

A figure is retired by listing it under `replaced_figures` in its lab's `card.yaml`, after which it
works as before and needs nothing from here. This module is the only reader of three older records,
which get no new entries:

    Figure.replaces          the names of removed figures, which lead to their successor
    former_figures.py        removed controls, which come back beside a guide that asks for them
    released_figures.json    removed controls, numbers and actions, whose guides are left out
"""

import json
from collections.abc import Mapping, Set
from functools import cache
from pathlib import Path
from typing import Any

from labs.pages.former_figures import FORMER_FIGURES


def map_successors(info: Mapping[str, Any]) -> dict[str, Any]:
    """The figure of `Lab.info()` to which the name of each removed figure leads."""
    return {name: one for one in info.get("figures", ()) for name in one.get("replaces", ())}


def restore_controls(slug: str, figure: Mapping[str, Any], asked: Set[str]) -> dict[str, Any]:
    """The figure with its former controls, if they offer more of what its guides ask for."""
    if asked and (former := FORMER_FIGURES.get(f"{slug} {figure['name']}")):
        earlier = former.apply_to(figure)
        if asked & list_offers(earlier) > asked & list_offers(figure):
            return earlier
    return dict(figure)


def list_removed_actions(slug: str, figure: Mapping[str, Any]) -> set[str]:
    """The actions that the lab still has, but for which the figure has lost its button."""
    parts = list_released_parts(slug, figure["name"])
    offered = {one["action"] for control in figure["controls"] for one in control["options"]}
    return {name.removesuffix("()") for name in parts if name.endswith("()")} - offered


def list_offers(figure: Mapping[str, Any]) -> set[str]:
    """The names, labels and actions of its controls, and each position as `name = value`."""
    offers = set()
    for control in figure["controls"]:
        offers |= {control["name"], control["label"]}
        for one in control["options"]:
            value = json.dumps(one["value"]).strip('"')
            offers |= {one["label"], one["action"], f"{control['name']} = {value}"}
    return offers


def list_released_parts(slug: str, figure: str = "") -> dict[str, set[str]]:
    """The controls, with their values, and the numbers that a figure had in an earlier release, or
    that any figure of the lab had. Stored lessons may still name them.
    """
    parts: dict[str, set[str]] = {}
    for key, released in read_released_figures().items():
        if key == f"{slug} {figure}" or (not figure and key.startswith(f"{slug} ")):
            for name, values in released.items():
                parts.setdefault(name, set()).update(values)
    return parts


@cache
def read_released_figures() -> dict[str, dict[str, list[str]]]:
    """By the lab's slug and the figure's name, as in "raft election"."""
    return dict(json.loads(Path(__file__).with_name("released_figures.json").read_text()))

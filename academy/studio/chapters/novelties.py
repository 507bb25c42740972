"""What is new in a chapter. The page says so, because a setting shows only on its selection."""

from collections import defaultdict

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.palette import COMPONENT_TYPES, WIRE
from labs.engine.faults import words

OWNERS = {"wire": "a wire", "people": "Customers"}
PLACES = {"zones": "Zones for machines", "region": "Regions"}


def list_novelties(brief: Brief) -> list[str]:
    """The new types of component, and the new settings of those that were there."""
    if not brief.chapter:
        return []
    parts = brief.chapter.parts
    labels, places = defaultdict(list), {}
    for owner, name in (setting.split(".") for setting in brief.chapter.settings):
        if name in PLACES:
            places[name] = PLACES[name]
        elif owner not in parts:
            settings = WIRE if owner == "wire" else COMPONENT_TYPES[owner].settings
            labels[owner].append(next(one.label for one in settings if one.name == name))
    return [
        *(COMPONENT_TYPES[part].title for part in parts if part != "provider"),
        *places.values(),
        *(f"{words(own)} on {name_owner(owner)}" for owner, own in labels.items()),
    ]


def name_owner(owner: str) -> str:
    return OWNERS.get(owner) or f"a {COMPONENT_TYPES[owner].title.lower()}"

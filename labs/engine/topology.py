"""How the nodes of a lab look. This is checked when the lab is defined: the player would draw what
it does not know as a plain circle, and nobody would see the mistake.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping
from typing import Any

from labs.engine import regions
from labs.engine.node import Node

# static/player/graphics/shapes.js
SHAPES = ("circle", "hexagon", "octagon", "diamond", "square", "crowned")
TONES = ("leader", "follower", "candidate", "client")  # static/css/tokens.css
LOOK = ("tone", "shape", "word")
KEYS = (
    "role",
    "badge",
    "client",
    "roles",
    "columns",
    "dropped",
    "map",
    "links",
    "off",
    "names",
    "picture",
    "palette",
)
LOAD = ("queue", "room", "busy", "of")
EXAMPLE = "{'tone': 'leader', 'shape': 'crowned', 'word': 'leader'}"


def wrong_topology(topology: Any, nodes: Iterable[Node]) -> Iterator[str]:
    """What is wrong, and what would be right. An empty topology is right: all nodes look the same.
    `nodes` have not started yet.
    """
    if not isinstance(topology, Mapping):
        yield f"topology is {topology!r:.60}; expected a dict with role, badge and roles."
        return
    yield from _strange("topology", topology, KEYS)
    for name in ("role", "badge", "client", "dropped", "off"):
        if not isinstance(topology.get(name, ""), str):
            yield f"topology[{name!r}] is {topology[name]!r:.60}; expected a text."
    if topology.get("links", "all") not in ("all", "used"):
        yield f"topology['links'] is {topology['links']!r:.60}; expected 'all' or 'used'."
    roles = topology.get("roles", {})
    if not isinstance(roles, Mapping):
        yield f"topology['roles'] is {roles!r:.60}; expected {{'leader': {EXAMPLE}}}."
        return
    for role, look in roles.items():
        yield from _wrong_look(f"The role {role!r}", look)
    yield from _wrong_columns(topology.get("columns", ()), roles)
    yield from _wrong_map(topology)
    if roles:
        yield from _wrong_field(topology.get("role", ""), roles, nodes)


def _wrong_look(role: str, look: Any) -> Iterator[str]:
    if not isinstance(look, Mapping):
        yield f"{role} is {look!r:.60}; expected {EXAMPLE}."
        return
    yield from _strange(role, look, (*LOOK, "load", "members"))
    yield from _strange(f"The load of {role.lower()}", look.get("load", {}), LOAD)
    for name, known in (("tone", TONES), ("shape", SHAPES)):
        if look.get(name) not in known:
            found = f"the {name} {look[name]!r:.60}" if name in look else f"no {name}"
            yield f"{role} has {found}; expected one of {', '.join(known)}."
    if not isinstance(look.get("word"), str):
        yield f"{role} has no word; expected what it is called, such as 'leader'."


def _wrong_columns(columns: Any, roles: Mapping[str, Any]) -> Iterator[str]:
    """A role stands in one column, or in none if no request passes it."""
    named = [role for column in columns for role in column]
    for role in named:
        if role not in roles or named.count(role) > 1:
            yield (
                f"topology['columns'] has the role {role!r:.60}; expected one of "
                f"{', '.join(roles)}, each once at most."
            )


def _wrong_map(topology: Mapping[str, Any]) -> Iterator[str]:
    """Zones, roles or nodes stand in regions whose places are known."""
    places = topology.get("map", {})
    if not isinstance(places, Mapping):
        yield f"topology['map'] is {places!r:.60}; expected {{'a zone or role': 'frankfurt'}}."
        return
    for name, region in places.items():
        if region not in regions.NAMES:
            yield (
                f"topology['map'] has {name!r:.60} in {region!r:.60}; expected one of "
                f"{', '.join(regions.NAMES)}."
            )
    if places and not (topology.get("columns") and topology.get("dropped")):
        yield "topology has a map; expected 'columns' and 'dropped' too, for the boxes on it."


def for_browser(topology: Mapping[str, Any]) -> Mapping[str, Any]:
    """With the place of each region on its map."""
    if not topology.get("map"):
        return topology
    places = {
        name: {"region": region, "title": title, "east": east, "north": north}
        for name, region in topology["map"].items()
        for title, east, north in (regions.PLACES[region],)
    }
    return {**topology, "map": places}


def _wrong_field(field: str, roles: Mapping[str, Any], nodes: Iterable[Node]) -> Iterator[str]:
    """The field is in a snapshot, and says a role."""
    snapshots = [one for node in nodes if node.kind == "server" if (one := first_snapshot(node))]
    fields = {name: None for one in snapshots for name in one}
    if snapshots and field not in fields:
        yield f"topology['role'] is {field!r}; expected a field of snapshot(): {', '.join(fields)}."
    for said in (one[field] for one in snapshots if field in one):
        if not isinstance(said, str) or (said and said not in roles):
            yield (
                f"snapshot() says the {field} {said!r:.60}; expected one of topology['roles']: "
                f"{', '.join(roles)}."
            )


def first_snapshot(node: Node) -> dict[str, Any]:
    """Nothing where the node cannot tell its state before it starts."""
    try:
        return node.snapshot()
    except Exception:
        return {}


def _strange(place: str, found: Mapping[Any, Any], known: Collection[str]) -> Iterator[str]:
    for name in found:
        if name not in known:
            yield f"{place} has the key {name!r:.60}; expected {', '.join(known)}."

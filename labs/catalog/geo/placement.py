"""Where the voters, edge functions and read replicas are.

Every region has idle machines for them. A placement is a row of slots, each of which names a
machine or is `FREE`, and it reaches all nodes as the setting `voters`, `edges` or `replicas`.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from labs.catalog.geo import messages as m
from labs.engine.tunable import Changes

VOTER, EDGE, REPLICA = "voter", "edge", "replica"
NOUNS = {VOTER: "voter", EDGE: "edge function", REPLICA: "read replica"}
FREE = "-"
NOWHERE = "nowhere"
LIMIT_MS = 50  # for a page, where there are users in several cities
BORDER_LIMIT_MS = 100  # for a page in London, whose data must stay in the EU
MACHINES = {m.HOME: 5, "london": 3, "madrid": 3, m.FAR: 3}  # for voters
# voters in each of those regions, under a name that leaves out the regions without any
PLACEMENTS = {
    "5": (5, 0, 0, 0),
    "3+2": (3, 0, 0, 2),
    "2+3": (2, 0, 0, 3),
    "2+2+1": (2, 2, 1, 0),
    "4+1": (4, 1, 0, 0),
    "2+1+2": (2, 0, 1, 2),
    "1+2+2": (1, 2, 2, 0),
    "1+1+3": (1, 1, 0, 3),
    "1+1+1+2": (1, 1, 1, 2),
    "2+1+1+1": (2, 1, 1, 1),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Layout:
    origin: str  # the region in which the system begins
    elsewhere: tuple[str, ...]  # regions that can take an edge function and a read replica
    users: tuple[str, ...] = ()  # cities that load pages
    database: str = m.FAR  # its region, unless there are voters
    budget: int = 1  # of edge functions, and of read replicas
    has_voters: bool = False  # instead of a single database


ABROAD = ("london", "madrid", m.FAR)
LAYOUTS = {
    "voters": Layout(origin=m.HOME, elsewhere=ABROAD, has_voters=True),
    "page": Layout(origin=m.FAR, elsewhere=(m.HOME,), users=(m.HOME,)),
    "cities": Layout(
        origin=m.FAR,
        elsewhere=("madrid", m.HOME, "tokyo"),
        users=(m.FAR, "madrid", m.HOME, "tokyo"),
        budget=2,
    ),
    "continents": Layout(
        origin=m.FAR,
        elsewhere=(m.HOME, "johannesburg", "tokyo"),
        users=(m.FAR, m.HOME, "johannesburg", "tokyo"),
        budget=3,
    ),
    "shop": Layout(
        origin=m.HOME, elsewhere=ABROAD, users=("madrid", "london", m.HOME), has_voters=True
    ),
    "border": Layout(
        origin="london", elsewhere=("london", m.HOME), users=("london",), database="madrid"
    ),
}
SWITCHED = ("page", "border")  # systems in which parameters say what runs where


def machines(counts: tuple[int, ...]) -> tuple[str, ...]:
    """The first machine of each region, then the second, and so on."""
    return tuple(
        f"n{number}-{region}"
        for number in range(1, max(counts) + 1)
        for region, count in zip(MACHINES, counts, strict=True)
        if number <= count
    )


ALL_MACHINES = machines(tuple(MACHINES.values()))


def kind_of(id: str) -> str:
    return VOTER if id in ALL_MACHINES else id.partition("-")[0]


def zone_of(id: str) -> int:
    return (int(id[1]) - 1) % m.ZONES + 1


def slots(kind: str, changes: Changes, parameters: Mapping[str, Any]) -> list[str]:
    settings = {**parameters, **dict(changes)}
    if f"{kind}s" in settings:
        return str(settings[f"{kind}s"]).split()
    if kind == VOTER:
        return list(machines(PLACEMENTS[settings["placement"]]))
    if settings["system"] == "page":  # which has a switch for each
        is_on = settings["code"] == EDGE if kind == EDGE else settings["replica"]
        return [f"{kind}-{m.HOME}" if is_on else FREE]
    if settings["system"] == "border":
        region = settings["replica_in"] if kind == REPLICA else NOWHERE
        return [FREE if region == NOWHERE else f"{kind}-{region}"]
    return [FREE] * LAYOUTS[settings["system"]].budget


def slot_of(id: str, row: list[str]) -> int:
    """From 1, or 0 for a machine that is idle."""
    return row.index(id) + 1 if id in row else 0

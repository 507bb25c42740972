"""The design that makes a given set of moves. With a brief's own moves, it is the witness that the
brief can be solved.
"""

from collections.abc import Set
from itertools import pairwise
from typing import Any, NamedTuple

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Design, Settings, read_design
from labs.studio.dealt.briefs import HOME, PAYMENT, STALE_S
from labs.studio.dealt.traits import STANDBY
from labs.studio.edits import COLUMN

ROW = 160
ZONES = ["a", "b"]


class Sizes(NamedTuple):
    """The machines of the service, the size of the database, and the machines of a cache."""

    machines: int
    database: str
    caches: int


def make_design(brief: Brief, moves: Set[str], sizes: Sizes) -> Design:
    front = ["people", *["cdn"] * ("cdn" in moves), "front", "service"]
    paths = [
        [*front, "database"],
        ["service", *["queue", "workers"] * ("queue" in moves), PAYMENT],
        ["service", "partner"],
        ["service", *["cache"] * ("cache" in moves)],
    ]
    links = [link for path in paths for link in pairwise(path)]
    tuned: dict[str, Settings] = {
        "partner": {"timeout_ms": 200, "fallback": True} if "fallback" in moves else {},
        "database": {"timeout_ms": 1000, "attempts": 4} if "retries" in moves else {},
    }
    boxes = _list_components(brief, moves, sizes)
    places = {id: (index - len(front), 0) for index, id in enumerate([*front, "database"])}
    places |= {"cache": (0, -1), "partner": (0, 1), "queue": (0, 2), "workers": (1, 2)}
    places[PAYMENT] = (2 * ("queue" in moves), 2)
    return read_design(
        {
            "boxes": [
                {"id": id, "region": HOME, "x": x * COLUMN, "y": y * ROW, **boxes[id]}
                for id, (x, y) in places.items()
                if any(id in link for link in links)
            ],
            "wires": [
                {"id": f"{a}-{b}", "source": a, "target": b, "settings": tuned.get(b, {})}
                for a, b in links
            ],
        }
    )


def _list_components(brief: Brief, moves: Set[str], sizes: Sizes) -> dict[str, dict[str, Any]]:
    def make(part: str, name: str, zones: list[str] | None = None, **settings: Any) -> Any:
        return {"part": part, "name": name, "zones": zones or ZONES[:1], "settings": settings}

    zones = ZONES if "zones" in moves else None
    database: Settings = {"size": sizes.database if "cores" in moves else "small"}
    if "follower" in moves:
        database |= {"replicas": 1, "synchronous": True}
    if "majority" in moves:
        database |= {"failover": "majority", "witness": HOME}
    compute, partner = "fleet" if "fleet" in moves else "service", brief.providers[0].name
    return {
        "people": make("people", "Clients", idempotency_key="per-operation"),
        "cdn": make("cdn", "CDN", ttl_s=3600),
        "front": make("gateway", "Rate limiter", requests=1, burst=2)
        if "limiter" in moves
        else make("balancer", "Load balancer"),
        "service": make(compute, "Service", zones, machines=sizes.machines),
        "database": make("database", "Database", zones, **database),
        "cache": make(
            "cache", "Cache", zones and zones[: sizes.caches], machines=sizes.caches, ttl_s=STALE_S
        ),
        "queue": make("queue", "Queue"),
        "workers": make("workers", "Workers", zones, machines=2)
        if STANDBY in moves
        else make("workers", "Workers"),
        "partner": make("provider", partner.capitalize(), provider=partner),
        PAYMENT: make("provider", "Payment", provider=PAYMENT),
    }

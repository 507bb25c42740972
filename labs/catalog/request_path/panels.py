"""What the browser draws."""

from typing import Any

from labs.catalog.request_path.site import CONTINENTS, LAYERS, REGIONS
from labs.engine.appearance import style_notes, table_panel
from labs.parts import messages, panels
from labs.parts.panels import make_role
from labs.parts.storage.store import Change
from labs.parts.switches import RULES_OFF

MESSAGES: dict[type, dict[str, Any]] = {
    **messages.MESSAGES,
    Change: {"tone": "append", "shape": "box", "text": "{key} changed"},
}
NOTES = panels.NOTES | style_notes(("page_shown", "", "The page is complete after {ms} ms"))
LOOKS = {
    "dns": make_role("DNS", "octagon", "candidate"),
    "cdn": make_role("CDN", "square"),
    "balancer": make_role("balancer", "diamond", "candidate"),
    "gateway": make_role("gateway", "diamond"),
    "auth": make_role("auth", "circle", "candidate"),
    "service": make_role("service", "circle"),
    "cache": make_role("cache", "square"),
    "database": make_role("database", "hexagon", "leader"),
    "server": make_role("one server", "hexagon", "leader"),
}
TOPOLOGY = {
    "role": "role",
    "badge": "",
    "dropped": "dropped",
    "off": RULES_OFF,
    "names": panels.NAMES,
    "map": {CONTINENTS[place]: region for place, region in REGIONS.items()}
    | {f"people-{place}": region for place, region in REGIONS.items()},
    "columns": (
        ("dns", "cdn", "no cdn"),
        *(
            (layer, f"no {layer}", *(("server", "no server") if layer == "service" else ()))
            for layer in LAYERS
        ),
    ),
    "roles": LOOKS
    | {
        f"no {layer}": {"tone": "client", "shape": look_["shape"], "word": "not deployed"}
        for layer, look_ in LOOKS.items()
    },
}
PANELS = (
    panels.make_chart(
        "Pages by continent",
        "ms",
        *(
            {"metric": f"page_{country}_us.p95", "label": name}
            for country, name in CONTINENTS.items()
        ),
        per=1000,
        text="The p95 latency of pages.",
    ),
    panels.WATERFALL,
    panels.make_chart(
        "Bill",
        "$",
        {"metric": "bill_dollars.p50", "label": "All components", "main": True},
        text="What a month costs if every moment is like the last five seconds.",
    ),
    panels.make_outcomes_chart("page", "Pages"),
    panels.make_load_panel("cdn", *LAYERS),
    table_panel(
        "State",
        role="Role",
        rate_per_s="Requests per second",
        busy_percent="Utilisation",
        hit_percent="Hits",
        lag_ms="Lag",
        stale="Stale values read",
        cost="Dollars a month",
    ),
    panels.EVENTS,
    panels.CHECKS,
)
LABELS: dict[str, str] = {
    **panels.LABELS,
    **CONTINENTS,
    **{f"people-{place}": f"Visitors in {name}" for place, name in CONTINENTS.items()},
    **{
        f"{layer}-{place}": f"{layer.upper() if layer in ('dns', 'cdn') else layer} in {name}"
        for layer in ("dns", "cdn", "server", *LAYERS)
        for place, name in CONTINENTS.items()
    },
    **{f"page_{place}_us": f"Pages in {name}" for place, name in CONTINENTS.items()},
    **{f"order_{place}_us": f"Orders in {name}" for place, name in CONTINENTS.items()},
    "bill_dollars": "Bill",
    "replica_lag_us": "Replication lag",
    "cost": "Dollars a month",
    "stale": "Stale values read",
    "lag_ms": "Lag",
    "hit_percent": "Hits",
    "address": "Address of the site",
    "key": "Page",
    "trips": "Round trips",
    "took_us": "This page load",
    "first_us": "First page load",
}
OUTCOMES: tuple[dict[str, Any], ...] = (
    {"metric": "page_ap_us.p95", "label": "p95 latency in Asia", "unit": "ms", "per": 1000},
    {"sum": "cost", "label": "Dollars a month"},
    {"sum": "stale", "label": "Stale values read"},
)

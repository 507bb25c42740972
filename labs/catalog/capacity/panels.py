"""What the browser draws besides the panels that all graphs of boxes have."""

from typing import Any

from labs.catalog.capacity.service import IMAGE, KINDS, ORDER, PAGE
from labs.engine.appearance import style_notes
from labs.parts import panels
from labs.parts.clients.rounds import ROUND_LABELS, ROUND_NOTES
from labs.parts.objectives.slo import GOOD, LEFT

ROLES = ("service", "pool", "database", "outside")
MARKS = ["resized", "full"]
WORDS = {IMAGE: "Images", PAGE: "Pages", ORDER: "Orders"}
NOTES = panels.NOTES | ROUND_NOTES
NOTES |= style_notes(
    ("resized", "", "{node} has {workers} workers now instead of {before}"),
    (
        "predicted",
        "",
        "You predict that {node} serves {per_s} requests per second with {workers} workers",
    ),
    (
        "full",
        "",
        "{node} is saturated. With {workers} workers, its throughput is {per_s} requests "
        "per second",
    ),
    (
        "fitted",
        "",
        "The scalability law, fitted to {sizes} measurements of {node}: contention "
        "{contention}, coherence {coherence}",
    ),
)
# what a box's workers are called
WORKERS = {
    "service": "workers",
    "pool": "connections",
    "database": "workers",
    "outside": "connections",
}
TOPOLOGY = panels.make_topology(("service",), ("pool", "outside"), ("database",))
TOPOLOGY["roles"] = {
    role: look | {"word": WORKERS[role]} for role, look in TOPOLOGY["roles"].items()
}
PANELS = (
    panels.make_chart(
        "Latency by kind",
        "ms",
        *(
            {"metric": f"ok.{kind}_us.p{p}", "label": f"{WORDS[kind]}, p{p}", "main": p == 95}
            for kind in KINDS
            for p in (50, 95)
        ),
        text="An image needs the service alone, a page the database too, and an order the "
        "payment as well.",
        per=1000,
        marks=MARKS,
    ),
    panels.make_latency_chart(PAGE, "Latency of pages"),
    {
        "panel": "scatter",
        "title": "Throughput against load",
        "text": "A point for each half second. On the dashed line, all requests that arrive are "
        "served.",
        "of": {"role": "service"},
        "x": [
            {"field": "rate_per_s", "label": "Requests that arrive", "unit": "/s", "equal": True},
            {"field": "workers", "label": "Workers"},
        ],
        "y": {"field": "served_per_s", "label": "Served", "unit": "/s"},
    },
    panels.make_load_panel(*ROLES),
    panels.make_chart(
        "Little's law",
        "",
        {
            "of": {"role": "service"},
            "field": "inside",
            "label": "Requests in the service, counted",
            "main": True,
        },
        {
            "of": {"role": "service"},
            "field": "by_law",
            "label": "Their rate times their mean time",
        },
        text="Both lines are means over five seconds. They differ while more requests arrive "
        "than leave.",
        per=10,
    ),
    panels.make_chart(
        "SLO and error budget",
        "%",
        {"metric": GOOD, "label": "Requests that met the SLO"},
        {"metric": LEFT, "label": "Budget that is left", "main": True},
        text="The budget is that of the last ten seconds.",
        max=100,
    ),
    panels.WATERFALL,
    {
        **panels.STATE,
        "fields": [{"name": "workers", "label": "Workers"}, *panels.STATE["fields"]],
    },
    panels.EVENTS,
    panels.CHECKS,
)
LABELS = panels.LABELS | {
    **ROUND_LABELS,
    "workers": "Workers",
    "inside": "Requests inside, in tenths",
    "by_law": "Requests inside by Little's law, in tenths",
    "good_percent": "requests that met the SLO",
    "budget_left_percent": "error budget that is left",
}
MS: dict[str, Any] = {"per": 1000, "unit": "ms"}
OUTCOMES: tuple[dict[str, Any], ...] = (
    {"sum": "done", "label": "Requests answered"},
    *({"metric": f"ok.page_us.p{p}", "label": f"p{p} latency of pages"} | MS for p in (50, 99)),
    {"metric": "good_percent", "label": "Requests that met the SLO", "unit": "%"},
)

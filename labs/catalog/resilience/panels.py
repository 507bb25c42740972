"""How the shop is drawn, what its panels show, and what names in the code are called."""

from labs.catalog.resilience.services import ORDER, PAGE
from labs.engine.appearance import style_notes
from labs.parts import panels
from labs.parts.clients.rounds import ROUND_LABELS, ROUND_NOTES

NOTES = panels.NOTES | ROUND_NOTES
NOTES |= style_notes(
    ("crash_noticed", "", "Customers got errors because of the crash"),
    ("crash_contained", "", "Every customer was served in spite of the crash"),
    ("workers_blocked", "", "All workers are waiting for payment"),
)
TOPOLOGY = panels.make_topology(("gateway",), ("service",), ("database", "outside"))
PANELS = (
    panels.make_outcomes_chart(PAGE, "Pages"),
    panels.make_outcomes_chart(ORDER, "Orders"),
    panels.BREAKERS,
    panels.AMPLIFICATION,
    panels.make_latency_chart(PAGE, "Latency of pages"),
    panels.DEGRADED,
    panels.make_load_panel("gateway", "service", "database", "outside"),
    panels.WATERFALL,
    panels.STATE,
    panels.EVENTS,
    panels.CHECKS,
)
LABELS = {
    **panels.LABELS,
    **ROUND_LABELS,
    "open_calls": "calls in flight",
    "transitions": "states of the breaker",
    "at once": "no backoff",
    "fixed": "fixed backoff",
    "exponential": "exponential backoff",
    "equal jitter": "exponential with equal jitter",
    "full jitter": "exponential with full jitter",
    "every-box": "every component",
    "arrived": "number of requests so far",
    "done": "number of answers",
    "waiting": "number of requests in flight",
    "queue": "queue length",
    "amplification": "requests at the database, in percent of the clients' requests",
}
OUTCOMES = (
    {"sum": "done", "label": "Requests answered"},
    {"metric": "amplification", "label": "Database requests for each request", "per": 100},
    {"metric": "ok.page_us.p99", "label": "p99 latency of pages", "per": 1000, "unit": "ms"},
)

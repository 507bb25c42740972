"""Decides which components and settings a board folds away at first."""

from collections.abc import Collection
from itertools import takewhile

from academy.learning.paths import Path
from academy.learning.summaries import Summary
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.free_play import FREE_PLAY
from labs.pages.cards import listings
from lessons.content.route_lines import Line

# The concept that explains each. The studio's own lesson teaches those that are not listed.
PARTS = {
    "dns": "ip-dns",
    "cdn": "cdn",
    "gateway": "rate-limiting",
    "fleet": "elasticity",
    "functions": "serverless",
    "queue": "async-processing",
    "workers": "async-processing",
    "objects": "object-storage",
}
SETTINGS = {
    "region": "regions-zones",
    "zones": "regions-zones",
    "load_percent": "load-testing",
    "queue_max": "backpressure",
    "order": "backpressure",
    "drops_late": "backpressure",
    "aside": "cache-strategies",
    "shards": "sharding-hash",
    "replicas": "leader-follower",
    "synchronous": "replication-sync",
    "failover": "split-brain",
    "witness": "split-brain",
    "idempotency_key": "idempotency",
    "replica_reads": "leader-follower",
    "carries": "api-gateway",
    "attempts": "retries",
    "backoff": "retries",
    "budget_percent": "retries",
    "breaker_failures": "circuit-breaker",
    "under_way_max": "bulkhead",
    "hedge_ms": "latency-budget",
    "passes_deadline": "latency-budget",
    "rule": "lb-strategies",
    "weight": "global-load-distribution",
    "checks": "health-monitoring",
    "eject_failures": "health-monitoring",
}


def list_untaught(path: Path, brief: Brief) -> dict[str, list[str]]:
    """Nothing is folded unless the student's route leads through lessons to this brief, or to the
    lesson of an easy one. A chapter of the shop opens its own components.
    """
    line = Line("brief", brief.slug)
    before = list(takewhile(lambda step: step.line != line, path.steps))
    is_reached = len(before) < len(path.steps) or is_first_design(path, brief)
    if brief.chapter or not (before and is_reached):
        return {"parts": [], "settings": []}
    taught = {one.slug for one in Summary(path=path, route=path.route, steps=before).concepts}
    parts = ["people", *select_untaught(PARTS, taught)]  # every design begins with its clients
    return {"parts": parts, "settings": select_untaught(SETTINGS, taught)}


def is_first_design(path: Path, brief: Brief) -> bool:
    listing = brief != FREE_PLAY and listings()["brief"].get(brief.slug)
    return bool(listing and listing.difficulty == "easy" and path.list_pages(listing.lesson))


def select_untaught(concepts: dict[str, str], taught: Collection[str]) -> list[str]:
    return [name for name, concept in concepts.items() if concept not in taught]

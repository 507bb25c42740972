"""What names in the code are called in a sentence, and what two runs are compared by."""

from labs.catalog.caching.panels import POLICY_LABELS

LABELS = {
    **POLICY_LABELS,
    "ttl": "TTL",
    "clock": "CLOCK",
    "clock-clear": "CLOCK, use bit clear at the start",
    "hot": "One hot key",
    "none": "None",
    "stale-while-revalidate": "Stale while revalidating",
    "write-through": "Write-through",
    "write-back": "Write-back",
    "arrived": "number of requests so far",
    "done": "number of answers",
    "waiting": "number of requests in flight",
    "gets": "number of requests",
    "hits": "number of hits",
    "objects": "number of objects",
    "slots": "content",
    "used_bytes": "space in use",
    "capacity_bytes": "capacity",
    "dirty": "number of dirty keys",
    "fetching": "number of objects being fetched",
    "busy": "workers in use",
    "served": "number of requests served",
    "refused": "number of requests refused",
    "refusals": "number of refusals received",
    "queue": "queue length",
    "waited_us": "wait in the queue",
    "database_wait_us": "wait for the database",
    "stale_us": "age of stale reads",
    "stale_percent": "share of stale reads",
    "hit_percent.cache": "hit ratio",
    **{
        f"hit_percent.{name}": f"hit ratio of a simulated {label} cache"
        for name, label in POLICY_LABELS.items()
    },
}
OUTCOMES = (
    {"sum": "done", "label": "Requests answered"},
    {"sum": "refusals", "label": "Requests refused"},
    {"metric": "ok.read_us.p99", "label": "p99 latency of reads", "per": 1000, "unit": "ms"},
    {"metric": "hit_percent.cache", "label": "Hit ratio", "unit": "%"},
)

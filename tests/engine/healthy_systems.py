"""For each lab, the settings under which it is healthy and has capacity to spare."""

from collections.abc import Callable
from dataclasses import dataclass

from labs.catalog.studio.design import plain
from labs.catalog.studio.services import FleetServer
from labs.engine.actions import at
from labs.engine.placement import preference
from labs.studio import library

ANY = None  # every value of a choice or a switch


@dataclass(frozen=True)
class System:
    settings: dict  # name -> the values to draw from; a tuple of names draws them together
    alarms: str = ""  # the notes that report a suspicion or a timeout
    lull: tuple = ()  # the action and arguments that make the traffic light
    burst: tuple = ()
    script: tuple = ()  # routine work, which is no fault
    outcomes: tuple = ("ok",)  # with which a request may end
    seconds: int = 20
    settles_s: int = 0  # for the first election
    is_suspicious: Callable | None = None  # for a detector without a note


CALLS = "ejected breaker_opened"
TRAFFIC = {"lull": ("traffic", {"percent": 10}), "burst": ("traffic", {"percent": 200})}
RATE = {"lull": ("rate", {"per_s": 1}), "burst": ("rate", {"per_s": 100})}
ELECTIONS = "lost_patience election_started stepped_down lost_quorum"


def avoids_a_backend(simulation, sender, dst, body):
    node = simulation.processes[dst].node
    if isinstance(node, FleetServer) and dst != node.config.group[0]:
        return False  # the autoscaler may not have started it yet
    targets = getattr(sender.memory, "targets", ())
    backends = [target.backends[dst] for target in targets if dst in target.backends]
    return not all(backend.healthy for backend in backends)


def bypasses_the_owner(simulation, sender, dst, body):
    is_for_a_cache = sender.kind == "client" and dst != "db" and hasattr(body, "key")
    return is_for_a_cache and dst != preference(sender.config.servers, body.key)[0]


def ignores_a_phone(simulation, sender, dst, body):
    return hasattr(sender, "progress_ms") and sender.progress_ms() > min(sender.disk.newest_ms)


# These labs never wait for an answer with a timeout.
WITHOUT_DETECTION = {"clocks", "crypto", "identity"}
SYSTEMS = {
    "access": System(
        {
            "sessions": ANY,
            "habit": ("order", "invoice", "picture", "reviews", "everything", "login"),
            "zero_trust": ANY,
            "checked_at": ANY,
            "token_s": (5, 10, 60),
            "latency_ms": (100, 300, 700),
        },
        "logged_out locked_out refresh_refused",
        seconds=40,
    ),
    "autoscale": System(
        {
            "rate_per_s": (1, 5, 30),
            "work_ms": (1, 10, 40),
            "room": (2, 3, 6),
            "replicas": (2, 4, 6),
            "start_ms": (0, 3000, 15000),
            "busy_percent": (0, 5, 60),
            "window_s": (0, 10),
            "cooldown_s": (0, 5),
            "load": ("none", "waves", "day"),
        },
        f"{CALLS} lost unhealthy",
        **TRAFFIC,
        seconds=30,
    ),
    "balancing": System(
        {
            "rule": ANY,
            "layer": ANY,
            ("checks", "spread"): (
                ("shallow", "long-tail"),
                ("shallow", "exponential"),
                ("deep", "exponential"),
                ("deep", "fixed"),
            ),
            "servers": (2, 5, 12),
            "rate_per_s": (1, 5, 20),
            "work_ms": (1, 10),
            "counts_ms": (0, 500),
            "check_ms": (100, 500, 5000),
            "attempts": (1, 3),
            "hedge_ms": (0, 5, 100),
        },
        f"{CALLS} taken_out",
        **TRAFFIC,
    ),
    "caching": System(
        {
            "nodes": (2, 3, 5),
            "clients": (1, 2, 4),
            "rate_per_s": (2, 20, 100),
            "keys": (5, 50, 1000),
            "reads_percent": (50, 90, 100),
            "popularity": ANY,
            "reads": ANY,
            "writes": ANY,
            "refresh": ANY,
            "warm": ANY,
            "single_flight": ANY,
            "ttl_ms": (300, 60_000),
            "database_ms": (8, 300),
            "latency_us": (500, 100_000),
            "jitter_us": (0, 100, 50_000),
            "workers": (64,),
            "timeout_ms": (5000,),
            "compare": (False,),
        },
        "suspected",
        **RATE,
        is_suspicious=bypasses_the_owner,
    ),
    "capacity": System(
        {
            "load": ANY,
            "shape": ANY,
            "rate_per_s": (1, 10, 50),
            "people": (1, 30),
            "think_ms": (1000, 10_000),
            "database_ms": (1, 20),
            "payment_ms": (10, 50),
            "latency_us": (200, 50_000),
        },
        CALLS,
        **TRAFFIC,
    ),
    "failover": System(
        {
            "cluster": ("active-passive", "compared"),
            "arrangement": ANY,
            "routing": ANY,
            "interval_ms": (400, 1000, 5000),
            "threshold": (1, 3, 8),
            "ttl_s": (1, 8, 60),
        },
        "detected fenced promoted false_failover",
    ),
    "geo": System(
        {
            "system": ANY,
            "placement": ANY,
            "code": ANY,
            "replica": ANY,
            "replica_in": ANY,
            "policy": ANY,
            "queries": (0, 5, 20),
            "ttl_s": (1, 30),
            "capacity_rps": (1500,),
        },
        f"{ELECTIONS} withdrawn",
        settles_s=5,
    ),
    "gossip": System(
        {
            "nodes": (3, 5, 12),
            "fan_out": (1, 6),
            "suspect_ms": (1000, 5000),
            "latency_ms": (10, 125, 800),
            "editing_ms": (0, 500, 6000),
            "shown": ANY,
            "indirect_probes": ANY,
        },
        "suspected removed helped",
    ),
    "locks": System(
        {
            "job": ANY,
            ("lock_servers", "lease_ms"): ((1, 1500), (1, 3000), (3, 3000), (5, 3000), (5, 10_000)),
            "workers": (2, 4),
            "work_ms": (50, 2000),
            "gap_ms": (200, 800, 10_000),
            "round_s": (20, 30),
            "wait_s": (20,),
            "latency_ms": (1, 150, 300),
        },
        "expired timed_out victim fenced",
        seconds=60,
    ),
    "pipeline": System(
        {
            "transport": ANY,
            "services": (1, 4),
            "partitions": (1, 3, 6),
            "consumers": (1, 2, 6),
            "orders_per_minute": (2, 20),
            "work_ms": (50, 600),
            "latency_ms": (10, 100, 300),
            "linger_ms": (0, 1000),
            "commit_s": (0, 5),
        },
        "left no_ack dead_letter given_up call_failed",
        lull=("traffic", {"orders_per_minute": 0}),
        burst=("traffic", {"orders_per_minute": 45}),
        seconds=40,
    ),
    "protocols": System(
        {
            "topic": ("page", "page", "call", "updates", "api", "webhooks"),
            "http": ANY,
            "transport": ANY,
            "method": ANY,
            "style": ANY,
            "rtt_ms": (20, 100, 800),
            "files": (1, 6),
            "connections": (1, 6),
            "file_kb": (4, 40),
        },
        "timed_out window_cut gave_up abandoned issued_again",
    ),
    "raft": System(
        {
            "topic": ("store", "free-play"),
            "nodes": ANY,
            "reads": ANY,
            "pre_vote": ANY,
            "spares": (0, 2),
            "clients": (0, 1, 5),
            "think_ms": (10, 800, 8000),
            "latency_ms": (1, 10, 30),
            "jitter_ms": (0, 4),
            "sync_ms": (0, 1, 10),
            "heartbeat_ms": (50, 100),
            "election_ms_min": (300,),
            "election_ms_max": (600, 1000),
            "batch_entries": (1, 20),
            "compact_entries": (0, 5, 100),
        },
        ELECTIONS,
        settles_s=3,
        seconds=10,
    ),
    "ratelimit": System(
        {
            "rule": ANY,
            "by": ANY,
            "shared": ANY,
            "gateways": (1, 2, 5),
            "count_us": (200, 5000),
            "good_per_s": (1, 20),
            "good_burst": (1, 12),
            "greedy_per_s": (0, 10),
            "requests": (500,),
            "burst": (500,),
            "latency_us": (500, 20_000, 100_000),
            "without_counter": ANY,
            "compare": (False,),
        },
        CALLS,
    ),
    "recovery": System(
        {"strategy": ANY, "archive": ANY, "synthetic": ANY, "plan": ANY, "standby": ANY},
        "recovered",
        seconds=8,
    ),
    "replication": System(
        {
            "design": ANY,
            "places": ANY,
            "replication": ANY,
            "reads": ANY,
            "workload": ANY,
            "asks": ANY,
            "strict_quorum": ANY,
            "servers": (3, 5),
            "members": (1, 3),
            "think_ms": (200, 1000, 10_000),
            "latency_ms": (10, 100, 200),
        },
        "took_over stepped_down fenced hinted unavailable",
    ),
    "request-path": System(
        {
            "rate_per_s": (1, 4),
            "regions": (1, 2, 4),
            "layers": ANY,
            "cdn": ANY,
            "cache": ANY,
            "compression": ANY,
            "lazy_loading": ANY,
            "visitor": ANY,
            "dns_ttl_ms": (0, 5000),
            "cache_ttl_ms": (100, 10_000),
        },
        CALLS,
        **TRAFFIC,
        is_suspicious=avoids_a_backend,
    ),
    "resilience": System(
        {
            "rate_per_s": (1, 10, 40),
            "timeout_ms": (500, 5000),
            "attempts": (1, 5),
            "backoff": ANY,
            "bulkhead": ANY,
            "deadline": ANY,
            "breaker_failures": (1, 5),
        },
        CALLS,
        **TRAFFIC,
    ),
    "sharding": System(
        {
            "scheme": ("range", "modulo", "ring", "rendezvous", "jump"),
            "places": ANY,
            "popularity": ANY,
            "shards": (3, 6),
            "routers": (1, 3),
            "keys": (20, 300),
            "rate_per_s": (1, 20, 100),
            "reads_percent": (50, 100),
            "latency_us": (500, 100_000),
            "jitter_us": (0, 10_000, 100_000),
        },
        "change_refused",
        script=(at(3, "add_shard", node="spare"),),
        **RATE,
    ),
    "storage": System(
        {"topic": ("files", "placement"), "rack_aware": ANY, "balancer": ANY},
        "declared_dead copying",
    ),
    "streams": System(
        {
            "shape": ANY,
            "between_ms": (125, 1000, 2000),
            "window_s": (1, 4),
            "allowance_ms": (0, 1000),
            "delay_ms": (0,),
            "per_phone": (True,),
        },
        "late_dropped",
        is_suspicious=ignores_a_phone,
    ),
    "studio": System(
        {
            ("brief", "design"): [
                (plain(brief), plain(library.reference(slug)))
                for slug, brief in library.briefs().items()
                if not brief.chapter
            ]
        },
        f"{CALLS} took_over",
        seconds=8,
        is_suspicious=avoids_a_backend,
    ),
    "tickets": System(
        {
            "servers": ANY,
            "more_than_half": ANY,
            "customers": (1, 2, 4),
            "latency_ms": (1, 200, 1000),
            "think_ms": (100, 3000, 10_000),
        },
        "believed_dead too_few",
        outcomes=("ok", "info"),  # servers that compete for each seat can outlast a customer
    ),
    "tradeoffs": System(
        {
            "topic": ("fleet", "quorum", "checkout", "spares"),
            "servers": (2, 6),
            "size": (6, 12),
            "w": (1, 5),
            "r": (1, 5),
        },
        "spare_took_over shop_closed",
    ),
    "transactions": System(
        {
            "story": ("two shards", "order", "wrong address", "payment", "lost sale"),
            "isolation": ANY,
            "random_rounds": ANY,
            "gap_ms": (0, 200, 5000),
            "pause_ms": (100, 1800),
            "latency_ms": (20, 300, 1000),
        },
        "in_doubt gave_up timed_out too_late",
        seconds=40,
        outcomes=("ok", "fail"),  # an abort
    ),
}

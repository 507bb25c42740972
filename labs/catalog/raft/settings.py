"""The settings of a Raft cluster. The rules that can be turned off are in `switches`."""

from labs.catalog.raft.switches import SWITCHES
from labs.engine.settings import Setting

SETTINGS = (
    Setting("nodes", "Servers", 5, choices=(3, 5, 7)),
    Setting(
        "spares", "Spare servers", 0, 0, 2, help="They run, but no configuration includes them yet."
    ),
    Setting("clients", "Clients", 3, 0, 5),
    Setting("latency_ms", "Link latency", 10, 1, 500, "ms"),
    Setting("jitter_ms", "Jitter", 2, 0, 200, "ms", "Mean of a long tail on top of the latency."),
    Setting("loss_percent", "Loss", 0, 0, 50, "%"),
    Setting("heartbeat_ms", "Heartbeat", 50, 5, 2000, "ms"),
    Setting("election_ms_min", "Election timeout from", 150, 10, 10_000, "ms"),
    Setting("election_ms_max", "Election timeout to", 300, 10, 10_000, "ms"),
    Setting("sync_ms", "Disk sync", 1, 0, 200, "ms"),
    Setting("think_ms", "Client think time", 800, 10, 600_000, "ms"),
    Setting("reads", "Reads by", "read_index", choices=("log", "read_index", "lease")),
    Setting("batch_entries", "Entries per message", 20, 1, 100),
    Setting("compact_entries", "Compact after", 100, 0, 1000, "entries", "0: never."),
    Setting(
        "topic",
        "Application",
        "store",
        choices={
            "store": "Key-value store",
            "timer-race": "Bank with adjustable timeouts",
            "held-messages": "Bank whose messages wait for you",
            "stale-log": "Bank whose elections you start",
            "islands": "Bank on two islands",
            "free-play": "Bank for free play",
        },
        help="A bank has its own customers, and spare servers only in free play.",
    ),
    *SWITCHES,
)

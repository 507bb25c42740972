"""The settings of the recovery lab."""

from labs.catalog.recovery import backups as b
from labs.catalog.recovery.database import RUNNING, SERVERS, SHIP_EVERY_MIN
from labs.catalog.recovery.store import OFFSITE, PLANS
from labs.engine.settings import IS_NOW, Change, Setting

STANDBY = Setting(
    "standby",
    "The second site",
    "cold",
    choices=tuple(RUNNING),
    live=Change("Choose the second site", result=IS_NOW),
)
WARM_SERVERS = Setting("running", "Servers running at a warm site", RUNNING["warm"], 0, SERVERS)
SHIPPING = Setting("ship_min", "Ship the log every", SHIP_EVERY_MIN, 1, b.HOUR, "min")
STRATEGY = Setting(
    "strategy", "Nightly backup", b.INCREMENTAL, choices=(b.INCREMENTAL, b.DIFFERENTIAL, b.FULL)
)
ARCHIVE = Setting("archive", "Archive the log", False)
PLAN = Setting(
    "plan",
    "Backups go to",
    OFFSITE,
    choices=tuple(PLANS),
    help="A disk, or also a tape, which may be offsite.",
)
SETTINGS = (
    STRATEGY,
    Setting("corrupt", "Corrupt backups", "Wednesday", choices=("none", *b.DAYS, "all")),
    ARCHIVE,
    Setting(
        "synthetic",
        "Synthetic full backups",
        False,
        help="Sunday's full backup is merged from the older backups, not read from the database.",
    ),
    PLAN,
    STANDBY,
    WARM_SERVERS,
    SHIPPING,
    Setting("size_gb", "Size of the data", 1000, 50, 5000, "GB"),
    Setting("mb_per_s", "Speed of a restore", 100, 1, 1000, "MB/s"),
    Setting("rpo_min", "RPO", b.DAY, 0, 7 * b.DAY, "min", "0: none."),
    Setting("rto_min", "RTO", 0, 0, 7 * b.DAY, "min", "0: none."),
    Setting("start", "The run begins", "Sunday", choices=tuple(b.STARTS)),
)

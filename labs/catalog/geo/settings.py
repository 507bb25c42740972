"""The settings of the geo lab."""

from functools import partial

from labs.catalog.geo.messages import HOME
from labs.catalog.geo.placement import NOWHERE, PLACEMENTS
from labs.catalog.geo.systems import SYSTEMS
from labs.engine.settings import IS_NOW, Change, Setting

command = partial(Change, result=IS_NOW)

CODE = Setting(
    "code",
    "The place of the code",
    "origin",
    help="For the page.",
    choices=("origin", "edge"),
    live=command("Move the code"),
)
REPLICA = Setting(
    "replica",
    "The read replica",
    False,
    help="For the page.",
    live=command("Turn the read replica on or off"),
)
REPLICA_IN = Setting(
    "replica_in",
    "The read replica's region",
    NOWHERE,
    help="For the users outside the EU.",
    choices=(NOWHERE, "london", HOME),
    live=command("Choose the read replica's region"),
)
QUERIES = Setting(
    "queries",
    "The number of queries",
    5,
    0,
    20,
    help="For each page.",
    live=command("Set the queries of a page", suggested=1),
)
POLICY = Setting(
    "policy",
    "The DNS policy",
    "nearest",
    help="For the regions. “Capacity” picks the nearest one with room.",
    choices=("nearest", "capacity"),
    live=command("Choose the DNS policy"),
)
CAPACITY = Setting(
    "capacity_rps",
    "Each region's capacity",
    600,
    300,
    1500,
    "RPS",
    live=command("Set the regions' capacity", suggested=900),
)
TTL = Setting(
    "ttl_s",
    "The DNS TTL",
    4,
    1,
    30,
    "s",
    "For the regions.",
    live=command("Set the DNS TTL", suggested=1),
)
SETTINGS = (
    Setting("system", "System", "voters", choices=SYSTEMS),
    Setting("placement", "Placement of the voters", "5", choices=tuple(PLACEMENTS)),
    Setting("residency", "Data must stay in Europe", False),
    CODE,
    REPLICA,
    REPLICA_IN,
    QUERIES,
    POLICY,
    CAPACITY,
    TTL,
)

"""What a student can change during a run."""

from labs.catalog.storage.prices import CLASSES, KEPT_MONTHS
from labs.engine.settings import OFF_ON, Change, Setting

AGES = {1: "1 month", 3: "3 months", 6: "6 months", 12: "12 months", KEPT_MONTHS: "never"}

RACK_AWARE = Setting(
    "rack_aware",
    "Rack awareness",
    "on",
    help="Without it, the name node places replicas on any three data nodes.",
    choices=OFF_ON,
    live=Change("Turn rack awareness on or off", topic="files"),
)
BALANCER = Setting(
    "balancer",
    "Balancer",
    "off",
    help="It moves replicas from full data nodes to empty ones.",
    choices=OFF_ON,
    live=Change("Start or stop the balancer", topic="files"),
)
RACKS_LOST = Setting(
    "racks_lost",
    "Racks lost",
    0,
    help="What would be left of the large file if so many racks were lost at once?",
    stops={0: "None", 1: "One", 2: "Two"},
    live=Change("Choose how many racks are lost", topic="placement"),
)
INFREQUENT, GLACIER, ARCHIVE = (
    Setting(
        f"{one.name}_after",
        f"{one.title} after",
        KEPT_MONTHS,
        unit="months",
        help=f"A lifecycle rule. Objects are deleted after {KEPT_MONTHS} months.",
        stops=AGES,
        live=Change(f"Move objects to {one.title}", topic="tiers"),
    )
    for one in CLASSES[1:]
)
MODEL = Setting(
    "model",
    "Store",
    "key-value",
    choices={
        "key-value": "Key-value",
        "document": "Document",
        "columnar": "Columnar",
        "graph": "Graph",
    },
    live=Change("Choose the store", topic="models"),
)
QUERY = Setting(
    "query",
    "Query",
    "profile",
    choices={
        "profile": "Ana's profile",
        "city": "Who is in Oslo?",
        "likes": "Total likes",
        "friends": "Friends of friends",
    },
    live=Change("Choose the query", topic="models"),
)
SETTINGS = (RACK_AWARE, BALANCER, RACKS_LOST, INFREQUENT, GLACIER, ARCHIVE, MODEL, QUERY)

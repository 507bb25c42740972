"""Storage: a distributed file system, an object store's bill, and four data models."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.storage import labels, models, tiers
from labs.catalog.storage.challenges import CHALLENGES
from labs.catalog.storage.data_node import (
    BLOCKS,
    CLIENT,
    COPY_US,
    Copy,
    DataNode,
    FileClient,
    LastRead,
)
from labs.catalog.storage.figures import FIGURES, SUBJECTS
from labs.catalog.storage.invariants import INVARIANTS
from labs.catalog.storage.large_file import CLUSTER, LARGE_BLOCKS, Cluster
from labs.catalog.storage.measures import GIVENS, MEASURES
from labs.catalog.storage.name_node import NAME_NODE, NameNode
from labs.catalog.storage.placement import DATA_NODES, NODES_PER_RACK, RACKS, REPLICAS, rack_of
from labs.catalog.storage.prices import UPLOADED_GB
from labs.catalog.storage.settings import SETTINGS
from labs.engine import faults
from labs.engine.appearance import rows_panel
from labs.engine.arguments import int_arg
from labs.engine.defaults import CHECKS, EVENTS, FIGURE, SPACE_TIME
from labs.engine.definition import Action, Lab, Scenario, Setup, step
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.process import DOWN, Process
from labs.engine.requirements import require
from labs.engine.settings import Setting
from labs.engine.simulation import Simulation

TOPICS: dict[str, dict[str, type[Node]]] = {
    "files": {NAME_NODE: NameNode, **dict.fromkeys(DATA_NODES, DataNode), CLIENT: FileClient},
    "placement": {CLUSTER: Cluster},
    "tiers": {tiers.SITE: tiers.Site, tiers.BUCKET: tiers.Bucket},
    "models": {models.APP: models.App, models.STORE: models.Store},
}
SCENARIOS = (
    Scenario(
        name="racks",
        title="A file on three racks",
        why="Every block has replicas in two racks, and some have none in rack 3, so a "
        "second loss can come too soon.",
    ),
    Scenario(
        name="unaware",
        title="A file system that ignores racks",
        seed=10,
        parameters={"rack_aware": "off"},
        why="By chance, one block in 28 has all its replicas in one rack. With eight blocks that "
        "is rare, so this seed was chosen to have such a block in rack 1.",
    ),
    Scenario(
        name="placement",
        title="A large file, with and without rack awareness",
        parameters={"topic": "placement"},
        why="Among 1,000 blocks on random nodes, about 12 have all their replicas in rack 1.",
    ),
    Scenario(
        name="tiers",
        title="Two years of photos in a bucket",
        parameters={"topic": "tiers"},
        why="All 60 TB start in the Standard class, although most reads are of new photos.",
    ),
    Scenario(
        name="models",
        title="One data set in four stores",
        parameters={"topic": "models"},
        why="The first query is a lookup by key, which suits the key-value store.",
    ),
)
NO_BUCKET = "This scenario has no bucket."
PANELS: tuple[dict[str, Any], ...] = (
    FIGURE | {"like": {"unaware": "racks"}},
    rows_panel("Blocks", "locations", ["Block", "Data nodes"], empty="No file is stored."),
    rows_panel("Bill", "charges", ["Charge", "Dollars a month"], empty=NO_BUCKET),
    rows_panel("Object", "object", ["Metadata", "Value"], empty=NO_BUCKET),
    rows_panel(
        "Members", "members", ["Name", "City", "Likes", "Friends"], empty="There are no members."
    ),
    SPACE_TIME,
    EVENTS,
    CHECKS,
)


def lose_rack(simulation: Simulation, args: dict[str, Any]) -> str:
    nodes = [id for id in DATA_NODES if rack_of(id) == args["rack"]]
    return faults.disk_loss(simulation, {"node": nodes})


def replace(simulation: Simulation, args: dict[str, Any]) -> str:
    def install(process: Process) -> None:
        simulation.disk_loss(process)
        simulation.restart(process)

    return faults.on_nodes(
        simulation, [*DATA_NODES], (DOWN,), install, "replaced by empty machines"
    )


def setup(parameters: Mapping[str, Any]) -> Setup:
    nodes = {id: kind(parameters) for id, kind in TOPICS[parameters["topic"]].items()}
    return Setup(nodes=nodes, link=LinkSpec(latency_us=20_000))


LAB = Lab(
    title="Storage systems",
    version=4,
    summary="See what a query reads in four kinds of database, cut an object store's bill with "
    "lifecycle rules, and watch a distributed file system recover from the loss of a rack.",
    lessons=("8.3",),
    settings=(Setting("topic", "Topic", "files", choices=tuple(TOPICS)), *SETTINGS),
    scenarios=SCENARIOS,
    actions=(
        Action(
            name="lose_rack",
            topic="files",
            title="Lose a rack",
            apply=lose_rack,
            args=(int_arg("rack", "Rack", 1, 1, RACKS),),
            shows=True,
            help="Its three data nodes stop, and their disks are destroyed.",
        ),
        Action(
            name="replace",
            topic="files",
            title="Install new machines",
            apply=replace,
            fault=False,
            shows=True,
            help="Replace every stopped data node by one with an empty disk.",
        ),
        *faults.PROCESS_FAULTS,
        *faults.named(faults.LINK_FAULTS, "partition", "cut", "slow_link", "heal"),
    ),
    requirements=(require("replace", "No machine has been lost.", node={"status": "down"}),),
    steps=(
        step("lose-rack", "Lose rack 1", "lose_rack", rack=1),
        step("replace", "Install new machines", "replace"),
        step("balance", "Run the balancer", "set_balancer", value="on"),
    ),
    invariants=INVARIANTS,
    transient=("hot-data-is-ready",),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "copying": list[Copy],
        "last_read": LastRead,
        "members": list[models.Member],
        "classes": list[tiers.Price],
    },
    constants={
        "blocks": BLOCKS,
        "large_blocks": LARGE_BLOCKS,
        "replicas": REPLICAS,
        "racks": RACKS,
        "per_rack": NODES_PER_RACK,
        "copy_us": COPY_US,
        "uploaded_gb": UPLOADED_GB,
        "values_read": {
            query: {store: models.count_values(store, query) for store in models.MODELS}
            for query in ("profile", "city", "likes", "friends")
        },
        "member_fields": models.Member._fields,
    },
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    outcomes=labels.OUTCOMES,
    topology={
        "role": "role",
        "badge": "{says}",
        "roles": labels.ROLES,
        "links": "used",
        "names": {NAME_NODE: "name node"},
    },
    panels=PANELS,
    setup=setup,
)

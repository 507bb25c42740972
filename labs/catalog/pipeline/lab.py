"""The pipeline lab, put together from the modules beside this one."""

from collections.abc import Mapping
from typing import Any

from labs.catalog.pipeline import burst, flash_sale, labels, measures, panels
from labs.catalog.pipeline.actions import ACTIONS
from labs.catalog.pipeline.broker import Reader, Strip
from labs.catalog.pipeline.challenges import CHALLENGES
from labs.catalog.pipeline.config import BANK, BROKER, CALLS, LOG, PEOPLE, QUEUE, SHOP, Settings
from labs.catalog.pipeline.consumer import Payment, Service
from labs.catalog.pipeline.figures import FIGURES, SUBJECTS
from labs.catalog.pipeline.group import Delays
from labs.catalog.pipeline.invariants import INVARIANTS
from labs.catalog.pipeline.ledger import Bank
from labs.catalog.pipeline.partitioned_log import LogBroker
from labs.catalog.pipeline.people import People
from labs.catalog.pipeline.puzzles import PUZZLES
from labs.catalog.pipeline.scenarios import SCENARIOS, STEPS
from labs.catalog.pipeline.settings import CONSUMERS_MAX, SETTINGS
from labs.catalog.pipeline.shop import CallingShop, PublishingShop
from labs.catalog.pipeline.work_queue import QueueBroker
from labs.engine.definition import Lab, Setup
from labs.engine.faults import CHAOS, DISK_FAULTS, LINK_FAULTS, PROCESS_FAULTS
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.requirements import require

# No node has a copy of another's data, so nothing survives a wiped disk.
POWER_LOSS = next(fault for fault in DISK_FAULTS if fault.name == "power_loss")


def setup(parameters: Mapping[str, Any]) -> Setup:
    settings = Settings(
        **{name: value for name, value in parameters.items() if name in Settings.__struct_fields__}
    )
    shop = CallingShop if settings.transport == CALLS else PublishingShop
    nodes: dict[str, Node] = {SHOP: shop(settings), BANK: Bank(settings)}
    if settings.transport != CALLS:
        nodes[BROKER] = (LogBroker if settings.transport == LOG else QueueBroker)(settings)
    for place in range(1, min(CONSUMERS_MAX, settings.consumers + parameters["spares"]) + 1):
        nodes[f"pay{place}"] = Payment(settings, place)
    nodes |= {name: Service(settings) for name in settings.groups[1:]}
    nodes[PEOPLE] = People(settings)
    if parameters["topic"] == flash_sale.TOPIC and BROKER in nodes:
        nodes |= flash_sale.build_nodes(settings)
    if parameters["topic"] == burst.TOPIC and settings.transport == QUEUE:
        nodes |= burst.build_nodes(settings, parameters["buffer"])
    link = LinkSpec(latency_us=parameters["latency_ms"] * 1000)
    return Setup(nodes=nodes, link=link, metrics_us=2_000_000)


LAB = Lab(
    title="An event-driven order pipeline",
    version=6,
    summary="A shop publishes each order to a broker for four services. See how events are lost, "
    "duplicated and reordered, and prevent it.",
    lessons=("8.1", "8.2", "8.3", "8.4"),
    settings=SETTINGS,
    setup=setup,
    scenarios=SCENARIOS,
    comparisons={"A topic and a queue side by side": ("steady", "queue")},
    requirements=(
        require("redrive", "This shop has no broker.", transport=("queue", "log")),
        require("rewind", "Only a topic keeps events that were handled.", transport="log"),
        require(
            "traffic sign_up two_coffees poison",
            "This experiment has fixed customers.",
            topic="shop",
        ),
    ),
    steps=STEPS,
    actions=(*ACTIONS, *PROCESS_FAULTS, POWER_LOSS, *LINK_FAULTS, *CHAOS),
    invariants=INVARIANTS,
    transient=("in-time",),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={
        "strips": list[Strip],
        "readers": list[Reader],
        "delays": list[Delays],
        "accepted": list[flash_sale.SaleEvent],
    },
    constants={
        "burst": burst.CONSTANTS,
        "sale": flash_sale.CONSTANTS,
        "limits": {flash_sale.TOPIC: flash_sale.LIMITS},
    },
    challenges=CHALLENGES,
    measures=measures.MEASURES,
    givens=measures.GIVENS,
    puzzles=PUZZLES,
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    topology=panels.TOPOLOGY,
    panels=panels.PANELS,
    outcomes=panels.OUTCOMES,
)

"""Rules that can be turned off, each with a run that shows what it is for."""

from labs.catalog.gossip.cluster import configure, node_of
from labs.catalog.gossip.config import S
from labs.catalog.gossip.scenarios import HOME, MEMBERS, OFFLINE, SHOP
from labs.catalog.gossip.steps import script
from labs.engine.process import DOWN
from labs.engine.settings import Change, Counterexample, Setting
from labs.engine.simulation import Simulation

SHORT_PAUSE = script((1, "pause-last"), (4, "resume-last"))

MERGE, NEWEST = "merge the changes", "keep the newest copy"


def set_anti_entropy(simulation: Simulation, is_on: bool) -> str:
    configure(simulation, anti_entropy=is_on)
    for id, process in simulation.processes.items():
        if process.status != DOWN:
            simulation.call(process, node_of(simulation, id).plan_comparisons, process.context)
    return f"Anti-entropy is now {'on' if is_on else 'off'}"


def set_merge(simulation: Simulation, merges: bool) -> str:
    configure(simulation, merge_changes=merges)
    return f"When two replicas meet, the nodes now {MERGE if merges else 'keep the newest state'}"


ANTI_ENTROPY = Setting(
    "anti_entropy",
    "Anti-entropy",
    True,
    help="Nodes compare their states periodically. With this off, a node that missed a "
    "rumour keeps stale data.",
    live=Change("Set anti-entropy", set_anti_entropy, arg="state", suggested="on"),
    without=Counterexample(
        "convergence", 22 * S, script((0, "cut-off-last"), (0.5, "sell"), (8, "heal")), SHOP
    ),
)
TAGS = Setting(
    "tag_additions",
    "Each addition has a tag",
    True,
    help="A deletion takes only the additions that its node has seen. With this off, it "
    "takes every item of that name, for ever.",
    without=Counterexample(
        "no-edit-lost",
        10 * S,
        OFFLINE + script((1, "delete-tuna"), (2, "add-tuna"), (5, "heal")),
        HOME,
    ),
)
MERGING = Setting(
    "merge_changes",
    "Merge as CRDTs",
    True,
    help="A node combines the changes of two replicas. With this off, the replica with the "
    "highest version replaces the other one (last write wins).",
    live=Change(
        "Set merge policy",
        set_merge,
        action="set_merge",
        arg="rule",
        suggested=MERGE,
        help="Choose what a node does with a state that differs from its own.",
        form={"label": "Policy"},
        spelling={True: MERGE, False: NEWEST},
    ),
    without=Counterexample(
        "no-edit-lost",
        10 * S,
        OFFLINE + script((1, "type-the"), (2, "type-now"), (5, "heal")),
        HOME | {"shown": "text"},
    ),
)
SWITCHES = (
    ANTI_ENTROPY,
    Setting(
        "compare_versions",
        "The higher version wins",
        True,
        help="A node keeps the stock with the higher version. With this off, it keeps the stock "
        "that arrived last.",
        without=Counterexample("same-data", 6 * S, script((0.5, "sell"), (0.5, "restock")), SHOP),
    ),
    Setting(
        "count_once",
        "Take the larger count",
        True,
        help="A merge takes the larger count of likes of each node. With this off, it adds the "
        "counts, so a like that arrives twice counts twice.",
        without=Counterexample(
            "likes-count-once",
            6 * S,
            script((0.5, "like-first"), (0.5, "like-second")),
            HOME | {"shown": "likes"},
        ),
    ),
    TAGS,
    MERGING,
    Setting(
        "indirect_probes",
        "Indirect probes",
        True,
        help="A node that gets no answer asks two helpers to try. With this off, one broken "
        "link makes a healthy member look dead.",
        without=Counterexample(
            "only-stopped-removed",
            10 * S,
            script((1, "cut-link")),
            MEMBERS | {"suspect_first": False},
        ),
    ),
    Setting(
        "suspect_first",
        "Suspect before removing",
        True,
        help="A silent member gets time to answer. With this off, one missed probe removes it.",
        without=Counterexample("only-stopped-removed", 12 * S, SHORT_PAUSE, MEMBERS),
    ),
    Setting(
        "refute",
        "Refute a suspicion",
        True,
        help="A suspected node says that it is alive, with a higher number (its incarnation). "
        "With this off, every suspicion ends in a removal.",
        without=Counterexample("only-stopped-removed", 12 * S, SHORT_PAUSE, MEMBERS),
    ),
)

"""The replication lab: what can be set, done and seen."""

from labs.catalog.replication import labels
from labs.catalog.replication.actions import ACTIONS
from labs.catalog.replication.challenges import CHALLENGES
from labs.catalog.replication.cluster import leader, setup
from labs.catalog.replication.figures import FIGURES, SUBJECTS
from labs.catalog.replication.invariants import INVARIANTS
from labs.catalog.replication.measures import GIVENS, MEASURES
from labs.catalog.replication.puzzles import PUZZLES
from labs.catalog.replication.scenarios import SCENARIOS, STEPS
from labs.catalog.replication.settings import SETTINGS
from labs.engine.definition import Lab
from labs.engine.requirements import require

LAB = Lab(
    title="Replication",
    version=4,
    summary="Compare single-leader, multi-leader and leaderless replication. Partition the "
    "network, and see which requests fail and which reads are stale.",
    lessons=("8.3",),
    setup=setup,
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=ACTIONS,
    requirements=(
        require("stop-leader promote", "This design has no single leader.", design="one leader"),
    ),
    steps=STEPS,
    selectors={"leader": leader, "last": lambda simulation: [simulation.servers[-1]]},
    invariants=INVARIANTS,
    history="kv",
    consistency=("linearizable", "causal-convergence"),
    transient=("convergence",),
    subjects=SUBJECTS,
    figures=FIGURES,
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    puzzles=PUZZLES,
    outcomes=(
        {"note": "saved", "label": "Writes acknowledged"},
        {"note": "unavailable", "label": "Requests that failed"},
        {"note": "stale_read", "label": "Stale reads"},
    ),
    messages=labels.MESSAGES,
    notes=labels.NOTES,
    labels=labels.LABELS,
    topology=labels.TOPOLOGY,
    panels=labels.PANELS,
)

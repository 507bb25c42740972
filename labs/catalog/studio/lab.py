"""The studio: a design that a student drew, under the load of a brief."""

from functools import partial

from labs.catalog.studio import panels
from labs.catalog.studio.actions import ACTIONS, LINK_FAULTS, resolve
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.cluster import setup
from labs.catalog.studio.customers.questions import DEALERS, GIVENS, MEASURES
from labs.catalog.studio.database import Replicate, Replicated
from labs.catalog.studio.design import Design, normal, plain
from labs.catalog.studio.figures import FIGURES, INSTANCES_MAX, NIGHT
from labs.catalog.studio.free_play import FIRST_DESIGN, FREE_PLAY
from labs.catalog.studio.invariants import JobsInTime, NoDuplicates, NothingLost, OneLeader
from labs.catalog.studio.majority import Append, Appended, RequestVote, Vote
from labs.catalog.studio.moves import MOVES
from labs.catalog.studio.objectives import ObjectivesMet
from labs.catalog.studio.services import WARM_US, DesiredState, LoadReport
from labs.engine.definition import Lab, Objective, Scenario, step
from labs.engine.faults import DUPLICATION, PROCESS_FAULTS
from labs.engine.requirements import require
from labs.engine.settings import Setting
from labs.parts.messages import MESSAGES
from labs.parts.objectives.invariants import Accounted

LAB = Lab(
    title="Studio",
    version=10,
    summary="Draw a system, run it, break it, and see what it costs.",
    lessons=("8.7", "8.10"),
    settings=(
        Setting("design", "Design", plain(FIRST_DESIGN), read=partial(normal, kind=Design)),
        Setting("brief", "Brief", plain(FREE_PLAY), read=partial(normal, kind=Brief)),
    ),
    scenarios=(
        Scenario(
            name="free-play",
            title="Free play",
            why="Any seed will do: the small shop serves an ordinary day without a failure.",
        ),
        NIGHT,
        *MOVES,
    ),
    actions=(*ACTIONS, *PROCESS_FAULTS, *LINK_FAULTS),
    retired_actions=DUPLICATION,
    requirements=(
        require(
            "stall", "Only a database has replication.", target={"role": ("database", "replica")}
        ),
    ),
    steps=(
        step("slow-database", "Make the database half as fast", "slow", node="database"),
        step("lose-zone", "Lose zone a", "zone_down", zone="a"),
    ),
    invariants=(ObjectivesMet, Accounted, NothingLost, JobsInTime, NoDuplicates, OneLeader),
    figures=FIGURES,
    measures=MEASURES,
    givens=GIVENS,
    dealers=DEALERS,
    constants={"instances_max": INSTANCES_MAX, "warm_us": WARM_US},
    messages=MESSAGES
    | {
        Replicate: {"tone": "append", "shape": "box", "text": "the log of term {term}"},
        Replicated: {"tone": "append", "shape": "ring", "text": "writes stored: {length}"},
        Append: {"tone": "append", "shape": "box", "text": "the log of term {term}"},
        Appended: {"tone": "append", "shape": "ring", "text": "writes stored: {length}"},
        RequestVote: {"tone": "vote", "shape": "dot", "text": "a vote for term {term}?"},
        Vote: {"tone": "vote", "shape": "ring", "text": "granted: {granted}"},
        DesiredState: {"tone": "vote", "shape": "dot", "text": "wanted: {wanted}"},
        LoadReport: {"tone": "vote", "shape": "ring", "text": "ready: {ready}"},
    },
    notes=panels.NOTES,
    labels=panels.LABELS,
    outcomes=panels.OUTCOMES,
    topology=panels.TOPOLOGY,
    panels=panels.PANELS,
    resolve=resolve,
    setup=setup,
    objective=Objective(p99_ms=1_000, failures_percent=1),
)

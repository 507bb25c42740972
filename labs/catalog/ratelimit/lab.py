"""The rate limit lab. What can be set is in `settings`, what can be done in `actions`."""

from labs.catalog.ratelimit.actions import ACTIONS
from labs.catalog.ratelimit.challenges import CHALLENGES
from labs.catalog.ratelimit.clients import GOOD, KINDS
from labs.catalog.ratelimit.figures import FIGURES, SUBJECTS
from labs.catalog.ratelimit.graph import setup
from labs.catalog.ratelimit.invariants import INVARIANTS
from labs.catalog.ratelimit.measures import GIVENS, MEASURES
from labs.catalog.ratelimit.panels import LABELS, OUTCOMES, PANELS, TOPOLOGY
from labs.catalog.ratelimit.scenarios import SCENARIOS
from labs.catalog.ratelimit.settings import SETTINGS
from labs.catalog.ratelimit.watched import SHOWN, Bucket
from labs.engine.definition import Lab, Objective, step
from labs.engine.faults import DUPLICATION, PROCESS_FAULTS, SAMPLED_LINK_FAULTS
from labs.parts import panels
from labs.parts.messages import MESSAGES
from labs.parts.servers.actions import FAIL, SLOW
from labs.parts.servers.occupancy import OCCUPANCY_ROWS

LAB = Lab(
    title="Rate limits",
    version=6,
    summary="Good users, a greedy client and a flood before one gateway or several: which requests "
    "pass, and who is refused.",
    lessons=("8.8",),
    settings=SETTINGS,
    scenarios=SCENARIOS,
    actions=(*ACTIONS, *PROCESS_FAULTS, *SAMPLED_LINK_FAULTS, SLOW, FAIL),
    retired_actions=DUPLICATION,
    steps=(
        step("burst", "Send a burst of 100", "burst"),
        step("flood", "Begin a flood", "send", client="flood", per_s=900),
        step("count-users", "Count by account", "count_by", by="user"),
        step("count-addresses", "Count by address", "count_by", by="address"),
        step(
            "count-alone",
            "Let each gateway count alone",
            "set_switch",
            switch="shared",
            state="off",
        ),
    ),
    subjects=SUBJECTS,
    figures=FIGURES,
    rows={**OCCUPANCY_ROWS, "buckets": list[Bucket]},
    constants={"buckets_shown": SHOWN},
    invariants=INVARIANTS,
    transient=("good-served",),
    challenges=CHALLENGES,
    measures=MEASURES,
    givens=GIVENS,
    messages=MESSAGES,
    labels=LABELS,
    outcomes=OUTCOMES,
    notes=panels.NOTES,
    topology=TOPOLOGY,
    panels=PANELS,
    setup=setup,
    objective=Objective(p99_ms=300, failures_percent=5, of=KINDS[GOOD], who="Good users"),
)

"""Customers order at a counter, and the counter waits for an oven."""

from pathlib import Path

from labs.engine.definition import Lab, Scenario, Step
from labs.engine.events import MetricEvent
from labs.engine.faults import LINK_FAULTS, PROCESS_FAULTS
from labs.engine.goals import Challenge, Goal
from labs.engine.parameters import number
from labs.parts import panels
from labs.parts.actions import ACTIONS
from labs.parts.calling import Policy
from labs.parts.graph import Arrow, Graph, Part, setup_of
from labs.parts.messages import MESSAGES
from labs.parts.users import UsersConfig

PATIENT = Policy(timeout_us=20_000_000)


def setup(parameters):
    graph = Graph(
        parts=(
            Part(name="counter", role="service", workers=50, asks=(Arrow(to="ovens", policy=PATIENT),)),
            Part(name="ovens", role="database", workers=parameters["ovens"], service_us=1_000_000),
        ),
        people={"people": (UsersConfig(rate_per_s=parameters["rate_per_s"]), Arrow(to="counter", policy=PATIENT))},
    )
    return setup_of(graph, metrics_us=panels.METRICS_US, sample_every=1)


class Stopped(Goal):
    watches = (MetricEvent,)
    start = "The ovens are working."

    def observe(self, event, simulation):
        if simulation.processes["ovens"].status == "down":
            self.reach(100, "The ovens are off.", event.seq)


LAB = Lab(
    slug="bakery",
    title="The bakery",
    version=1,
    summary="A counter and its ovens.",
    lessons=(),
    parameters=(number("ovens", "Ovens", 8, 1, 20), number("rate_per_s", "Orders per second", 6, 1, 20)),
    scenarios=(Scenario(name="morning", title="Morning", why="Orders arrive at a steady rate.", seed=3),),
    actions=(*PROCESS_FAULTS, *LINK_FAULTS, *ACTIONS),
    steps=(Step(name="stop-ovens", title="Stop the ovens", action="crash", args={"node": "ovens"}),),
    invariants=(),
    challenges=(
        Challenge(
            name="cold-ovens",
            title="Cold ovens",
            brief="Stop the ovens.",
            goal=Stopped,
            hints=("Click the ovens.",),
            scenario="morning",
            solution=((3_000_000, "crash", {"node": "ovens"}),),
        ),
    ),
    messages=MESSAGES,
    labels=panels.LABELS,
    notes=panels.NOTES,
    topology=panels.topology(("service",), ("database",)),
    panels=(panels.latency("page", "Latency"), panels.STATE, panels.EVENTS),
    setup=setup,
    brief=Path(__file__).with_name("brief.md").read_text(encoding="utf-8"),
)

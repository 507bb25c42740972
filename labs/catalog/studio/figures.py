"""Cold starts: a design that is one function, with so few requests that each can be drawn."""

from labs.catalog.studio.brief import HOURS, Brief, Crowd, Objectives, RequestKind
from labs.catalog.studio.design import Change, Component, Design, Wire, plain
from labs.engine.definition import Objective, Scenario
from labs.engine.figures import Control, Figure, Number, Option

INSTANCES_MAX = 12
P99_MS = 2_000
PEAK_PER_S = 2  # at a load of 100 %
PEOPLE = Component(id="people", part="people", name="Clients")
INVOICES = Brief(
    slug="invoices",
    title="Invoices",
    users=(Crowd(region="washington", peak_per_s=PEAK_PER_S, hours=(100,) * HOURS),),
    requests=(RequestKind(name="invoice", work_ms=100),),
    objectives=Objectives(p99_ms=P99_MS),
    budget_dollars=1_000,
)
ONE_FUNCTION = Design(
    boxes=(
        PEOPLE.having(load_percent=0),
        Component(id="invoices", part="functions", name="Invoices", x=240).having(
            at_once=INSTANCES_MAX
        ),
    ),
    wires=(Wire(id="w1", source="people", target="invoices"),),
)
NIGHT = Scenario(
    name="night",
    title="A function at night",
    parameters={"design": plain(ONE_FUNCTION), "brief": plain(INVOICES)},
    opens_at_us=1_000_000,  # until then, every instance would begin warm
    objective=Objective(p99_ms=P99_MS, failures_percent=1),
    why="Nobody orders anything, so no instance runs. Raise the clients' load to see cold starts.",
)


def offer_load(rate_per_s: int) -> Option:
    people = PEOPLE.having(load_percent=100 * rate_per_s // PEAK_PER_S)
    return Option(
        label=f"{rate_per_s} per second",
        value=rate_per_s,
        action="edit",
        args={"change": plain(Change(boxes=(people,)))},
    )


FIGURES = (
    Figure(
        name="cold-starts",
        title="Cold starts",
        task="Send the function a few orders, then many, then none. Which of them have to wait?",
        alt="A timeline with a row for each instance of a function, which shows when it starts, "
        "works and stays warm.",
        scenario=NIGHT.name,
        controls=(
            Control(
                name="orders",
                kind="slider",
                label="Orders",
                options=tuple(map(offer_load, (0, 1, 5, 20))),
                start=0,
            ),
        ),
        numbers=(
            Number(name="instances", label="Instances"),
            Number(name="cold", label="Cold, last 6 s"),
            Number(name="warm", label="Warm, last 6 s"),
        ),
        status="none",
    ),
)

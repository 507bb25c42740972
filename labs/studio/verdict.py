"""What the judge says of a design. All of it may be shown to the student."""

import msgspec

from labs.catalog.studio.design import Change, Design


class Problem(msgspec.Struct, frozen=True, kw_only=True):
    """`box` or `wire` is where it is marked. One that does not `block` is advice."""

    text: str
    fix_title: str
    fix: Change
    box: str = ""
    wire: str = ""
    blocks: bool = True


class Load(msgspec.Struct, frozen=True):
    """The highest utilisation and the longest queue of a component in one run."""

    peak_percent: int
    queue: int


class ScenarioResult(msgspec.Struct, frozen=True, kw_only=True):
    """The worst run of a scenario, and the objectives that it was held to.

    `seed` and `turn` repeat that run. `credit_percent` is 100 for a scenario that is met, and less
    the further it is missed. `culprit` is the id of the component or wire that `cause` names.
    If no rerun proved a cause, `cause` says so and gives measurements, and there is no culprit.
    `symptom` stands in for a cause that gives the remedy away, until the student asks for a hint.
    `extra_dollars` is what the scenario adds to the bill in its `hours` of a month.
    """

    name: str
    title: str
    met: bool
    text: str
    seed: int
    p99_ms: int
    p99_ms_max: int
    availability_percent: float
    availability_percent_min: float
    lost_writes: int
    late_jobs: int
    anomalies: int = 0  # kinds of duplicates and split brain
    worst_kind: str = ""  # of request, which `availability_percent` is about
    turn: int = 0
    credit_percent: int = 0
    cause: str = ""
    symptom: str = ""
    culprit: str = ""
    hours: int = 0
    extra_dollars: int = 0
    loads: dict[str, Load] = {}  # by the id of a component


class ComponentResult(msgspec.Struct, frozen=True, kw_only=True):
    id: str
    name: str
    part: str
    cost_dollars: int
    why: str
    price: str = ""  # what the cost is made of


class DesignVerdict(msgspec.Struct, frozen=True, kw_only=True):
    """`met`: the objectives, on every scenario. `boxes`: the most expensive first."""

    mark_percent: int = 0
    met: bool = False
    text: str
    cost_dollars: int = 0
    budget_dollars: int
    seeds: tuple[int, ...]
    problems: tuple[Problem, ...] = ()
    days: tuple[ScenarioResult, ...] = ()
    boxes: tuple[ComponentResult, ...] = ()
    measured: dict[str, float] = {}
    trims: tuple[str, ...] = ()  # of a chapter's design above the budget: what it can do without


class Advice(msgspec.Struct, frozen=True, kw_only=True):
    """`steps` are the changes that lead to the repaired `design`, or what would happen with less
    of each component.
    """

    text: str
    steps: tuple[str, ...] = ()
    design: Design | None = None


class Progress(msgspec.Struct, frozen=True, kw_only=True):
    """`days`: those that have ended, and one that is already missed."""

    done: int
    total: int
    text: str
    days: tuple[ScenarioResult, ...]

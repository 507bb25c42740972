"""What an exercise declares. Its folder has `brief.md`, `starter.py` and `reference.py`."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from pathlib import Path
from typing import Any

import msgspec

from labs.engine.definition import Action, Lab
from labs.engine.errors import DefinitionError
from labs.engine.network import LinkSpec
from labs.engine.node import Node
from labs.engine.rng import Rng, seed_of
from labs.engine.simulation import Simulation
from labs.exercises import cluster
from labs.exercises.cases import Call, Case, Draw, Fault, names
from labs.exercises.clients import Client, Function
from labs.exercises.history import History
from labs.exercises.nemeses import Nemesis
from labs.exercises.rules import Rule, keeps_running, well_formed
from labs.sandbox.student.limits import DISK_BYTES_MAX
from labs.sandbox.student.programs import Replacements, Trusted

LINK = LinkSpec(latency_us=10_000, jitter_us=3_000)
STRETCH_US = (15_000_000, 45_000_000)
UPTIME_MS = (3_600_000, 1_000 * 3_600_000)
FAST_FORWARD_HOURS = (8, 16)
LONG = (
    "At the start, all clocks are set many hours ahead. A long wait of varying length is inserted, "
    "and a fault that has begun lasts through it. During the wait, the nodes are fast-forwarded by "
    "more than a day, in which their timers fire thousands of times and every message is lost."
)


def counted(count: int, noun: str) -> str:
    return f"{count} {noun}{'' if count == 1 else 's'}"


@dataclass(frozen=True, slots=True, kw_only=True)
class Test:
    """Cases of one kind, one for each seed."""

    __test__ = False  # not one of pytest's

    name: str
    title: str
    workload: Callable[[Draw], Iterable[Call]] = lambda draw: ()
    text: str = ""  # what the plan cannot tell from the numbers
    nemeses: tuple[Nemesis, ...] = ()
    seeds: int = 5
    nodes: int = 3
    operations: int = 30
    clients: int = 3
    busy_us: int = 3_000_000
    measured: bool = False  # its runs give the figures for the tiers
    fixed: Case | None = None  # in place of drawn cases
    long: bool = False  # see `long_run`

    @property
    def plan(self) -> tuple[str, ...]:
        """What it will do, in sentences."""
        if self.fixed:
            return (self.text,)
        size = (
            f"{counted(self.seeds, 'run')} with {counted(self.nodes, 'node')}, "
            f"{counted(self.clients, 'client')} and {counted(self.operations, 'operation')} "
            f"in {self.busy_us / 1e6:g} s."
        )
        faults = [nemesis.text for nemesis in self.nemeses] or ["There are no faults."]
        measured = "Messages and latency are measured." if self.measured else ""
        return tuple(filter(None, (size, self.text, *faults, LONG if self.long else "", measured)))

    def case(self, seed: int) -> Case:
        if self.fixed:
            return self.fixed
        draw = Draw(
            rng=Rng(seed_of("case", self.name, seed)),
            nodes=names("n", self.nodes),
            clients=names("c", self.clients),
            operations=self.operations,
            busy_us=self.busy_us,
        )
        calls = sorted(self.workload(draw), key=lambda call: call.at_us)
        faults = [fault for nemesis in self.nemeses for fault in nemesis.faults(draw)]
        faults.sort(key=lambda fault: fault.at_us)
        case = Case(seed=seed, nodes=self.nodes, calls=tuple(calls), faults=tuple(faults))
        return stretched(case, draw) if self.long else case


def directed(
    name: str,
    title: str,
    text: str,
    *,
    calls: Sequence[Call],
    faults: Sequence[Fault],
    nodes: int = 3,
    seeds: int = 2,
) -> Test:
    """One schedule. Its seeds change only the message delays and the nodes' random numbers."""
    return Test(
        name=name,
        title=title,
        workload=lambda draw: calls,
        nemeses=(Nemesis(text, lambda draw: faults),),
        seeds=seeds,
        nodes=nodes,
        operations=len(calls),
        clients=len({call.client for call in calls}),
        busy_us=max(call.at_us for call in calls),
    )


def long_run(test: Test, seeds: int = 1) -> Test:
    """Catches a node that works only as long as the other tests last, or that gives up retrying."""
    return replace(test, name="long-run", title="A long run", seeds=seeds, long=True)


def stretched(case: Case, draw: Draw) -> Case:
    """The wait comes at the end of the first fault, or in the middle of the busy time. It has
    several fast-forwards, so that a role such as the leader's can pass to every node in between.
    """
    ends_us = (fault.at_us + fault.lasts_us for fault in case.faults if fault.lasts_us)
    from_us, wait_us = next(ends_us, draw.busy_us // 2), draw.time_us(*STRETCH_US)
    case = case.moved(from_us, wait_us)
    uptime = Fault(0, 0, "clock_skew", {"node": "all", "ms": draw.rng.between(*UPTIME_MS)})
    hours = {"hours": draw.rng.between(*FAST_FORWARD_HOURS)}
    skips = (Fault(from_us + wait_us // 8 * n, 0, "fast_forward", hours) for n in range(2, 6))
    faults = sorted((uptime, *case.faults, *skips), key=lambda fault: fault.at_us)
    return msgspec.structs.replace(case, faults=tuple(faults))


@dataclass(frozen=True, slots=True)
class Tier:
    """Targets for a node that holds. Messages to and from clients do not count."""

    name: str
    messages_per_operation: float
    latency_ms: int  # the 95th percentile


@dataclass(frozen=True, slots=True)
class Wrong:
    """A mistake that the tests must find: the reference with a few replacements."""

    name: str
    breaks: str  # the name of a rule
    replacements: Replacements
    test: str = ""  # that catches it, whatever the seeds; none if only a search does
    ignores: str = ""  # the words of the brief that it goes against


def by_sentence(mistakes: Mapping[str, Iterable[Wrong]]) -> tuple[Wrong, ...]:
    """The keys quote the brief."""
    return tuple(replace(one, ignores=words) for words, some in mistakes.items() for one in some)


def reply_times(history: History) -> list[int]:
    return [one.completed_us - one.invoked_us for one in history.operations if one.outcome]


@dataclass(frozen=True, kw_only=True, eq=False)
class Exercise:
    slug: str
    title: str
    summary: str
    order: int = 0  # on the track
    continues: str = ""  # the slug of the step whose code the student brings along
    version: int = 1  # rises whenever the same source could get another verdict
    lessons: tuple[str, ...] = ()
    brief: str
    starter: Trusted
    reference: Trusted
    hints: tuple[str, ...] = ()
    wrong: tuple[Wrong, ...] = ()

    functions: tuple[Function, ...]
    rules: tuple[Rule, ...]
    tests: tuple[Test, ...]  # the easiest first
    tiers: tuple[Tier, ...] = ()  # the easiest first
    shows_tiers: bool = True  # False if there is nothing to optimise; questions can still name one
    latencies_us: Callable[[History], Iterable[int]] = reply_times
    latency_text: str = "from a request to its reply"

    client: type[Client] = Client
    services: Mapping[str, Callable[[], Node]] = field(default_factory=dict)
    link: LinkSpec | Callable[[str, str], LinkSpec] = LINK
    timeout_us: int = 1_000_000  # of clients
    linger_us: int = 0  # a run goes on at least so long after its last call and fault
    fewest_nodes: int = 2  # that the shrinker tries
    disk_bytes_max: int = DISK_BYTES_MAX
    topology: bool = False  # a module is sent one, as in Maelstrom's workload of the same name
    key_value_stores: bool = False  # nodes may use Maelstrom's seq-kv, lin-kv and lww-kv
    overheard: tuple[str, ...] = ()  # types of the nodes' messages that become facts
    actions: tuple[Action, ...] = ()  # beside the faults
    selectors: Mapping[str, Callable[[Simulation], list[str]]] = field(default_factory=dict)
    notes: Mapping[str, dict[str, Any]] = field(default_factory=dict)  # for facts, as in a Lab
    panels: tuple[dict[str, Any], ...] = ()

    def __post_init__(self) -> None:
        if not self.tests or len({test.name for test in self.tests}) < len(self.tests):
            raise DefinitionError(f"{self.slug} needs tests, each with a name of its own.")
        if self.tiers and not any(test.measured for test in self.tests):
            raise DefinitionError(f"{self.slug} has tiers, so one of its tests must be measured.")
        for wrong in self.wrong:
            self.rule(wrong.breaks)

    @property
    def all_rules(self) -> tuple[Rule, ...]:
        """In the order of precedence: a lack of progress is often the result of lost data."""
        return (keeps_running, well_formed, *sorted(self.rules, key=lambda rule: rule.liveness))

    def rule(self, name: str) -> Rule:
        rules = {rule.name: rule for rule in self.all_rules}
        if name not in rules:
            raise DefinitionError(f"{self.slug} has no rule {name!r}; it has {', '.join(rules)}.")
        return rules[name]

    @cached_property
    def lab(self) -> Lab:
        """What the player needs to show a recording."""
        return cluster.lab_of(self, self.starter, self.tests[0].case(1))


def files(module_file: str) -> dict[str, Any]:
    """`Exercise(**files(__file__))` takes the brief, the starter and the reference beside it."""
    folder = Path(module_file).parent
    return {
        "brief": (folder / "brief.md").read_text(encoding="utf-8"),
        "starter": Trusted(folder / "starter.py"),
        "reference": Trusted(folder / "reference.py"),
    }

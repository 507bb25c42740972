"""Goals: predicates over the event stream, with progress. A lab's challenges are built from them.

A goal sees events as they happen, after the engine did; the consequences of a command come before
its own `fault` event. Its progress never says more than the events prove, and `evidence` names
them. A goal met stays met.

A goal about latency, throughput or errors is a `WindowGoal`. It judges each window of metrics as a
whole, and can ask that something holds for a number of seconds.
"""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, ClassVar

import msgspec

from labs.engine.events import Event, MetricEvent, NoteEvent
from labs.engine.figures import Control

if TYPE_CHECKING:
    from labs.engine.simulation import Simulation

CLUSTER = "cluster"  # as the `figure` of a challenge: the workbench's drawing of the nodes


class Goal:
    """One predicate. `watches` are the event types it is shown; `state` is bounded and is dumped
    with the run.
    """

    watches: ClassVar[tuple[type[Event], ...]]
    start: ClassVar[str] = ""  # what is shown before anything happened

    class State(msgspec.Struct):
        pass

    state: Any

    def __init__(self) -> None:
        self.state = self.State()
        self.percent = 0
        self.text = self.start
        self.evidence: list[int] = []

    def observe(self, event: Event, simulation: Simulation) -> None:
        """Look at one event; call `reach` or `fall_back` where it changes the progress."""
        raise NotImplementedError

    def reach(self, percent: int, text: str, *evidence: int) -> None:
        """Progress is now `percent` (100: met), for this reason."""
        self.percent, self.text = percent, text
        self.evidence = [*self.evidence, *evidence]

    def fall_back(self, percent: int, text: str) -> None:
        """What was reached no longer holds."""
        self.percent, self.text, self.evidence = percent, text, []

    @property
    def met(self) -> bool:
        return self.percent >= 100


class NoteGoal(Goal):
    """A goal that needs only the notes of the nodes."""

    watches: ClassVar[tuple[type[Event], ...]] = (NoteEvent,)

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        """Look at one note; call `reach` or `fall_back` where it changes the progress."""
        raise NotImplementedError

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, NoteEvent)
        self.on_note(event, simulation)


@dataclass(frozen=True, slots=True)
class Window:
    """All metrics of the `span_us` that end at `t_us`. `seq` is the event to give as evidence."""

    seq: int
    t_us: int
    span_us: int
    metrics: Mapping[str, float]

    def __contains__(self, name: str) -> bool:
        return name in self.metrics

    def __getitem__(self, name: str) -> int:
        """A count or a percentile; 0 if nothing was measured."""
        return int(self.metrics.get(name, 0))


class WindowGoal(Goal):
    """A goal that is given whole windows of metrics, whatever the order of their events.

    `cites` names the metrics that matter. A window that has any of them is judged once: the first
    one that it has is the evidence, and the progress is reported right after that metric's event.
    A goal that cites nothing is given every window.

    For "holds for n seconds", call `hold` with each good window and `interrupt` at a bad one.
    """

    watches: ClassVar[tuple[type[Event], ...]] = (MetricEvent,)
    cites: ClassVar[tuple[str, ...]] = ()
    seconds: ClassVar[int] = 5

    class State(msgspec.Struct):
        """The streak of good windows. Only those of the last `seconds` are kept."""

        since: int = 0  # seq of the window that began it
        seqs: tuple[int, ...] = ()
        samples: tuple[tuple[int, ...], ...] = ()

    def judge(self, window: Window, simulation: Simulation) -> None:
        """Look at one window; call `reach` or `fall_back` where it changes the progress."""
        raise NotImplementedError

    def on_event(self, event: Event, simulation: Simulation) -> None:
        """Look at an event of one of the other types in `watches`."""
        raise NotImplementedError

    def cited(self, simulation: Simulation) -> tuple[str, ...]:
        """Override this if `cites` depends on the run."""
        return self.cites

    def observe(self, event: Event, simulation: Simulation) -> None:
        if not isinstance(event, MetricEvent):
            self.on_event(event, simulation)
            return
        metrics = simulation.metrics.closed
        present = (name for name in self.cited(simulation) or metrics if name in metrics)
        if event.name == next(present, None):
            self.judge(Window(event.seq, event.t_us, simulation.metrics_us, metrics), simulation)

    def hold(self, window: Window, *sample: int) -> int:
        """Add a window to the streak, with any numbers for `totals`. Returns the percentage of
        `seconds` that the streak has lasted.
        """
        state, needed = self.state, self.seconds * 1_000_000 // window.span_us
        if not state.seqs:
            state.since = window.seq
        state.seqs = (*state.seqs, window.seq)[-needed:]
        state.samples = (*state.samples, sample)[-needed:]
        return 100 * self.held // needed

    def interrupt(self, why: str = "") -> None:
        """End the streak. With a reason, the progress also falls back to nothing."""
        self.state.seqs = self.state.samples = ()
        if why:
            self.fall_back(0, why)

    @property
    def held(self) -> int:
        """How many windows of the streak are kept."""
        return len(self.state.seqs)

    def totals(self) -> list[int]:
        """Each number given to `hold`, summed over the windows that are kept."""
        return [sum(column) for column in zip(*self.state.samples, strict=True)]


@dataclass(frozen=True, slots=True, kw_only=True)
class Challenge:
    """Something to bring about. `parameters` are what the run starts from; the goal judges its
    events.

    `solution` is one way to do it, in the order of time, as somebody could play it under nearly any
    seed: as with every command that is given before others of a log, what the scenario's script
    would do after the first of them is gone. No browser is told.

    `near_miss` is such a log too: it does much of what the solution does, but not what the title
    asks for, so it must not meet the goal. A lab may leave it out; then nobody checks that.

    A challenge is played in a figure, which `figure`, `controls` and `panels` can adjust.
    """

    name: str
    title: str
    brief: str
    goal: type[Goal]
    hints: tuple[str, ...] = ()
    scenario: str = ""  # the lab's first
    parameters: dict[str, Any] = field(default_factory=dict)
    solution: tuple[tuple[int, str, dict[str, Any]], ...] = ()
    near_miss: tuple[tuple[int, str, dict[str, Any]], ...] = ()
    figure: str = ""  # lends its picture and numbers. By default, the first one of the scenario
    # controls, or the names of live settings and actions. By default, those that the two logs use
    controls: tuple[Control | str, ...] = ()
    panels: tuple[str, ...] = ()  # the titles of the lab's panels that it needs


@dataclass(frozen=True, slots=True, kw_only=True)
class Switch:
    """A single rule that can be turned off (a bool parameter of that name, true by default), and a
    run that shows what it was for. It follows from a `Setting` that has `without`.

    `exposed_by` is the checker that fires under this seed and script with the rule off, and does
    not with it on.
    """

    name: str
    title: str
    text: str
    exposed_by: str
    seed: int
    until_us: int
    parameters: dict[str, Any] = field(default_factory=dict)
    script: tuple[tuple[int, str, dict[str, Any]], ...] = ()

"""For the tests of labs: drive one node by hand, or play a whole run and see what its
checkers say.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from math import inf
from typing import Any

from labs.engine.chunks import Chunk, Run
from labs.engine.commands import Command
from labs.engine.definition import Lab
from labs.engine.events import CheckEvent, Event, GoalEvent, MetricEvent, NoteEvent
from labs.engine.goals import Challenge
from labs.engine.histories import CHECKERS, check_run
from labs.engine.measures import Measured, Moment, Table, Unclear, replay
from labs.engine.node import Context, Node
from labs.engine.simulation import Simulation

type ScriptEntry = tuple[int, str, dict[str, Any]]  # at_us, action, args
Script = Iterable[ScriptEntry]

RUNS_MAX = 25  # clear ones, among which `agree` looks for different answers


@dataclass(frozen=True)
class Played:
    """A run, with all its events so far."""

    run: Run
    events: list[Event] = field(default_factory=list)
    commands: Sequence[Command] = ()

    @classmethod
    def start(cls, lab: Lab, script: Script, parameters: Mapping[str, Any], seed: int) -> Played:
        return cls(Run(Simulation(lab, parameters, seed)), commands=commands_of(script))

    def chunks(self, until_us: float) -> Iterator[Chunk]:
        """Play on, a chunk at a time, until one ends at or after `until_us`."""
        while self.run.frontier_us < until_us and not self.run.finished:
            chunk = self.run.next_chunk(self.commands)
            self.events.extend(self.simulation.events)
            yield chunk

    def advance(self, until_us: float, done: Callable[[], object] = lambda: False) -> Played:
        """Play on to `until_us`, or to the end of the chunk after which `done()` is true."""
        any(done() for _ in self.chunks(until_us))
        return self

    def advance_to_violation(self, checker: str, until_us: float) -> Played:
        """A history checker has no verdict before the end, so for one the whole run is played."""
        invariants = [one for one in self.simulation.invariants if one.name == checker]
        return self.advance(until_us, lambda: any(one.violated for one in invariants))

    @property
    def simulation(self) -> Simulation:
        return self.run.simulation

    def notes(self, name: str) -> list[NoteEvent]:
        return [e for e in self.events if isinstance(e, NoteEvent) and e.name == name]

    def series(self, name: str, after_us: int = 0, until_us: float = inf) -> list[float]:
        """The values of a metric, of the windows that end in this span."""
        metrics = (e for e in self.events if isinstance(e, MetricEvent) and e.name == name)
        return [e.value for e in metrics if after_us < e.t_us <= until_us]

    def violations(self) -> dict[str, str]:
        """Checker -> what it said, of all that fired; the history checkers too, where the lab has
        any, by their titles.
        """
        found = {
            e.checker: e.text for e in self.events if isinstance(e, CheckEvent) and not e.holds
        }
        lab = self.simulation.lab
        for name in lab.history_checkers():
            verdict, _ = check_run(name, self.events, lab.effects)
            if verdict.outcome == "violated":
                found[CHECKERS[name].title.lower()] = verdict.text
        return found

    def goal(self, challenge: str) -> float:
        """The progress of a challenge at the end, 0..1."""
        return next(
            (
                e.progress
                for e in reversed(self.events)
                if isinstance(e, GoalEvent) and e.challenge == challenge
            ),
            0.0,
        )


def play(
    lab: Lab,
    until_us: int,
    script: Script = (),
    parameters: Mapping[str, Any] | None = None,
    seed: int = 7,
) -> Played:
    """Play a run of the lab from its start to `until_us` (rounded up to a chunk). The script may be
    in any order of time.
    """
    return Played.start(lab, script, parameters or {}, seed).advance(until_us)


def play_until(
    checker: str,
    lab: Lab,
    until_us: int,
    script: Script = (),
    parameters: Mapping[str, Any] | None = None,
    seed: int = 7,
) -> tuple[set[str], int]:
    """Play until this checker fires, at most to `until_us` (rounded up to a chunk): what fired, and
    how many handlers failed with an exception. A history checker is asked at the end.
    """
    played = Played.start(lab, script, parameters or {}, seed)
    played.advance_to_violation(checker, until_us)
    return set(played.violations()), len(played.notes("failed"))


def attempt(
    lab: Lab,
    challenge: Challenge,
    deeds: Script,
    until_us: int,
    seed: int | None = None,
) -> float:
    """How far somebody gets who does this, in the order of time, in a run of the challenge; the
    seed is the scenario's, else this one.
    """
    return play_challenge(lab, challenge, deeds, until_us, seed).goal(challenge.name)


def play_challenge(
    lab: Lab, challenge: Challenge, script: Script, until_us: int, seed: int | None = None
) -> Played:
    """The run of an `attempt`. It ends with the chunk in which the goal is met."""
    scenario, script = lab.scenario(challenge.scenario), tuple(script)
    kept = [entry for entry in scenario.script if not script or entry[0] <= script[0][0]]
    parameters = scenario.parameters | challenge.parameters
    seed = scenario.seed if seed is None else seed
    played = Played.start(lab, [*kept, *script], parameters, seed)
    return played.advance(until_us, lambda: played.simulation.goals[challenge.name].met)


def commands_of(script: Script) -> list[Command]:
    """The log of a script, which may be in any order of time."""
    return [
        Command(i + 1, *entry) for i, entry in enumerate(sorted(script, key=lambda entry: entry[0]))
    ]


def look(
    lab: Lab,
    measure: tuple[str, int],
    shows: Iterable[tuple[str, int]],
    seed: int,
    scenario: str,
    script: Script = (),
    **parameters: Any,
) -> tuple[Measured, dict[str, Table], str]:
    """What a question would find in this run: what is measured, the tables it shows by name, the
    run's digest. Raises Unclear.
    """
    chosen = lab.scenario(scenario)
    tables: dict[str, Table] = {}
    found: list[Measured] = []
    givens, measures = (
        {one.name: one for one in lab.givens},
        {one.name: one for one in lab.measures},
    )

    def at(at_us: int) -> Callable[[Moment], None]:
        def take(moment: Moment) -> None:
            tables.update(
                {name: givens[name].show(moment) for name, shown_us in wanted if shown_us == at_us}
            )
            if measure[1] == at_us:
                found.append(measures[measure[0]].take(moment))

        return take

    wanted = list(shows)
    looks = {at_us: at(at_us) for at_us in {measure[1], *(shown_us for _, shown_us in wanted)}}
    digest = replay(
        lab, chosen.parameters | parameters, seed, commands_of([*chosen.script, *script]), looks
    )
    return found[0], tables, digest


def clear(
    count: int, lab: Lab, *args: Any, **parameters: Any
) -> Iterator[tuple[Measured, dict[str, Table]]]:
    """The first so many runs, by seed, that give a clear answer; at least one in five does.
    Arguments as of `look`, without the seed.
    """
    found = 0
    for seed in range(5 * count):
        try:
            measured, tables, _ = look(lab, args[0], args[1], seed, *args[2:], **parameters)
        except Unclear:
            continue
        yield measured, tables
        found += 1
        if found == count:
            return
    raise AssertionError(f"{found} of {5 * count} runs give a clear answer; {count} were expected")


def agree(
    lab: Lab,
    solve: Callable[[dict[str, Table]], object],
    *question: Any,
    runs: int = 10,
    least: int = 3,
    off: float = 0,
    check: Callable[[Measured], None] = lambda measured: None,
    **parameters: Any,
) -> set[str]:
    """Assert that `solve` works out the measured answer from the tables alone, to within `off`, in
    at least `runs` runs with at least `least` different answers. Returns those answers. The
    question is given as for `clear`, and `check` may assert more about each measurement.
    """
    found: list[str] = []
    for measured, tables in clear(max(runs, RUNS_MAX), lab, *question, **parameters):
        solved = str(solve(tables))
        near = off and abs(float(solved) - float(measured.value)) <= off
        assert solved == measured.value or near, (solved, measured, tables)
        if measured.options:
            of_rows = (str(len(measured.rows)), ", ".join(measured.rows))  # a count, or a set
            assert measured.value in (*measured.options, *of_rows), measured
        check(measured)
        found.append(measured.value)
        if len(found) >= runs and len(set(found)) >= least:
            return set(found)
    raise AssertionError(f"Expected {least} different answers; got {found}.")


class RecordingContext(Context):
    """A context without a cluster: remembers instead of doing. `random` gives the middle of what it
    is asked for.
    """

    __slots__ = (
        "cancelled",
        "clock_us",
        "completed",
        "invoked",
        "notes",
        "sent",
        "syncs",
        "timers",
    )

    def __init__(self, me: str, peers: tuple[str, ...]) -> None:
        self.me, self.peers = me, peers
        self.clock_us = 0
        self.sent: list[tuple[str, Any]] = []
        self.timers: dict[str, int] = {}
        self.notes: list[tuple[str, dict[str, Any]]] = []
        self.syncs = 0
        self.invoked: list[tuple[str, str, Any]] = []  # an operation's id is its place, from 1
        self.completed: list[tuple[int, str, Any]] = []

    @property
    def now_us(self) -> int:
        return self.clock_us

    @property
    def monotonic_us(self) -> int:
        return self.clock_us

    def random(self, low: int, high: int) -> int:
        return (low + high) // 2

    def random_bits(self) -> int:
        return self.random(0, 2**64 - 1)

    def send(self, dst: str, body: Any) -> None:
        self.sent.append((dst, body))

    def set_timer(self, timer: str, delay_us: int) -> None:
        self.timers[timer] = delay_us

    def cancel_timer(self, timer: str) -> None:
        self.timers.pop(timer, None)

    def sync(self) -> None:
        self.syncs += 1

    def measure(self, name: str, value: int) -> None:
        pass

    def share(self, name: str, part: int, whole: int) -> None:
        pass

    def invoke(self, f: str, key: str, value: Any) -> int:
        self.invoked.append((f, key, value))
        return len(self.invoked)

    def complete(self, operation: int, outcome: str, value: Any = None) -> None:
        self.completed.append((operation, outcome, value))

    def note(self, name: str, **fields: Any) -> None:
        self.notes.append((name, fields))

    def taken(self) -> list[tuple[str, Any]]:
        """What was sent since the last look."""
        sent, self.sent = self.sent, []
        return sent


def receive(node: Node, ctx: RecordingContext, src: str, body: Any) -> list[tuple[str, Any]]:
    """Hand a message to a node; what it sent in answer."""
    ctx.taken()
    node.on_message(src, body, ctx)
    return ctx.taken()

"""A failing run as a short story: about a dozen steps, with the others folded between them.

`steps` finds the steps of a run, `memory` what they changed, `choice` those that tell the failure,
`wording` their rows, and `listing` the code beside them.

A story is made after the verdict, and never changes it.
"""

from collections.abc import Iterable, Sequence
from contextlib import suppress
from itertools import islice
from math import inf

import msgspec

from labs.engine.events import CheckEvent, Event
from labs.exercises.case_run import CaseRun, TimeLimit
from labs.exercises.definition import Exercise
from labs.exercises.story.choice import choose_steps, find_evidence
from labs.exercises.story.listing import choose_lines
from labs.exercises.story.memory import follow_memory
from labs.exercises.story.model import CLIENTS, Part, Row, Story
from labs.exercises.story.steps import Run, Step
from labs.exercises.story.wording import Narrator, summarise
from labs.exercises.verdicts import Counterexample
from labs.sandbox.student.node import StudentNode
from labs.sandbox.student.programs import Interrupted, Source, Trusted
from labs.sandbox.student.tracing import Trace, TracedStep

__all__ = ["TRACING_S_MAX", "Story", "tell_story", "trace_story"]

TRACING_S_MAX = 45
EVENTS_MAX = 40_000  # before the violation
FOLDED_ROWS_MAX = 400
STORY_BYTES_MAX = 1 << 20


def trace_story(
    exercise: Exercise, source: Source, found: Counterexample, time_limit: TimeLimit
) -> Story | None:
    """The story with all its detail, from one more run. None if that run exceeds the limits of a
    trace, or does not end in the same violation.
    """
    source = source.text if isinstance(source, Trusted) else source
    run, traced = CaseRun(exercise, source, found.case, time_limit, watching=True), Trace()
    for node in run.nodes:
        if isinstance(node, StudentNode):
            node.trace = traced
    with suppress(Interrupted):
        events = cut(run.events(), found.at_us, found.rule)
        if events and tuple(getattr(events[-1], "evidence", ())) == found.evidence:
            text = source if isinstance(source, str) else ""
            story = build(exercise, events, traced.steps, text, time_limit)
            if len(msgspec.json.encode(story)) <= STORY_BYTES_MAX:
                return story
    return None


def tell_story(exercise: Exercise, events: Iterable[Event], at_us: int) -> Story | None:
    """The story that a run's events tell alone. None without a violation at that moment."""
    found = cut(events, at_us)
    return build(exercise, found, (), "", TimeLimit(inf)) if found else None


def cut(events: Iterable[Event], at_us: int, rule: str = "") -> list[Event]:
    """The events up to the violation."""
    kept = []
    for event in islice(events, EVENTS_MAX):
        kept.append(event)
        if isinstance(event, CheckEvent) and event.t_us == at_us and rule in ("", event.checker):
            return kept
    return []


def build(
    exercise: Exercise,
    events: list[Event],
    traced: Sequence[TracedStep],
    source: str,
    time_limit: TimeLimit,
) -> Story:
    run = Run(events, traced)
    check, accesses, evidence = (
        run.check,
        follow_memory(run.steps, source, time_limit),
        find_evidence(run),
    )
    narrator = Narrator(run, accesses, evidence, exercise)
    chosen = choose_steps(run, accesses, evidence, exercise.lab.actions)
    gaps: list[list[Step]] = [[]]
    for step in run.steps:
        if step in chosen:
            gaps.append([])
        else:
            gaps[-1].append(step)
    rows = [narrator.tell(step) for step in run.steps if step in chosen]
    away = narrator.list_away(Step(t_us=check.t_us, kind="violation", order=check.seq))
    title = "The tests notice the violation"
    rows.append(Row(t_us=check.t_us, kind="violation", title=title, away=away))
    room = share_rows([len(gap) for gap in gaps])
    parts = tuple(
        Part(
            folded=tuple(map(narrator.tell, gap[-room:])),
            folded_count=len(gap),
            summary=summarise(gap) if gap else "",
            row=row,
        )
        for gap, row in zip(gaps, rows, strict=True)
    )
    lines = choose_lines(source, run.steps, rows)
    return Story(lanes=list_lanes(parts), parts=parts, open_lines=lines)


def share_rows(sizes: list[int]) -> int:
    """The most rows that one fold may keep."""
    fitting = (
        n
        for n in range(FOLDED_ROWS_MAX, 0, -1)
        if sum(min(n, size) for size in sizes) <= FOLDED_ROWS_MAX
    )
    return next(fitting, 1)


def list_lanes(parts: Sequence[Part]) -> tuple[str, ...]:
    """The clients, the student's nodes and the services."""
    rows = [row for part in parts for row in (*part.folded, part.row)]
    lanes = {lane for row in rows for lane in row.lanes}
    lanes |= {lane for row in rows for arrow in row.arrows for lane in (arrow.src, arrow.dst)}
    return tuple(sorted(lanes, key=lambda lane: (lane != CLIENTS, not lane[1:].isdigit(), lane)))

"""A verdict as lines for a terminal. They hold no timings, so equal verdicts give equal lines."""

from collections.abc import Iterator
from contextlib import suppress
from math import inf

from labs.engine import text_log
from labs.engine.events import TimerEvent
from labs.exercises.case_run import CaseRun, TimeLimit
from labs.exercises.definition import Exercise, counted
from labs.exercises.judge import size_of
from labs.exercises.story import Story, tell_story, trace_story
from labs.exercises.story.text import list_lines
from labs.exercises.verdicts import Counterexample, ExerciseVerdict
from labs.sandbox.student.programs import Interrupted, Source
from labs.sandbox.student.protocol import sanitized

STATUS = {"holds": 0, "violated": 1, "unknown": 3}
RESULTS = {"holds": "Passed", "violated": "Failed", "unknown": "Unknown", "not run": "Not run"}
LINE_CHARACTERS_MAX = 10_000


def describe(
    exercise: Exercise, verdict: ExerciseVerdict, story: Story | None = None, source: str = ""
) -> str:
    """Without control characters, because a verdict quotes the node."""
    lines = list(_list_lines(exercise, verdict))
    if story:
        lines += ("\nHow it failed:", *list_lines(story, source))
    if mistake := verdict.mistake:
        lines += (
            f"\nLook at line {mistake.place or mistake.line}:",
            f"    {mistake.code}",
            mistake.text,
        )
    return "\n".join(sanitized(line, LINE_CHARACTERS_MAX) for line in lines)


def _list_lines(exercise: Exercise, verdict: ExerciseVerdict) -> Iterator[str]:
    if error := verdict.syntax_error:
        yield from filter(None, (verdict.text, error.listing))
        return
    for test in verdict.tests:
        yield f"{RESULTS[test.outcome]:8} {test.title}"
    yield f"\n{verdict.text}"
    if (figures := verdict.figures) and exercise.tiers and exercise.shows_tiers:
        yield (
            f"{figures.messages_per_operation:g} messages per operation, latency "
            f"{figures.latency_ms} ms: {verdict.tier or 'no tier'}."
        )
    if found := verdict.counterexample:
        yield (
            f"The rule {found.rule} breaks at {found.at_us / 1e6:.3f} s with seed "
            f"{found.case.seed}, {size_of(found.case)} "
            f"(shrunk from {counted(found.shrunk_from[0], 'operation')})."
        )
        for line in found.traceback.splitlines():
            yield f"  {line}"


def explain(exercise: Exercise, source: Source, verdict: ExerciseVerdict) -> str:
    """The verdict with the story of its counterexample, for which that runs again."""
    found, story = verdict.counterexample, None
    if found and not (story := trace_story(exercise, source, found, TimeLimit(inf))):
        run = CaseRun(exercise, source, found.case, TimeLimit(inf), watching=True)
        with suppress(Interrupted):
            story = tell_story(exercise, run.events(), found.at_us)
    return describe(exercise, verdict, story, source if isinstance(source, str) else "")


def trace(exercise: Exercise, source: Source, found: Counterexample) -> Iterator[str]:
    """The events that lead to the violation."""
    for event in CaseRun(exercise, source, found.case, TimeLimit(inf), watching=True).events():
        if not isinstance(event, TimerEvent) and event.t_us <= found.at_us:
            yield sanitized(text_log.line(exercise.lab, event))

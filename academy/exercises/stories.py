"""The story of a submission's failure: stored by the worker, or else told from the recording.

A submission for a mark has neither a recording nor a story.
"""

import logging
from typing import Any

import msgspec

from academy.exercises.models import Submission
from labs.exercises import registry
from labs.exercises.case_run import TimeLimit
from labs.exercises.story import TRACING_S_MAX, Story, tell_story, trace_story
from labs.exercises.story.listing import split_blocks
from labs.exercises.story.model import Row
from labs.exercises.verdicts import Counterexample
from labs.runs import recordings
from labs.sandbox.student.programs import Source
from lessons.questions.programs import find_module

LISTED_LINES_MAX = 5000
LANE_EM = 2.6

logger = logging.getLogger(__name__)


def record_story(submission: Submission, source: Source, found: Counterexample) -> None:
    row = submission.while_open
    time_limit = TimeLimit(TRACING_S_MAX, lambda: not row.exists())
    try:
        story = trace_story(registry.find(submission.slug), source, found, time_limit)
    except Exception:  # the verdict stands without it
        logger.exception("The story of submission %s failed", submission.pk)
    else:
        if story:
            row.update(story=msgspec.to_builtins(story))


def read_story(submission: Submission) -> Story | None:
    example = submission.verdict.get("counterexample")
    if not example or not submission.run_id:
        return None
    if submission.story:
        return msgspec.convert(submission.story, Story)
    events = (event for span in recordings.spans(submission.run_id) for event in span.events)
    return tell_story(registry.find(submission.slug), events, example["at_us"])


def lay_out(submission: Submission) -> dict[str, Any]:
    """The context of `exercises/parts/story.html`."""
    story, source = read_story(submission), submission.source
    if story is None:
        return {}
    centres = {lane: f"{(at + 0.5) / len(story.lanes):.1%}" for at, lane in enumerate(story.lanes)}

    def place(row: Row) -> dict[str, Any]:
        return {
            "row": row,
            "lanes": [(x, lane in row.away, lane in row.lanes) for lane, x in centres.items()],
            "arrows": [
                (centres[one.src], centres[one.dst], 9 + 7 * at, one.is_lost)
                for at, one in enumerate(row.arrows[:4])
            ],
        }

    parts, away = [], place(Row(t_us=0, kind="fold", title=""))
    for part in story.parts:
        parts.append((part, away, [place(row) for row in part.folded], place(part.row)))
        away = place(Row(t_us=0, kind="fold", title="", away=part.row.away))
    is_listed = not find_module(source) and source.count("\n") < LISTED_LINES_MAX
    return {
        "story": story,
        "parts": parts,
        "centres": centres,
        "lanes_width": f"{max(1, len(story.lanes)) * LANE_EM:.1f}em",
        "blocks": split_blocks(source) if is_listed else [],
    }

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
from labs.exercises.story.lanes import lay_out_lanes
from labs.exercises.story.listing import split_blocks
from labs.exercises.verdicts import Counterexample
from labs.runs import recordings
from labs.sandbox.student.programs import Source
from lessons.questions.programs import find_module

LISTED_LINES_MAX = 5000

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
    is_listed = not find_module(source) and source.count("\n") < LISTED_LINES_MAX
    blocks = split_blocks(source) if is_listed else []
    return {"story": story, "blocks": blocks, **lay_out_lanes(story)}

"""Markers on the timeline, so that a player can jump to what happened without loading all chunks.

Beside each chunk, a worker stores the events that get a marker: faults, violations, reached goals,
and the notes that the lab declares with `mark` or that a figure names as moments. The browser
receives them in a `marks` frame.
"""

from functools import cache
from typing import Any

import msgspec

from labs.engine.definition import Lab
from labs.engine.events import CheckEvent, Event, FaultEvent, GoalEvent, NoteEvent

NOTES_PER_CHUNK_MAX = 40  # a flood of notes leaves markers for its beginning

MARKING = frozenset({NoteEvent, CheckEvent, FaultEvent, GoalEvent})
_encode = msgspec.json.Encoder().encode


def encoded(events: list[Event], lab: Lab) -> bytes:
    """The markers among a chunk's events, as a JSON list of rows."""
    # most events are of other kinds
    markers = [event for event in events if type(event) in MARKING and is_marker(event, lab)]
    notes = [event for event in markers if isinstance(event, NoteEvent)]
    left_out = {event.seq for event in notes[NOTES_PER_CHUNK_MAX:]}
    return _encode([event for event in markers if event.seq not in left_out])


def is_marker(event: Event, lab: Lab) -> bool:
    if isinstance(event, NoteEvent):
        note = lab.notes.get(event.name)
        return bool(note and note.get("mark")) or event.name in list_moment_names(lab)
    if isinstance(event, CheckEvent):
        return not event.holds
    return isinstance(event, FaultEvent) or (isinstance(event, GoalEvent) and event.progress >= 1)


@cache
def list_moment_names(lab: Lab) -> frozenset[str]:
    """The names in its figures' `moments`. An archived lab may be older than that field."""
    named = [getattr(figure, "moments", {}) for figure in getattr(lab, "figures", ())]
    return frozenset(name for moments in named for name, label in moments.items() if label)


def effective(stored: dict[int, tuple[int, Any]]) -> list[tuple[int, int, Any]]:
    """Of `{index: (revision, rows)}` those that no newer revision has replaced, as `(index,
    revision, rows)` in order.

    A rewind replaces its chunk and all after it, so a chunk stands where no chunk before it is of a
    newer revision.
    """
    kept, newest = [], 0
    for index, (revision, rows) in sorted(stored.items()):
        newest = max(newest, revision)
        if revision == newest:
            kept.append((index, revision, rows))
    return kept

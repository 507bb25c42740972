"""The rules of two sources. Only words in quotation marks are theirs.

Fowler: "Event Sourcing", martinfowler.com, 2005.
Dataflow: Akidau et al., "The Dataflow Model", VLDB 2015.
"""

import pytest

from labs.catalog.streams import LAB
from labs.catalog.streams.messages import Events, Payment
from labs.engine.testing import RecordingContext, play

pytestmark = pytest.mark.quick

S = 1_000_000


def projection(*script, **parameters):
    played = play(LAB, 8 * S, script, {"readers": "accounts", **parameters})
    assert played.violations() == {}
    return played


def stream(*times, **parameters):
    """The stream's state after these event times, in seconds; they are Ana's unless named."""
    given = LAB.check_parameters({"window_s": 10, "allowance_ms": 4000, **parameters})
    node, ctx = LAB.setup(given).nodes["stream"], RecordingContext("stream", ())
    ctx.clock_us = 95 * S
    node.on_start(ctx)
    for time in times:
        account, second = time if isinstance(time, tuple) else ("Ana", time)
        payment = Payment(account, 0, second * 1000, "deposit", 5, 0)
        node.on_message("log", Events("follow", node.disk.position, (payment,), 0, 0), ctx)
    return node.disk


def counts(disk):
    return [(one.start_ms // 1000, one.end_ms // 1000, one.count) for one in disk.windows]


def test_a_complete_rebuild_gives_the_same_state_and_no_new_mail():
    """Fowler, How it Works: "discard the application state completely"; External Updates."""
    plain, rebuilt = projection(), projection((S, "rebuild", {}))
    assert rebuilt.notes("replay_began")[0].fields["event"] == 1
    for id in ("totals", "mail"):
        assert rebuilt.simulation.processes[id].snapshot == plain.simulation.processes[id].snapshot


@pytest.mark.parametrize(("event", "count", "ana"), [(2, 2, 60), (10, 0, 95), (11, 1, 75)])
def test_a_temporal_query_replays_up_to_an_event(event, count, ana):
    """Fowler, How it Works: "determine the application state at any point in time"."""
    (note,) = projection((S, "look_back", {"event": event})).notes("looked_back")
    assert note.fields["count"] == count
    assert note.fields["balances"].startswith(f"Ana {ana} €")


@pytest.mark.parametrize(("every", "first"), [(10, 21), (0, 1)])
def test_after_a_crash_only_the_events_after_the_snapshot_are_replayed(every, first):
    """Fowler, Application State Storage: "Should it crash it replays the events from the overnight
    store".
    """
    played = projection(
        (S, "crash", {"node": "totals"}), (2 * S, "restart_all", {}), snapshot_every=every
    )
    assert played.notes("replay_began")[0].fields["event"] == first
    assert played.notes("caught_up")


def test_an_event_is_in_one_tumbling_window_and_in_several_sliding_ones():
    """Dataflow, section 1.2: "Sliding windows are defined by a window size and slide period"."""
    assert counts(stream(9, 10)) == [(0, 10, 1), (10, 20, 1)]
    assert counts(stream(12, shape="sliding")) == [(5, 15, 1), (10, 20, 1)]


def test_an_event_between_two_sessions_of_its_key_merges_them():
    """Dataflow, section 2.2: if windows overlap, the strategy "merges them into a single new,
    larger session".
    """
    sessions = {"shape": "session", "pause_ms": 3000}
    assert counts(stream(1, 5, ("Ben", 3), **sessions)) == [(1, 4, 1), (3, 6, 1), (5, 8, 1)]
    assert counts(stream(1, 5, 3, **sessions)) == [(1, 8, 3)]


def test_by_processing_time_a_replay_puts_everything_into_one_window():
    """Dataflow, section 1.3: event time "essentially never changes, but processing time changes
    constantly".
    """
    assert counts(stream(1, 11, 21, event_time=False)) == [(90, 100, 3)]


def test_a_window_closes_when_the_watermark_reaches_its_end():
    """Dataflow, section 2.3: a trigger decides "when in processing time the results of groupings
    are emitted". Section 2.4 shows the trigger at the watermark.
    """
    assert not stream(8, 13).windows[0].closed_ms
    assert stream(8, 14).windows[0].closed_ms


def test_a_watermark_can_be_too_fast():
    """Dataflow, section 2.3: "there may be late data that arrives behind the watermark". These are
    the four events of the table in lesson 8.4.
    """
    disk = stream(12, 8, 15, 7)
    assert [fate for *_, fate in disk.arrivals] == ["counted"] * 3 + ["dropped"]
    assert disk.watermark_ms == 11_000
    assert stream(12, 8, 15, 7, allowance_ms=8000).late == 0


def test_a_watermark_can_be_too_slow():
    """Dataflow, section 2.3: it "can be held back for the entire pipeline by a
    single slow datum".
    """
    assert stream(("Ben", 5), 30, per_phone=True, ignore_idle=False).watermark_ms == 1000
    assert stream(("Ben", 5), 30, per_phone=True).watermark_ms == 26_000


def test_a_late_event_refines_the_result_while_the_window_is_kept():
    """Dataflow, section 2.3, the accumulating mode: "later results become a refinement of previous
    results".
    """
    assert counts(stream(8, 15, 7, late_events="update"))[0] == (0, 10, 2)
    assert stream(8, 60, 7, late_events="update").dropped == 1

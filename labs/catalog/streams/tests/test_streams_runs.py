"""Whole runs: limits, refusals, and the answers to questions."""

from decimal import Decimal

import pytest

from labs.catalog.streams import LAB, log, phone
from labs.engine.events import FaultEvent
from labs.engine.testing import clear, play

pytestmark = pytest.mark.quick

S = 1_000_000


def test_a_full_log_says_so_and_the_phones_stop_paying(monkeypatch):
    monkeypatch.setattr(log, "EVENTS_MAX", 30)
    monkeypatch.setattr(phone, "OUTBOX_MAX", 3)
    played = play(LAB, 16 * S)
    assert len(played.notes("log_full")) == 1
    assert len(played.simulation.operations) == 6
    assert played.violations() == {}


def test_a_request_that_cannot_be_met_is_refused_in_words():
    script = [
        (1, "recount", {}),
        (2, "look_back", {"event": 99}),
        (3, "crash", {"node": "Ana"}),
        (4, "tunnel", {}),
    ]
    events = play(LAB, S, script, {"readers": "accounts"}).events
    refused = [one.name for one in events if isinstance(one, FaultEvent) and "Nothing" in one.text]
    assert refused == ["recount", "look_back", "tunnel"]


def test_the_balance_follows_from_the_tables():
    shows = [("snapshot", 7 * S), ("events", 7 * S)]
    for measured, tables in clear(10, LAB, ("balance", 7 * S), shows, "accounts"):
        position, total, _ = map(int, tables["snapshot"].rows[0])
        for number, account, kind, amount, fee in tables["events"].rows:
            if int(number) > position and account == "Ana":
                total += int(amount) * (-1 if kind == "purchase" else 1) - int(fee)
        assert measured.value == str(total)


def solve(arrivals):
    """For windows of 4 s and an allowance of 1 s."""
    found = {"watermark": 0, "late": 0, "first-result": 0}
    for at in (Decimal(row[2]) for row in arrivals.rows):
        late = (at // 4 + 1) * 4 <= found["watermark"]
        found["late"] += late
        found["first-result"] += at < 4 and not late
        found["watermark"] = max(found["watermark"], at - 1)
    return found


@pytest.mark.parametrize("name", ["watermark", "late", "first-result"])
def test_the_numbers_of_the_stream_follow_from_the_arrivals(name):
    runs = list(clear(10, LAB, (name, 9 * S), [("arrivals", 9 * S)], "tunnel", delay_ms=4000))
    for measured, tables in runs:
        assert Decimal(measured.value) == solve(tables["arrivals"])[name]
    assert len({measured.value for measured, _ in runs}) >= 3


def test_there_is_no_result_latency_before_the_first_result():
    played = play(LAB, 5 * S, (), {"readers": "counters", "allowance_ms": 8000})
    stream, batch = (played.simulation.processes[id] for id in ("stream", "batch"))
    assert (stream.snapshot["waited_ms"], batch.snapshot["waited_ms"]) == (None, None)
    played.advance(16 * S)
    assert stream.snapshot["waited_ms"] >= 8000 and batch.snapshot["waited_ms"] > 0

"""The table of the time to converge for each fan-out."""

import pytest

from labs.catalog.gossip import LAB
from labs.catalog.gossip.config import S
from labs.catalog.gossip.spread import NeverForgets
from labs.engine.events import MessageEvent
from labs.engine.testing import play

pytestmark = pytest.mark.quick

LIKE, WIDER = ("like", {"node": "n2"}), ("set_fan_out", {"fan_out": 4})
TRIALS = [(S // 2, *LIKE), (8 * S, *WIDER), (8_100_000, *LIKE), (12_500_000, *LIKE)]


def run(deeds):
    return play(LAB, 16 * S, deeds, {"nodes": 5, "fan_out": 1, "editing_ms": 0, "latency_ms": 100})


def table(played):
    (panel,) = (one for one in LAB.panels if one["title"] == "Fan-out")
    return played.simulation.processes["n1"].snapshot[panel["rows"]]


def test_each_fan_out_has_one_row_that_survives_a_power_loss():
    played = run([*TRIALS, (15 * S, "power_loss", {"node": "n1"})])
    slow = played.notes("converged")[0].fields["seconds"] + " s"
    assert table(played) == ((1, slow, slow, 1), (4, "0.8 s", "0.6 s", 2))


def test_a_change_that_spread_under_two_fan_outs_is_left_out():
    played = run([(S // 2, *LIKE), (1_200_000, *WIDER)])
    assert played.notes("converged")
    assert not table(played)


def test_the_nodes_send_the_same_messages_without_the_table(monkeypatch):
    def sent():
        messages = (one for one in run(TRIALS).events if isinstance(one, MessageEvent))
        return [(one.t_us, one.src, one.dst, one.body) for one in messages]

    with_table = sent()
    monkeypatch.setattr(NeverForgets, "show_times", lambda *_: None)
    assert sent() == with_table

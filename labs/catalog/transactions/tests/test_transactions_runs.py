"""Whole runs: dumps, ten minutes, and every step in every story."""

import pytest

from labs.catalog.transactions import LAB
from labs.catalog.transactions.tests.contract import SAFE, trouble
from labs.engine.actions import at
from labs.engine.dump import dump, load
from labs.engine.testing import commands_of, play

pytestmark = pytest.mark.quick

S = 1_000_000
KINDS = ("missing vet", "two shards", "order")


@pytest.mark.parametrize("story", KINDS)
def test_a_loaded_run_goes_on_as_the_original(story):
    script = trouble(story, 1)
    run, log = play(LAB, 2 * S, script, SAFE | {"story": story}).run, commands_of(script)
    for _ in range(12):
        loaded = load(LAB, dump(run))
        assert loaded.next_chunk(log).frame(0) == run.next_chunk(log).frame(0)


@pytest.mark.parametrize("story", KINDS)
def test_the_state_is_small_after_ten_minutes(story):
    played = play(LAB, 598 * S, (), {"story": story, "isolation": "serializable"})
    assert not played.violations()
    assert len(dump(played.run)) < 8000


def test_open_orders_are_not_forgotten_when_many_more_come():
    script = [at(0, "pause", node="mail"), at(16, "resume", node="mail")]
    played = play(
        LAB, 26 * S, script + [at(n, "play_story") for n in range(1, 12)], {"story": "order"}
    )
    assert {note.fields["round"] for note in played.notes("order_completed")} >= {*range(1, 9), 12}
    assert not played.violations()


@pytest.mark.parametrize("story", KINDS)
def test_every_step_can_be_done_in_every_kind_of_story(story):
    script = [at(n, step.action, **step.args) for n, step in enumerate(LAB.steps)]
    assert not play(LAB, 26 * S, script, {"story": story}).notes("failed")

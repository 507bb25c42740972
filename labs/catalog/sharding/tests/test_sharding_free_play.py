"""The score of free play, against the keys that really move."""

import pytest

from labs.catalog.sharding import LAB
from labs.engine.actions import at
from labs.engine.testing import play

PARAMETERS = LAB.scenario("free-play").parameters | {
    "keys_per_s": 100,
    "batch_keys": 20,
    "rate_per_s": 1,
}
CHANGES = (at(1, "add_shard", node="spare"), at(8, "remove_shard", node="s1"))


@pytest.mark.parametrize("scheme", ["ring", "modulo"])
def test_the_score_foretells_what_the_other_placement_moves(scheme):
    other = "modulo" if scheme == "ring" else "ring"
    real = play(LAB, 15_000_000, CHANGES, PARAMETERS | {"scheme": scheme})
    added, removed = (note.fields["keys"] for note in real.notes("cut_over"))
    script = (*CHANGES, at(9, "crash", node="m1"), at(10, "restart", node="m1"))
    scored = play(LAB, 11_000_000, script, PARAMETERS | {"scheme": other})
    score = scored.simulation.processes["m1"].node.snapshot()["score"]._asdict()
    assert (score["shard"], score[scheme], score[f"{scheme}_total"]) == (
        "s1",
        removed,
        added + removed,
    )


def test_a_new_placement_is_not_shown_with_the_score_of_an_earlier_change():
    played = play(LAB, 9_000_000, (CHANGES[0], at(8, "rescheme", scheme="modulo")), PARAMETERS)
    score = played.simulation.processes["m1"].node.snapshot()["score"]
    assert (score.shard, score.ring_total) == ("", 3)


def test_a_stored_run_without_the_setting_publishes_no_score():
    stored = {name: value for name, value in PARAMETERS.items() if name != "scored"}
    snapshot = play(LAB, 2_000_000, CHANGES[:1], stored).simulation.processes["m1"].node.snapshot()
    assert not {"score", "moved_keys"} & set(snapshot)

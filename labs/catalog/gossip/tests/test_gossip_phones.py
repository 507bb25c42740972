"""The merge policies of two offline phones, for every short history of edits."""

from itertools import product

import pytest

from labs.catalog.gossip import LAB
from labs.catalog.gossip.config import S
from labs.catalog.gossip.phones import PHONES
from labs.catalog.gossip.phones_figure import POLICY
from labs.engine.testing import play

pytestmark = pytest.mark.quick

SCENARIO = next(one for one in LAB.scenarios if one.name == "phones")
POLICIES = {option.value: option.parameters for option in POLICY.options}
EDITS = [f"{id} {verb} tuna" for id in PHONES for verb in ("add", "delete")] + ["ben add tea"]


def play_moves(policy, *moves, until_s=0):
    script = list(SCENARIO.script)
    for second, move in enumerate(moves, 1):
        if move == "sync":
            script.append((second * S, "sync_phones", {}))
        else:
            id, verb, item = move.split()
            script.append((second * S, verb, {"node": id, "name": item}))
    until_us = max(until_s, len(moves) + 1) * S
    return play(LAB, until_us, script, SCENARIO.parameters | POLICIES[policy])


def list_fates(played):
    """Of the last sync, without the edits that it simply kept."""
    return {
        f"{id} {verdict.item} {verdict.fate}"
        for id, process in played.simulation.processes.items()
        for verdict in process.snapshot["verdicts"]
        if verdict.sync == process.snapshot["syncs"] and verdict.fate != "kept"
    }


@pytest.mark.parametrize(
    ("policy", "moves", "fates"),
    [
        ("last", [], {"ana milk lost"}),
        ("last", ["ben add tea", "ana add tuna"], {"ben rice lost", "ben tea lost"}),
        ("last", ["sync", "ana delete tuna", "ben add tea"], {"ana tuna undone"}),
        ("last", ["sync", "ben add tea", "ana delete tuna"], {"ben tea lost"}),
        ("last", ["sync", "ana delete tuna"], set()),
        ("names", [], set()),
        ("names", ["ana delete tuna", "ben add tea"], set()),
        ("names", ["ana delete tuna", "ben add tuna"], {"ben tuna lost"}),
        ("names", ["ana delete tuna", "ana add tuna"], {"ana tuna blocked"}),
        ("tags", ["ben add tuna", "ana delete tuna"], {"ana tuna returned"}),
        ("tags", ["ben add tuna", "sync", "ana delete tuna"], set()),
    ],
)
def test_what_a_sync_does_to_the_edits(policy, moves, fates):
    assert list_fates(play_moves(policy, *moves, "sync")) == fates


@pytest.mark.parametrize("policy", POLICIES)
def test_the_phones_always_agree_but_only_tags_lose_nothing(policy):
    losses = 0
    for first, middle, last in product(EDITS, [*EDITS[:2], "sync"], EDITS):
        played = play_moves(policy, first, middle, last, "sync")
        assert len({one.snapshot["list"] for one in played.simulation.processes.values()}) == 1
        has_loss = any(not fate.endswith("returned") for fate in list_fates(played))
        assert not has_loss or "no-edit-lost" in played.violations(), "The checker agrees."
        losses += "no-edit-lost" in played.violations()
    assert bool(losses) == (policy != "tags")


@pytest.mark.parametrize("policy", POLICIES)
@pytest.mark.parametrize("verbs", [["add"], ["delete"], ["add", "delete"], ["delete", "add"]])
def test_the_same_taps_on_both_phones_reach_no_goal(policy, verbs):
    moves = [f"{id} {verb} tuna" for id in PHONES for verb in verbs]
    fates = list_fates(play_moves(policy, "sync", *moves, "sync"))
    assert all(fate.endswith("blocked") for fate in fates)


def test_a_deletion_removes_the_old_tag_and_spares_the_new_one():
    def list_tags(*moves):
        phones = play_moves("tags", *moves).simulation.processes.values()
        return [[row.tags for row in one.snapshot["items"] if row.item == "tuna"] for one in phones]

    edits = ("ben add tuna", "ben add tuna", "ana delete tuna")
    assert list_tags(*edits) == [[], ["old, Ben 3"]]
    assert list_tags(*edits, "sync") == [["Ben 3"], ["Ben 3"]]


def test_phones_that_stay_offline_raise_no_alarm():
    assert not play_moves("tags", "sync", "ana add tea", until_s=20).violations()

"""Which encryption stops which theft, and what the key service's two remedies change."""

import pytest

from labs.catalog.crypto import LAB
from labs.catalog.crypto.actions import AT_REST, IN_TRANSIT
from labs.catalog.crypto.shop import S
from labs.engine.events import FaultEvent
from labs.engine.testing import Played, play

pytestmark = pytest.mark.quick

REST = {"topic": "rest"}


def exposed(played):
    assert not played.notes("failed")
    return len(played.notes("exposed"))


@pytest.mark.parametrize(
    ("encryption", "addresses"), [("none", [4, 4, 4]), ("disk", [0, 4, 4]), ("envelope", [0, 0, 4])]
)
def test_each_layer_of_encryption_stops_only_the_thefts_below_it(encryption, addresses):
    runs = [
        play(LAB, 12 * S, [(S, f"steal_{what}", {})], REST | {"at_rest": encryption})
        for what in ("drive", "dump", "credentials")
    ]
    assert [exposed(one) for one in runs] == addresses


@pytest.mark.parametrize(("remedy", "addresses"), [("rotate", 4), ("revoke_access", 1)])
def test_stolen_credentials_work_until_they_are_revoked_and_the_app_goes_on(remedy, addresses):
    played = play(LAB, 12 * S, [(S, "steal_credentials", {}), (2 * S, remedy, {})], REST)
    assert {note.fields["caller"] for note in played.notes("denied")} <= {"Mallory"}
    assert exposed(played) == addresses
    assert played.simulation.processes["app"].snapshot["last_read"] == "8 Oak Rd"


def test_rotation_encrypts_the_data_keys_again_but_not_the_records():
    """As the AWS KMS Developer Guide says under "Rotate AWS KMS keys", the data is unaffected."""
    played = Played.start(LAB, [(2 * S, "rotate", {})], REST, 1).advance(S)
    database = played.simulation.processes["database"].node
    before = database.dump()
    played.advance(3 * S)
    assert [row.value for row in database.dump()] == [row.value for row in before]
    assert [row.key.version for row in (*before, *database.dump())] == [1] * 4 + [2] * 4


def test_a_migration_that_finds_the_database_down_is_finished_later():
    script = [
        (S, "crash", {"node": "database"}),
        (2 * S, "set_at_rest", {"value": "envelope"}),
        (3 * S, "restart_all", {}),
        (14 * S, "steal_dump", {}),
    ]
    played = play(LAB, 15 * S, script, REST | {"at_rest": "none"})
    assert not exposed(played) and played.notes("unreadable")


@pytest.mark.parametrize(("topic", "actions"), [("rest", IN_TRANSIT), ("transit", AT_REST)])
def test_an_action_of_the_other_topic_does_nothing(topic, actions):
    played = play(LAB, 2 * S, [(S, one.name, {}) for one in actions], {"topic": topic})
    texts = [one.text for one in played.events if isinstance(one, FaultEvent)]
    assert texts == ["Nothing done: this action belongs to another scenario"] * len(actions)

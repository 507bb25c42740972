"""Restores against the definitions of the backup strategies, and against GitLab's postmortem."""

import pytest

from labs.catalog.recovery import LAB
from labs.catalog.recovery import backups as b
from labs.catalog.recovery.actions import active
from labs.engine.actions import at
from labs.engine.testing import look, play, play_challenge

pytestmark = pytest.mark.quick

S = 1_000_000


def hours(script, seconds, **parameters):
    """The data that is lost, and the downtime."""
    incident = active(play(LAB, seconds * S, script, parameters).simulation).node.disk.incident
    return incident.lost_min / 60, (incident.back_min - incident.at_min) / 60


@pytest.mark.parametrize(
    ("strategy", "gb", "needed"),
    [("incremental", 1120, 7), ("differential", 1420, 2), ("full", 7000, 1)],
)
def test_a_week_of_backups_has_the_size_that_the_lesson_gives(strategy, gb, needed):
    week = b.history(LAB.fill_parameters({"strategy": strategy}))
    assert (sum(one.gb for one in week), len(b.chain(week, ()))) == (gb, needed)


@pytest.mark.parametrize(
    ("strategy", "corrupt", "lost", "used"),
    [
        ("incremental", "Monday", 154, 1),
        ("incremental", "Wednesday", 106, 3),
        ("incremental", "none", 10, 7),
        ("differential", "Wednesday", 10, 2),
        ("differential", "Saturday", 34, 2),
        ("full", "Saturday", 34, 1),
    ],
)
def test_a_corrupt_backup_costs_all_that_build_on_it(strategy, corrupt, lost, used):
    script, chosen = [at(1, "restore")], {"strategy": strategy, "corrupt": corrupt}
    for measure, expected in (("lost_hours", lost), ("backups_used", used)):
        found, _, _ = look(LAB, (measure, 6 * S), [], 1, "dropped", script, **chosen)
        assert found.value == str(expected)


def test_without_its_full_backup_a_chain_is_worth_nothing():
    played = play(LAB, 4 * S, [at(0.6, "drop_table"), at(1, "restore")], {"corrupt": "Sunday"})
    assert played.notes("no_backup") and not played.notes("recovered")


def test_gitlab_loses_six_hours_and_restores_for_eighteen():
    gitlab = LAB.scenario("gitlab")
    lost, down = hours(gitlab.script, 14, **gitlab.parameters)
    assert (round(lost), round(down)) == (6, 18)


@pytest.mark.parametrize(
    ("standby", "most_lost", "down"),
    [("cold", 11, 24), ("warm", 5 / 60, 50 / 60), ("hot", 0, 1 / 60)],
)
def test_each_site_recovers_as_the_lesson_says(standby, most_lost, down):
    found = hours([at(1, "fire")], 16, **LAB.scenario("sites").parameters, standby=standby)
    assert found[0] <= most_lost
    assert found[1] == pytest.approx(down, rel=0.02)


@pytest.mark.parametrize(
    ("running", "ship_min", "lost_min", "down_min"),
    [(1, 5, 4, 80), (2, 5, 4, 50), (2, 60, 59, 50), (6, 60, 59, 1)],
)
def test_shipping_decides_the_lost_data_and_running_servers_the_downtime(
    running, ship_min, lost_min, down_min
):
    site = LAB.scenario("sites").parameters | {"running": running, "ship_min": ship_min}
    lost, down = hours([at(1.195, "fire")], 3, **site, standby="warm")
    assert 60 * lost <= lost_min
    assert (60 * lost > 5, 60 * down) == (ship_min > 5, pytest.approx(down_min))


@pytest.mark.parametrize(
    ("source", "lost"), [("the newest snapshot", 6.2), ("the oldest snapshot", 22.5)]
)
def test_gitlab_could_choose_between_six_hours_and_almost_a_day(source, lost):
    gitlab = LAB.scenario("gitlab-on-call")
    script = [*gitlab.script, at(1, "restore_from", source=source)]
    assert hours(script, 14, **gitlab.parameters) == pytest.approx((lost, 18), abs=0.15)


@pytest.mark.parametrize(("second", "lost"), [(38, [1]), (39, [0]), (41, [0]), (42, [])])
def test_a_replay_includes_the_second_of_its_target(second, lost):
    """The last order is logged at 9:03:39, and the DROP at 9:03:42."""
    archived = LAB.scenario("archived")
    target = at(1, "set_target", hour=9, minute=3, second=second)
    script = [*archived.script, target, at(1, "restore_to_target")]
    played = play(LAB, 6 * S, script, archived.parameters, archived.seed)
    assert [note.fields["orders"] for note in played.notes("recovered")] == lost
    assert len(played.notes("dropped_again")) == (not lost)


@pytest.mark.parametrize("disaster", ["wipe", "drop_table"])
def test_a_target_beyond_the_archive_fails_and_an_earlier_one_still_works(disaster):
    """PostgreSQL: "recovery ended before configured recovery target was reached"."""
    script = [
        *(at(0.6, disaster), at(1, "set_target", hour=11), at(1, "restore_to_target")),
        *(at(6, "set_target", hour=8, minute=30), at(6, "restore_to_target")),
    ]
    played = play(LAB, 5 * S, script, {"archive": True, "corrupt": "none"})
    assert played.notes("target_missed") and not played.notes("recovered")
    assert active(played.simulation).snapshot["role"] == b.EMPTY
    assert played.advance(11 * S).notes("recovered")


@pytest.mark.parametrize(
    ("plan", "survives"),
    [("disk", []), ("tape", ["fail_disks"]), ("offsite", ["fail_disks", "fire"])],
)
def test_only_the_whole_3_2_1_rule_survives_both_disasters(plan, survives):
    def recovers(disaster):
        script = [at(0.1, disaster), at(0.2, "restore", replay="to the end")]
        return play(LAB, 16 * S, script, {"plan": plan, "strategy": "full"}).notes("recovered")

    assert [disaster for disaster in ("fail_disks", "fire") if recovers(disaster)] == survives


@pytest.mark.parametrize(
    ("name", "script", "advice"),
    [
        ("undo-the-drop", [at(2, "restore")], "Use “Restore to the target”"),
        (
            "undo-the-drop",
            [at(2, "set_target", hour=10), at(2, "restore_to_target")],
            "The log ended before the target",
        ),
        ("drill-first", [at(1, "restore")], "Repair the chain"),
        ("drill-first", [at(1, "restore"), at(6, "back_up")], "Now drop the table"),
    ],
)
def test_a_challenge_says_what_to_do_next(name, script, advice):
    challenge = next(one for one in LAB.challenges if one.name == name)
    assert advice in play_challenge(LAB, challenge, script, 10 * S).simulation.goals[name].text


@pytest.mark.parametrize(
    ("script", "parameters"),
    [
        ([at(1, "fire")], {}),
        ([at(1, "fire")], {"plan": "tape", "start": "Thursday", "rpo_min": 7 * b.DAY}),
        ([at(1, "fail_disks")], {}),
        ([at(1, "drop_table"), at(1.1, "fire")], {"standby": "hot"}),
        ([at(1, "wipe"), at(1, "restore")], {"corrupt": "all"}),
    ],
)
def test_with_nothing_to_restore_all_orders_are_lost_and_the_rpo_is_missed(script, parameters):
    played = play(LAB, 4 * S, script, LAB.scenario("one-disk").parameters | parameters)
    database = active(played.simulation)
    orders = database.node.disk.incident.orders
    assert database.snapshot["lost_orders"] == orders > 600
    assert f"all {orders} orders are lost" in played.violations()["rpo"]


@pytest.mark.parametrize("parameters", [{"standby": "warm"}, {"plan": "offsite"}])
def test_a_copy_elsewhere_keeps_a_fire_from_losing_everything(parameters):
    played = play(LAB, 3 * S, [at(1, "fire")], LAB.scenario("one-disk").parameters | parameters)
    assert not played.notes("all_lost") and not played.violations()

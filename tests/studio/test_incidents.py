"""The incidents are fair questions, and their marks cannot be had without looking."""

from random import Random
from statistics import mean

import pytest

from labs.catalog.studio.palette import WIRE
from labs.studio.incidents import files, judge
from labs.studio.incidents.actions import Action
from labs.studio.incidents.files import Setting

pytestmark = pytest.mark.slow
LIBRARY = files.load_library()


@pytest.mark.parametrize("slug", LIBRARY)
def test_a_variant_passes_its_check_and_its_fix_restores_the_service(slug):
    variant = files.pick_variant(LIBRARY[slug], 1)
    assert [name for name, holds in judge.check(variant).items() if not holds] == []
    fix = Action(what="set", settings=variant.incident.fix)
    assert judge.mark_restoration(variant, (fix,))["mark"] >= 80


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(2, 12))
@pytest.mark.parametrize("slug", LIBRARY)
def test_other_variants_pass_too(slug, seed):
    assert all(judge.check(files.pick_variant(LIBRARY[slug], seed)).values())


def test_the_seed_moves_the_fault_and_its_place_in_the_list():
    variants = [files.pick_variant(LIBRARY["shop"], seed) for seed in range(30)]
    assert len({one.incident.trigger.of for one in variants}) == 3
    assert len({one.trigger for one in variants}) >= 4


def test_waiting_restarting_everything_and_buying_machines_lose_marks():
    variant = files.pick_variant(LIBRARY["bank"], 1)
    names = variant.incident.names
    restarts = tuple(Action(what="restart", of=one + end) for one in names for end in ("", "-db"))
    machines = Action(what="scale", settings=tuple(Setting(one, "machines", 10) for one in names))
    assert judge.mark_restoration(variant, ())["mark"] == 0
    assert judge.mark_restoration(variant, restarts)["mark"] <= 25
    assert judge.mark_restoration(variant, (machines,))["mark"] <= 50
    back = Action(what="scale", settings=tuple(Setting(one, "machines", 2) for one in names))
    fix = Action(what="set", settings=variant.incident.fix)
    assert judge.mark_restoration(variant, (fix, machines, back))["mark"] == 50


def test_rolling_back_every_deployment_restores_the_service_but_loses_marks():
    variant = files.pick_variant(LIBRARY["first-night"], 1)
    found = [at for at, one in enumerate(variant.events) if one.reversible]
    actions = tuple(Action(what="rollback", value=at) for at in found)
    assert 0 < judge.mark_restoration(variant, actions)["mark"] <= 60


def test_restarting_a_healthy_cache_makes_the_outage_worse():
    variant = files.pick_variant(LIBRARY["messenger"], 1)
    restart = Action(what="restart", of=variant.incident.lookalikes[0].of)
    waited, restarted = (
        sum(judge.mark_restoration(variant, (one,))["errors"][-judge.LASTING :])
        for one in (Action(what="wait"), restart)
    )
    assert restarted > 1.5 * waited


def test_a_part_is_waived_only_if_the_reference_answer_fails_too():
    variant = files.pick_variant(LIBRARY["bank"], 1)
    answer, runs = judge.write_reference(variant), {}
    for name, _ in judge.plan_replays(variant, answer, runs):
        is_good = name in ("trigger", "fix 1", "fix 3", "reference amplifier")
        runs[name] = {"errors": [0 if is_good else 50] * judge.NIGHT}
    marked = judge.mark_diagnosis(variant, answer, runs)
    assert (marked["amplifier"], marked["fix"], marked["mark"]) == (False, True, 65)
    assert "reference trigger" not in runs


def guess_setting(variant, dice):
    """Another plausible value for one setting of one wire."""
    wire = dice.choice(variant.design.wires[1:])
    about = dice.choice([one for one in WIRE if one.name not in ("carries", "weight")])
    now = wire[about.name]
    if isinstance(now, bool):
        return Setting(wire.id, about.name, not now)
    if about.choices:
        return Setting(wire.id, about.name, dice.choice([c for c in about.choices if c != now]))
    usual = {"timeout_ms": (500, 5000), "attempts": (1, 2, 3), "hedge_ms": (200,)}
    values = [one for one in usual.get(about.name, (3, 10)) if one != now]
    return Setting(wire.id, about.name, dice.choice(values))


@pytest.mark.soak
@pytest.mark.parametrize("slug", LIBRARY)
def test_guessing_without_the_evidence_scores_badly(slug):
    """Tries every trigger and amplifier, and samples fixes and nights. `-s` prints the means."""
    variant, dice = files.pick_variant(LIBRARY[slug], 1), Random(slug)

    def ends(*nights):
        return all(not judge.is_outage(judge.replay(night)) for night in nights)

    events, amplifiers = range(len(variant.events)), judge.list_amplifiers(variant.design).values()
    fixes = [(guess_setting(variant, dice),) for _ in range(12)]
    shares = {
        "trigger": mean(ends(judge.leave_out(variant, one)) for one in events),
        "amplifier": mean(ends(judge.alter(variant, (one,))) for one in amplifiers),
        "fix": mean(ends(*(judge.alter(variant, fix, n) for n in (1, 2, 3))) for fix in fixes),
    }
    machines = [box.id for box in variant.design.boxes if box.type.placed == "zones"]
    kinds = [
        [Action(what="restart", of=one) for one in machines],
        [Action(what="rollback", value=at) for at in events if variant.events[at].reversible],
        [Action(what="scale", settings=(Setting(one, "size", "large"),)) for one in machines],
        [Action(what="set", settings=fix) for fix in fixes],
    ]
    nights = [tuple(dice.choice(dice.choice(kinds)) for _ in range(3)) for _ in range(12)]
    restoration = mean(judge.mark_restoration(variant, night)["mark"] for night in nights)
    diagnosis = sum(points * shares[part] for part, points in judge.PARTS.items())
    print(f"\n{slug}: restoration {restoration:.0f}, diagnosis {diagnosis:.0f}, {shares}")
    assert diagnosis <= 25
    assert restoration <= 45


def test_an_alert_fires_once_its_whole_window_is_above_the_threshold():
    assert judge.find_alarms([0, 9, 5, 9, 9, 9, 0, 9, 9], threshold=5, window=2) == [5, 9]

"""The incidents are fair questions, and their marks cannot be had without looking."""

import json
from contextlib import suppress
from pathlib import Path
from random import Random
from statistics import mean

import pytest

from labs.catalog.studio.design import read
from labs.catalog.studio.palette import WIRE
from labs.engine.errors import ParameterError
from labs.studio.incidents import alerts, files, judge, telemetry
from labs.studio.incidents.actions import ARRIVAL, Action, write_script
from labs.studio.incidents.files import Setting
from tests.tiers import repeats, sample

pytestmark = pytest.mark.slow
LIBRARY = files.load_library()


def change(*settings):
    return Action(what="set", settings=settings)


@pytest.mark.parametrize("slug", sample(LIBRARY, 2))
def test_a_variant_passes_its_check_and_its_fix_restores_the_service(slug):
    variant = files.pick_variant(LIBRARY[slug], 1)
    assert [name for name, holds in judge.check(variant).items() if not holds] == []
    fix = Action(what="set", settings=variant.incident.fix)
    assert judge.mark_restoration(variant, (fix,))["mark"] >= 80


@pytest.mark.full
@pytest.mark.parametrize("seed", range(2, 2 + repeats(1, 10)))
@pytest.mark.parametrize("slug", LIBRARY)
def test_other_variants_pass_too(slug, seed):
    variant = files.pick_variant(LIBRARY[slug], seed)
    assert [name for name, holds in judge.check(variant).items() if not holds] == []
    verdict = judge.mark_restoration(variant, (change(*variant.incident.fix),))
    assert verdict["mark"] >= 80
    assert max(verdict["errors"][ARRIVAL - 2 : ARRIVAL]) > 5, "nobody would have been paged"


@pytest.mark.parametrize("seed", sample([1, 2, 3, 4], 1))
@pytest.mark.parametrize("slug", sample(slug for slug in LIBRARY if LIBRARY[slug].causes))
def test_only_one_offered_cause_and_one_offered_fix_end_the_outage(slug, seed):
    variant = files.pick_variant(LIBRARY[slug], seed)
    incident = variant.incident
    offered = {choice.setting for choice in (*incident.causes, *incident.fixes)}
    ending = {
        one for one in offered if not judge.is_outage(judge.replay(judge.alter(variant, (one,))))
    }
    assert ending == {incident.amplifier, *incident.fix}


def test_the_seed_moves_the_fault_and_its_place_in_the_list():
    variants = [files.pick_variant(LIBRARY["shop"], seed) for seed in range(30)]
    assert len({one.incident.trigger.of for one in variants}) == 3
    assert len({one.trigger for one in variants}) >= 4


def test_a_night_of_the_first_rules_keeps_its_mark():
    """The file was written before there were other rules. Its actions exceed both newer limits."""
    stored = json.loads(Path(__file__).with_name("night_of_rules_1.json").read_text())
    actions = tuple(read(action, Action) for action in stored["actions"])
    verdict = judge.mark_restoration(read(stored["night"], files.Variant), actions)
    assert {name: verdict[name] for name in stored["restoration"]} == stored["restoration"]


def test_a_third_change_needs_an_undo_and_cores_have_a_quota():
    variant = files.pick_variant(LIBRARY["first-night"], 1)
    rollback, redeploy = (
        Action(what=what, value=variant.trigger) for what in ("rollback", "redeploy")
    )
    retry, again, undo = (
        change(Setting(variant.incident.amplifier.of, "attempts", n)) for n in (2, 3, 1)
    )
    third = change(Setting("gateway", "requests", 2))
    for actions in ((retry, again), (retry, undo, third), (retry, redeploy, third)):
        write_script(variant, (rollback, *actions))
    for actions, refusal in (
        ((rollback, retry, third), "Only 2"),
        (
            (rollback, change(Setting(variant.incident.lookalikes[0].of, "queue_max", 5))),
            "one service",
        ),
        ((redeploy,), "not been rolled back"),
        ((change(Setting("search", "size", "large")),), "quota"),
    ):
        with pytest.raises(ParameterError, match=refusal):
            write_script(variant, actions)
    assert judge.mark_restoration(variant, (rollback, redeploy))["mark"] == 0


def test_shedding_and_disturbing_healthy_services_cost_points():
    variant = files.pick_variant(LIBRARY["first-night"], 1)
    events, innocent = variant.events, variant.incident.lookalikes[0]
    harmless = [event.text for event in events].index(innocent.text)
    actions = (
        *(Action(what=what, value=harmless) for what in ("rollback", "redeploy")),
        Action(what="rollback", value=variant.trigger),
        *(Action(what="restart", of=of) for of in (innocent.of, variant.incident.trigger.of)),
        *(Action(what="shed", value=percent) for percent in (75, 0)),
    )
    costs = judge.mark_restoration(variant, actions)["costs"]
    assert (costs["rollbacks"], costs["restarts"], costs["bystanders"]) == (20, 15, 20)
    assert costs["shedding"] >= 4


def test_a_retry_storm_that_was_only_interrupted_comes_back():
    variant = files.pick_variant(LIBRARY["shop"], 1)
    restart = Action(what="restart", of=variant.incident.trigger.of)
    verdict = judge.mark_restoration(variant, (restart,))
    assert (verdict["relapsed"], verdict["restored"], verdict["mark"]) == (True, False, 50)


@pytest.mark.parametrize(
    ("slug", "suffix", "clue"),
    sample(
        [
            ("first-night", "", "unhandled exception"),
            ("bank", "-db", "replication is 5 s behind"),
            ("travel", "", "-ads timed out after 1.0 s"),
            ("music", "-db", "deadline passed in the queue"),
            ("shop", "", "retrying a call"),
            ("messenger", "-db", "queue full"),
        ],
        2,
    ),
)
def test_a_clue_is_among_the_routine_lines_of_the_component_that_saw_it(slug, suffix, clue):
    variant = files.pick_variant(LIBRARY[slug], 1)
    place = variant.incident.trigger.of.partition("-")[0] + suffix
    readings = telemetry.observe(variant, write_script(variant))
    logs = {id: " ".join(text for _, _, text in lines) for id, lines in readings["logs"].items()}
    assert [id for id in logs if clue in logs[id]] == [place]
    assert "INFO answered" in logs[place]
    assert "-db" not in logs["users"] + logs["gateway"]
    if slug == "messenger":
        hits = readings["metrics"][variant.incident.amplifier.of]["hits"]
        assert mean(hits[:5]) > 2 * mean(hits[-5:])


def test_a_longer_timeout_exhausts_the_pool_and_the_log_says_so():
    variant = files.pick_variant(LIBRARY["travel"], 1)
    wire = variant.incident.amplifier.of
    actions = (change(Setting(wire, "timeout_ms", 8000)), Action(what="wait"))
    lines = telemetry.observe(variant, write_script(variant, actions))["logs"][wire.split("-")[0]]
    assert "thread pool exhausted" in str(lines).partition("configuration reloaded")[2]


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


@pytest.mark.full
@pytest.mark.parametrize("slug", [slug for slug in LIBRARY if not LIBRARY[slug].introductory])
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
        [Action(what="set", settings=fix) for fix in fixes],
    ]
    nights = []
    while len(nights) < 12:
        with suppress(ParameterError):
            night = tuple(dice.choice(dice.choice(kinds)) for _ in range(3))
            write_script(variant, night)
            nights.append(night)
    restoration = mean(judge.mark_restoration(variant, night)["mark"] for night in nights)
    diagnosis = sum(points * shares[part] for part, points in judge.PARTS.items())
    print(f"\n{slug}: restoration {restoration:.0f}, diagnosis {diagnosis:.0f}, {shares}")
    assert diagnosis <= 25
    assert restoration <= 45


def test_an_alert_fires_once_its_whole_window_is_above_the_threshold():
    assert alerts.find_alarms([0, 9, 5, 9, 9, 9, 0, 9, 9], threshold=5, window=2) == [5, 9]


def test_the_best_alert_is_the_first_without_a_false_alarm():
    runs = {
        "happened": {"errors": [0, 0, 9, 9, 9], "queue": [4, 1, 5, 6, 7]},
        "quiet 1": {"errors": [0, 20, 0, 0, 0], "queue": [0, 3, 0, 0, 0]},
    }
    assert alerts.find_best(runs, began=2) == (("queue", 4, 1), 1)
    assert alerts.try_alert(alerts.Alert("errors", 5, 1), runs, began=2) == (1, 1)

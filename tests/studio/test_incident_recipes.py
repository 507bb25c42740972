"""No fixed recipe restores more than two incidents, and no fixed alert is the best in over half.

A recipe names roles, such as the call to the last component. Pairs of changes are even given the
service that failed, while long recipes go through all services blindly. `-s` prints the findings.
"""

from collections import defaultdict
from functools import cache
from itertools import combinations, product

import pytest

from labs.engine.errors import ParameterError
from labs.studio.incidents import alerts, files, judge
from labs.studio.incidents.actions import Action, write_script
from labs.studio.incidents.files import GATEWAY, Setting

pytestmark = pytest.mark.full
LIBRARY = {slug: one for slug, one in files.load_library().items() if not one.introductory}
VARIANTS = {slug: files.pick_variant(one, 1) for slug, one in LIBRARY.items()}
CALL = {
    "timeout_ms": (500, 10_000),
    "attempts": (1, 2),
    "budget_percent": (10,),
    "breaker_failures": (5,),
    "under_way_max": (3, 10),
    "hedge_ms": (200,),
    "fallback": (True,),
    "rule": ("least-connections",),
    "eject_failures": (1,),
}
MACHINE = {
    "machines": (2, 3),
    "size": ("medium", "large"),
    "queue_max": (5, 500),
    "order": ("newest-first",),
    "drops_late": (True,),
    "replica_reads": (True, False),
    "ttl_s": (3600,),
}
ROLES = {
    "gateway": {"requests": (2,)},
    **dict.fromkeys(("first call", "second call", "last call"), CALL),
    **dict.fromkeys(("service", "second", "last"), MACHINE),
}
ROLLBACK = ("service", "rollback", 0)
MOVES = [
    ROLLBACK,
    *((role, name, value) for role in ROLES for name in ROLES[role] for value in ROLES[role][name]),
]


def find_roles(variant, offset=0):
    """In the service that failed, or in one that is `offset` further."""
    design = variant.design
    service = (files.find_service(design, variant.incident.trigger.of) + offset) % 3
    boxes, wires = (
        [part.id for part in parts if files.find_service(design, part.id) == service]
        for parts in (design.boxes[2:], design.wires[1:])
    )
    return dict(zip(ROLES, (GATEWAY, *wires[:2], wires[-1], *boxes[:2], boxes[-1]), strict=True))


def write_action(variant, role, name, value, offset=0):
    of = find_roles(variant, offset)[role]
    if name == "rollback":
        found = (
            at for at, event in enumerate(variant.events) if event.reversible and event.of == of
        )
        return Action(what=name, value=next(found, -1))
    if name in ("restart", "shed", "wait"):
        return Action(what=name, of=of, value=value)
    return Action(what="set", settings=(Setting(of, name, value),))


def follow(variant, recipe):
    """The recipe's actions, without those that are refused or would change nothing."""
    actions, overrides = (), []
    for move in recipe:
        action = write_action(variant, *move)
        try:
            script = write_script(variant, (*actions, action))
        except ParameterError:
            continue
        if action.what != "set" or script.overrides != overrides:
            actions, overrides = (*actions, action), script.overrides
    return actions


@cache
def measure(slug, mark, actions):
    """The percentage of requests that fail in the end."""
    variant = VARIANTS[slug]
    if mark == "restoration":
        night = judge.mark_restoration(variant, actions)
    else:
        fix = tuple(setting for action in actions for setting in action.settings)
        night = judge.replay(judge.alter(variant, fix, night=1))
    return judge.average_last_minutes(night["errors"])


def try_recipe(slug, mark, recipe):
    return measure(slug, mark, follow(VARIANTS[slug], recipe))


def list_restored(mark, recipe, slugs=VARIANTS):
    return {slug for slug in slugs if try_recipe(slug, mark, recipe) < judge.OUTAGE_PERCENT}


@pytest.mark.parametrize("mark", ["restoration", "fix"])
def test_no_pair_of_changes_restores_more_than_two_incidents(mark):
    """Only two changes can be in force. A pair is simulated if its halves help in at least three
    incidents, where a change helps if it prevents a fifth of the failures.
    """
    assert {variant.rules.changes_max for variant in VARIANTS.values()} == {2}
    helped, remedies = defaultdict(set), defaultdict(list)
    for move, slug in product(MOVES, VARIANTS):
        percent = try_recipe(slug, mark, [move])
        if percent <= 0.8 * try_recipe(slug, mark, []):
            helped[move].add(slug)
        if percent < judge.OUTAGE_PERCENT:
            remedies[slug].append(move)
    print(f"\n{mark}: {len(MOVES)} changes", *remedies.items(), sep="\n")
    assert remedies.keys() == VARIANTS.keys()
    for pair in combinations(MOVES, 2):
        if len(slugs := helped[pair[0]] | helped[pair[1]]) > 2:
            assert len(list_restored(mark, pair, slugs)) <= 2, pair
    print(f"{measure.cache_info().currsize} nights so far")


def list_remedies(first):
    """Every incident's remedy, in the luckiest order for the incident `first`."""
    for slug in sorted(VARIANTS, key=lambda slug: slug != first):
        roles = {id: role for role, id in find_roles(VARIANTS[slug]).items()}
        for setting in VARIANTS[slug].incident.fix:
            yield roles[setting.of], setting.name, setting.value


def combine_remedies(first):
    """Of two values for one setting, the first stays."""
    values = {}
    for role, name, value in list_remedies(first):
        values.setdefault((role, name), value)
    return [*((*key, value) for key, value in values.items()), ROLLBACK]


RESTARTS = [(role, "restart", 0) for role in ("last", "second", "service")]
SHEDDING = [("gateway", "shed", 75), ("gateway", "wait", 0), ("gateway", "shed", 0)]
SAFEGUARDS = [
    ("first call", "attempts", 2),
    ("last call", "under_way_max", 3),
    ("gateway", "requests", 2),
]


def test_all_remedies_together_restore_at_most_two_incidents_on_average():
    """The failing service is the first, the second or the third that the recipe tries."""
    restored = []
    for slug, first in product(VARIANTS, range(3)):
        recipe = [(*move, first + turn) for move in combine_remedies(slug) for turn in range(3)]
        restored += list_restored("restoration", recipe, [slug])
    print(f"\nall remedies restore {len(restored)} of {3 * len(VARIANTS)} nights: {restored}")
    assert len(restored) <= 2 * 3


@pytest.mark.parametrize("recipe", [SAFEGUARDS, RESTARTS + SHEDDING + SAFEGUARDS])
def test_general_safeguards_restore_at_most_two_incidents_even_in_the_right_place(recipe):
    restored = list_restored("restoration", recipe)
    print(f"\n{len(recipe)} actions restore {sorted(restored)}")
    assert len(restored) <= 2


@pytest.mark.parametrize("seed", [1, 2, 3])
def test_no_alert_is_the_best_in_more_than_half_of_the_incidents(seed):
    """Tries every threshold at which any result can change. A tie counts as the best."""
    nights = {}
    for slug, incident in LIBRARY.items():
        variant = files.pick_variant(incident, seed)
        replays = [("happened", variant), *judge.plan_quiet_nights(variant)]
        runs = {name: judge.replay(night) for name, night in replays}
        began = variant.events[variant.trigger].at
        nights[slug] = (runs, began, alerts.find_best(runs, began))
    wins = defaultdict(list)
    for signal in alerts.SIGNALS:
        series = (run.get(signal, ()) for runs, _, _ in nights.values() for run in runs.values())
        for threshold, slug in product({0}.union(*series), nights):
            runs, began, (_, minutes) = nights[slug]
            for window in range(1, alerts.WINDOW_MAX + 1):
                alert = alerts.Alert(signal, threshold, window)
                trial = alerts.try_alert(alert, runs, began)
                if trial.minutes and not trial.false_alarms and trial.minutes <= minutes:
                    wins[alert].append(slug)
    winner = max(wins, key=lambda alert: len(wins[alert]))
    print(f"\n{winner} is the best in {wins[winner]}")
    assert len(wins[winner]) <= len(nights) // 2

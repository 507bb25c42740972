"""The certified briefs for marks and for practice, and dealing from them. No brief is in both."""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from functools import cache
from pathlib import Path
from typing import NamedTuple

import msgspec
from msgspec.structs import replace

from labs.catalog.studio.brief import Brief
from labs.engine.rng import seed_of
from labs.studio.dealt.briefs import SLUG
from labs.studio.dealt.businesses import choose_business
from labs.studio.dealt.instances import Instance

__all__ = [
    "PRACTICE_SLUG", "PRACTICE_TITLE", "SLUG", "Deal", "Instance", "deal", "deal_change",
    "deal_practice", "find", "list_graded", "list_practice", "list_unfamiliar",
]  # fmt: skip

FILE = Path(__file__).with_suffix(".jsonl")
PRACTICE_SLUG, PRACTICE_TITLE = "client", "A brief of your own"
# No design fits the budget and the scenarios both before and after one of these has changed.
CHANGEABLE = ("reads", "payment", "surge")


class Deal(NamedTuple):
    instance: Instance
    brief: Brief


@cache
def list_instances() -> tuple[Instance, ...]:
    return tuple(msgspec.json.Decoder(Instance).decode_lines(FILE.read_bytes()))


def write_instances(instances: Iterable[Instance]) -> None:
    ordered = sorted(instances, key=lambda one: one.traits)
    FILE.write_bytes(msgspec.json.Encoder().encode_lines(ordered))


def list_graded() -> tuple[Instance, ...]:
    return tuple(one for one in list_instances() if one.traits.is_graded)


def list_practice() -> tuple[Instance, ...]:
    return tuple(one for one in list_instances() if not one.traits.is_graded)


def find(code: str) -> Instance | None:
    return next((one for one in list_instances() if one.code == code), None)


def deal(key: str, pool: Sequence[Instance] | None = None) -> Deal:
    """The key alone decides the instance and its seeds. The default is the pool for marks."""
    pool = pool or list_graded()
    instance = pool[seed_of("instance", key) % len(pool)]
    seeds = instance.seeds[seed_of("seeds", key) % len(instance.seeds)]
    return Deal(instance, instance.make_brief(seeds))


def list_unfamiliar(pool: Sequence[Instance], used: Collection[str]) -> list[Instance]:
    """Among the instances that were dealt least often, those whose business was dealt longest ago.
    `used` has the codes of earlier deals, oldest first.
    """
    titles = {one.code: choose_business(one.traits).title for one in list_instances()}
    counts = Counter(used)
    last_turns = {titles.get(code): turn for turn, code in enumerate(used)}
    ranks = [(counts[one.code], last_turns.get(titles[one.code], -1)) for one in pool]
    best = min(ranks)
    return [one for one, rank in zip(pool, ranks, strict=True) if rank == best]


def deal_practice(key: str, is_easy: bool, had: Collection[str] = ()) -> Deal:
    """`had` has the codes of the student's earlier briefs, oldest first."""
    pool = [one for one in list_practice() if one.traits.is_easy == is_easy and _list_changes(one)]
    return deal_for_practice(key, list_unfamiliar(pool, had))


def deal_change(key: str, instance: Instance) -> Deal:
    """A brief of the same client, which differs in one trait."""
    return deal_for_practice(f"{key} changed", _list_changes(instance))


def _list_changes(instance: Instance) -> list[Instance]:
    return [
        one
        for one in list_practice()
        if one.traits.list_differences(instance.traits) in ([name] for name in CHANGEABLE)
        and one.traits.is_easy == instance.traits.is_easy
    ]


def deal_for_practice(key: str, pool: Sequence[Instance]) -> Deal:
    instance, brief = deal(key, pool)
    return Deal(instance, replace(brief, slug=PRACTICE_SLUG))

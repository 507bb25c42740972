"""Feedback for the likely wrong predictions about where keys are placed."""

from collections import Counter
from collections.abc import Mapping, Sequence

from labs.catalog.sharding.layout import Layout, table
from labs.catalog.sharding.placement.hashing import key64
from labs.engine.measures import Mistakes, Moment


def explain_moves(first: Layout, holders: Mapping[str, str]) -> Mistakes:
    before, count = table(first), len(first.members)
    # The script may have changed the scheme, so the remainders are checked against the outcome.
    is_modulo = first.scheme == "modulo" and all(
        shard == f"s{key64(key) % (count + 1) + 1}" for key, shard in holders.items()
    )
    for key, shard in holders.items():
        old = before[key][0]
        if is_modulo:
            number = key64(key) % (count * (count + 1))
            yield (
                key,
                f"For {key}, {number} leaves the remainder {number % count} with {count} shards "
                f"and {number % (count + 1)} with {count + 1}. A key stays only if the two are "
                "equal.",
            )
        elif old == shard:
            yield (
                key,
                f"The key {key} starts on {old}, and its place still belongs to {old} afterwards. "
                "A key moves only if its place gets another owner.",
            )
        else:
            yield (
                key,
                f"The key {key} starts on {old}, but its place belongs to {shard} afterwards. "
                "Find each key's owner before and after the change.",
            )


def explain_holder(first: Layout, key: str, shards: Sequence[str]) -> Mistakes:
    yield (
        table(first)[key][0],
        f"That is where {key} was at the start. Place it again among the shards after the change.",
    )
    if first.scheme == "modulo":
        for remainder, shard in enumerate(shards):
            yield (
                shard,
                f"{shard} takes the remainder {remainder}, because remainders count from 0. "
                f"Divide the hash of {key} by the new number of shards.",
            )


def explain_fullest(first: Layout, holders: Mapping[str, str], shards: Sequence[str]) -> Mistakes:
    owners = table(first)
    before, after = Counter(owners[key][0] for key in holders), Counter(holders.values())
    for shard in shards:
        if after[shard] < before[shard]:
            yield (
                shard,
                f"{shard} starts with {before[shard]} of these keys, but gives "
                f"{before[shard] - after[shard]} away.",
            )
        else:
            yield (
                shard,
                f"{shard} ends with {after[shard] or 'none'} of these keys. Count them for the "
                "other shards too.",
            )


def explain_busiest(moment: Moment, requests: Counter[str]) -> Mistakes:
    parameters = moment.simulation.parameters
    if parameters["popularity"] == "hot":
        yield (
            parameters["hot_percent"],
            "That is about the hot key's share alone. Each shard also gets requests for its "
            "other keys.",
        )
    yield (
        100 / len(requests),
        "That is about an even split, but requests go to the shard that holds their key.",
    )
    yield (
        round(100 * min(requests.values()) / requests.total()),
        "That is about the share of a quieter shard.",
    )

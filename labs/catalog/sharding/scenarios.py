"""Named starts: what each one is for, and why this seed."""

from functools import partial

from labs.engine.actions import at
from labs.engine.definition import Objective, Scenario

BUSY = {"rate_per_s": 2000, "keys": 600, "shards": 4, "spares": 2}
NINE = {"rate_per_s": 2000, "shards": 9, "spares": 2, "keys": 2000}
OCEANS = {
    "places": "three regions",
    "rate_per_s": 900,
    "shards": 6,
    "spares": 0,
    "routers": 3,
    "latency_us": 500,
    "virtual_nodes": 128,
}
WATCHED = {
    "watched": True,
    "routers": 1,
    "spares": 0,
    "keys": 48,
    "reads_percent": 100,
    "keys_per_s": 6,
    "batch_keys": 1,
}
FAR = Objective(p99_ms=500, failures_percent=1)  # an ocean and back, twice
JOIN = (at(2, "add_shard", node="spare"),)
scenario = partial(Scenario, seed=7, speed=0.5)

SCENARIOS = (
    scenario(
        name="steady",
        title="Four shards at work",
        parameters=BUSY,
        why="Two thousand requests per second on a ring of 128 virtual nodes each. Under any seed "
        "every shard is at about 50 % utilisation: "
        "the ring has none. With this one the first windows are as calm as the rest.",
    ),
    scenario(
        name="alphabet",
        title="A-M and N-Z",
        parameters={
            "scheme": "range",
            "shards": 4,
            "spares": 0,
            "rate_per_s": 1200,
            "keys": 600,
            "keys_per_s": 100,
        },
        why="Two of four shards hold the whole alphabet, cut in the middle. More names begin with "
        "A to M, so two thirds of the load "
        "are s1's, under this seed as under any.",
    ),
    scenario(
        name="tenth-modulo",
        title="A tenth shard, modulo",
        opens_at_us=1_500_000,
        parameters={**NINE, "scheme": "modulo"},
        why="The seed and the moment are the same as with the ring, so you can compare the two. "
        "Here about nine keys of ten move.",
        script=JOIN,
    ),
    scenario(
        name="tenth-ring",
        title="A tenth shard, ring",
        parameters={**NINE, "scheme": "ring"},
        opens_at_us=1_500_000,
        why="The seed and the moment are the same as with modulo, so you can compare the two. "
        "Here about one key of ten moves.",
        script=JOIN,
    ),
    scenario(
        name="lose-modulo",
        title="Losing s3, modulo",
        seed=11,
        parameters={**BUSY, "scheme": "modulo"},
        opens_at_us=1_500_000,
        why="s3 leaves at 2 s, under the same seed as with the ring: about three quarters of all "
        "keys move, though one server goes.",
        script=(at(2, "remove_shard", node="s3"),),
    ),
    scenario(
        name="lose-ring",
        title="Losing s3, ring",
        seed=11,
        parameters={**BUSY, "scheme": "ring"},
        opens_at_us=1_500_000,
        why="s3 leaves at 2 s, under the same seed as with modulo: only its own keys move.",
        script=(at(2, "remove_shard", node="s3"),),
    ),
    scenario(
        name="celebrity",
        title="One hot key",
        parameters={**BUSY, "popularity": "hot", "hot_percent": 50},
        why="One key in 600 takes half of all requests: under any seed its shard is asked for "
        "more than it can do, and with this one "
        "its queue is full within three seconds.",
    ),
    scenario(
        name="rebalance",
        title="A new shard at rush hour",
        opens_at_us=1_500_000,
        parameters={**BUSY, "keys": 3000, "keys_per_s": 3000, "copy_us": 1000, "batch_keys": 50},
        why="A fifth shard joins at 2 s with hardly a throttle. Batches of fifty keys stand in "
        "the queues before the requests: with this "
        "seed p99 goes from 6 ms to over 300.",
        script=JOIN,
    ),
    scenario(
        name="oceans",
        title="Three regions, keys at home",
        parameters={**OCEANS, "scheme": "geo"},
        objective=FAR,
        why="Clients in Washington, Frankfurt and Tokyo ask mostly for keys of their region, "
        "which are held there. The same seed as with "
        "the ring: compare p50.",
    ),
    scenario(
        name="oceans-ring",
        title="Three regions, keys anywhere",
        parameters={**OCEANS, "scheme": "ring"},
        objective=FAR,
        why="The clients, the seed and the requests are the same as with keys at home. A ring "
        "ignores where servers are, so two of three requests cross an ocean.",
    ),
    scenario(
        name="few-keys",
        title="Few keys, slow shards",
        parameters={**WATCHED, "rate_per_s": 9, "service_us": 100_000},
        objective=Objective(p99_ms=1000, failures_percent=1),
        why="A shard serves ten requests per second, so the eye can follow each request and key.",
        speed=1.0,
    ),
    scenario(
        name="boundaries",
        title="Ranges with movable boundaries",
        parameters={
            **WATCHED,
            "boundaries": True,
            "scheme": "range",
            "shards": 3,
            "keys": 100,
            "rate_per_s": 44,
            "service_us": 40_000,
            "keys_per_s": 100,
            "batch_keys": 4,
        },
        objective=Objective(p99_ms=1000, failures_percent=1),
        why="Two shards could serve 50 requests per second, but under any seed A to M gets 30 of "
        "the 44, which is too many for one.",
        speed=1.0,
    ),
    scenario(
        name="fame",
        title="A famous cat",
        parameters={
            **WATCHED,
            "experiment": "fame",
            "keys": 20,
            "rate_per_s": 18,
            "service_us": 50_000,
        },
        objective=Objective(p99_ms=1000, failures_percent=1),
        why="Under any seed, a famous cat gets 33 reads per second, and a shard serves only 20.",
        speed=1.0,
    ),
    scenario(
        name="growth",
        title="Modulo beside a ring",
        parameters={**WATCHED, "experiment": "growth", "keys": 40, "keys_per_s": 4},
        objective=Objective(p99_ms=1000, failures_percent=1),
        why="The hashes are fixed, so the same rows move under any seed.",
        speed=1.0,
    ),
    scenario(
        name="handover",
        title="Moving a shard that takes writes",
        parameters={**WATCHED, "experiment": "handover", "keys": 20, "shards": 3},
        objective=Objective(p99_ms=1000, failures_percent=1),
        why="Payments arrive at a steady rate, so only the plan of a move decides its result.",
        speed=1.0,
    ),
    scenario(
        name="few-keys-far",
        title="Few keys in three regions",
        parameters={
            **OCEANS,
            **WATCHED,
            "scheme": "geo",
            "shards": 3,
            "routers": 3,
            "keys": 36,
            "rate_per_s": 120,
            "keys_per_s": 100,
        },
        objective=FAR,
        speed=0.1,
        why="One shard in each region, played slowly enough to see a request cross an ocean.",
    ),
)

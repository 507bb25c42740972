"""Feedback for the likely wrong predictions about latency between regions."""

from collections.abc import Sequence

from labs.catalog.geo.invariants import members
from labs.catalog.geo.messages import FAR, HOME, region_of
from labs.engine.measures import Mistakes, Moment
from labs.engine.regions import one_way_us


def compute_round_trip_ms(region: str) -> float:
    return 2 * one_way_us(HOME, region) / 1000


def explain_latency(moment: Moment, latency_ms: int) -> Mistakes:
    if voters := members(moment.simulation):
        yield from explain_write([region_of(voter) for voter in voters])
    elif moment.notes("loaded") and not moment.simulation.parameters["replica"]:
        yield from explain_page(moment)
        yield latency_ms / 2, "That counts each trip one way, but the reply must come back too."
        yield (
            latency_ms * 2,
            "That counts each trip twice. A round trip already includes the way back.",
        )


def explain_write(regions: Sequence[str]) -> Mistakes:
    trips_ms, needed = sorted(map(compute_round_trip_ms, regions)), len(regions) // 2 + 1
    for trip_ms in trips_ms:
        total_ms = compute_round_trip_ms(HOME) + trip_ms
        if trip_ms < trips_ms[needed - 1]:
            count = sum(other_ms <= trip_ms for other_ms in trips_ms)
            yield (
                total_ms,
                f"By then the write is confirmed on only {count} of the {len(regions)} voters, "
                "which is no majority.",
            )
        elif trip_ms > trips_ms[needed - 1]:
            yield (
                total_ms,
                "That waits for more voters than a majority needs. The leader counts as one of "
                "them.",
            )


def explain_page(moment: Moment) -> Mistakes:
    parameters = moment.simulation.parameters
    near_ms, far_ms, queries = (
        compute_round_trip_ms(HOME),
        compute_round_trip_ms(FAR),
        parameters["queries"],
    )
    if parameters["code"] == "edge":
        yield (
            (queries + 1) * near_ms,
            "The code is near the user, but the database is still far away.",
        )
        yield (
            (queries + 1) * far_ms,
            "The user's own request does not cross the ocean, because the code is at the edge.",
        )
        if queries > 1:
            for total_ms in (far_ms + near_ms, far_ms + queries * near_ms):
                yield (
                    total_ms,
                    "That crosses the ocean once, but code at the edge crosses it for every query.",
                )
    elif queries:
        yield far_ms, "That is the user's round trip alone. Each query adds a short one."
        yield queries * near_ms, "That is the queries alone, without the user's trip to the origin."
        for crossings in (queries, queries + 1):
            yield (
                crossings * far_ms,
                "That sends every query across the ocean, but the origin is next to the database.",
            )

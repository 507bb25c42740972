"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from labs.catalog.caching import goals
from labs.catalog.caching.settings import ABSENT, CAPACITY, POLICY, REFRESH
from labs.catalog.caching.switches import JOURNAL, SINGLE_FLIGHT
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

CHALLENGES: tuple[Challenge, ...] = (
    Challenge(
        name="smallest-cache",
        title=f"{goals.HIT_PERCENT} % from {goals.SMALL_KB} kB",
        goal=goals.SmallestCache,
        scenario="small",
        brief=f"Answer {goals.HIT_PERCENT} % of the reads from the caches over "
        f"{goals.SmallestCache.seconds} s, with at most {goals.SMALL_KB} kB of cache in all.",
        hints=(
            "The chart of hit ratios shows how other policies would do on the same requests.",
            "“Set capacity” sets the size of each node. With two nodes, that is 120 kB for each.",
            "A policy that keeps what is asked for often needs less room than one that keeps "
            "what was asked for lately.",
        ),
        solution=(POLICY.at(1, "sieve"), CAPACITY.at(1, 120)),
        near_miss=(ABSENT.at(1, 90), CAPACITY.at(1, 120)),
        controls=("policy", "set_capacity"),
        panels=("Hit ratio",),
    ),
    Challenge(
        name="survive-stampede",
        title="Survive a stampede",
        goal=goals.SurviveStampede,
        scenario="stampede",
        brief="Invalidate the hottest key while at least 1,000 requests per second arrive. 99 % of "
        f"the reads must stay under {goals.CALM_MS} ms.",
        hints=(
            "Invalidate k0 without any other change, and watch the queue of the database.",
            "All clients that miss the same key need the same answer. One request to the "
            "database is enough.",
            "Turn single flight on before you invalidate k0.",
        ),
        solution=(SINGLE_FLIGHT.at(2, True), at(3, "invalidate", key="k0")),
        near_miss=(SINGLE_FLIGHT.at(2, True), at(3, "invalidate", key="k1")),
        controls=(
            "single_flight",
            "negative_caching",
            form("Invalidate k0", "invalidate", key="k0"),
        ),
    ),
    Challenge(
        name="lose-a-write",
        title="Lose an acknowledged write",
        goal=goals.LoseWrite,
        scenario="write-back",
        brief="Under write-back, lose a write for good after its client was told that it is done.",
        hints=(
            "Where is a value between its acknowledgement and the flush?",
            "Stop the cache node with the most dirty keys.",
        ),
        solution=(at(2, "crash", node="dirtiest-cache"),),
        near_miss=(JOURNAL.at(1, True), at(2, "crash", node="dirtiest-cache")),
        panels=("State",),
    ),
    Challenge(
        name="keep-every-write",
        title="Keep every write",
        goal=goals.KeepWrites,
        scenario="write-back",
        brief=f"Under write-back, stop a cache node that holds at least {goals.DIRTY} writes "
        "that the database does not have. Lose none of them.",
        hints=(
            "Which data survives a crash? Which data survives even a power loss?",
            "With the journal on, a write is on the node's disk before it is acknowledged.",
            "Start the node again, so that it can send these writes to the database.",
        ),
        solution=(
            JOURNAL.at(1, True),
            at(3.3, "power_loss", node="dirtiest-cache"),
            at(4, "restart_all"),
        ),
        near_miss=(
            JOURNAL.at(1, True),
            at(3.3, "pause", node="dirtiest-cache"),
            at(4, "resume", node="dirtiest-cache"),
        ),
        controls=("journal", "power_loss", "restart_all"),
        panels=("State",),
    ),
    Challenge(
        name="beat-lru",
        title="Beat LRU on a scan",
        goal=goals.BeatLru,
        scenario="scan",
        brief=f"Let a scan run, and keep the hit ratio {goals.AHEAD_PERCENT} points above what "
        "LRU would have had on the same requests.",
        hints=(
            "What does LRU do with keys that are read once and never again?",
            "The chart of hit ratios shows which policies a scan does not harm. Set the "
            "policy before the scan, and let the cache warm up.",
        ),
        solution=(POLICY.at(0, "wtinylfu"), at(3, "scan", per_s=1_000)),
        near_miss=(CAPACITY.at(0, 1_000), at(3, "scan", per_s=1_000)),
        controls=("policy", form("Run a scan", "scan", per_s=1_000)),
        panels=("Hit ratio",),
    ),
    Challenge(
        name="smooth-expiry",
        title="Expire without a queue",
        goal=goals.SmoothExpiry,
        scenario="expiry",
        brief="The hot key expires every two seconds. Single flight stays off, so no request may "
        "wait for the fetch of another one. Keep 99 % of the reads under 50 ms for "
        f"{goals.SmoothExpiry.seconds} s.",
        hints=(
            "The value could be fetched before it expires, or still be served for a moment "
            "afterwards.",
            "Early refresh decides at random at each request. A key that is rarely requested "
            "is rarely refreshed in time.",
            "Set refresh to stale-while-revalidate. Then one fetch in the background is "
            "enough for all requests.",
        ),
        solution=(REFRESH.at(1, "stale-while-revalidate"),),
        near_miss=(SINGLE_FLIGHT.at(1, True),),
    ),
)

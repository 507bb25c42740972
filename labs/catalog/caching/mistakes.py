"""Feedback for the likely wrong predictions about a cache."""

from collections.abc import Collection, Mapping, Sequence

from labs.engine.events import OperationEvent
from labs.engine.measures import Mistakes, Moment, listed, seconds

type Operations = Sequence[tuple[OperationEvent, OperationEvent | None]]
EVICTION_RULES = {
    "fifo": "Entries leave in the order in which they were stored, and a hit does not change it.",
    "lru": "Every read, even a hit, moves its key to the end of the eviction order.",
    "lfu": "The entry with the fewest reads leaves, and in a tie the least recently read one.",
}


def state_rule(moment: Moment) -> str:
    return EVICTION_RULES.get(
        moment.simulation.parameters["policy"], "Follow the evictions one by one."
    )


def explain_hits(
    moment: Moment, reads: Sequence[OperationEvent], missed: Collection[int], *, starts_empty: bool
) -> Mistakes:
    last_read: dict[str, int] = {}
    for number, read in enumerate(reads, 1):
        is_miss = read.operation in missed
        if read.key in last_read:
            fate = "has left the cache since" if is_miss else "is still cached after"
            reason = f"{fate} request {last_read[read.key]}. {state_rule(moment)}"
        elif not is_miss:
            reason = (
                "is cached at the start and has not been evicted yet. Only a miss evicts an entry."
            )
        elif starts_empty:
            reason = "nobody has read before. The cache stores a key only after a miss."
        elif any(earlier.operation in missed for earlier in reads[: number - 1]):
            reason = (
                "is not cached by then. Each miss before it has replaced the entry that was next "
                "out."
            )
        else:
            reason = (
                "is not among the entries at the start. The cache stores a key only after a miss."
            )
        yield str(number), f"Request {number} asks for {read.key}, which {reason}"
        last_read[read.key] = number


def explain_misses(operations: Operations, missed: Collection[int]) -> Mistakes:
    previous: dict[str, str] = {}
    for number, (request, _) in enumerate(operations, 1):
        is_miss = request.operation in missed
        if request.key not in previous:
            reason = "is the first for its key, and the cache starts empty"
        elif previous[request.key] == "write":
            reason = (
                f"follows a write, which leaves {'no' if is_miss else 'a'} value in the cache "
                "under this write policy"
            )
        elif is_miss:
            reason = "comes after the entry has left the cache"
        else:
            reason = "follows another read, which left the value in the cache"
        if request.f == "read":
            yield str(number), f"Request {number} {reason}."
        previous[request.key] = request.f


def explain_stale(
    operations: Operations, missed: Collection[int], stale: Collection[str]
) -> Mistakes:
    fetched_us: dict[str, int] = {}
    for number, (request, _) in enumerate(operations, 1):
        if request.f != "read":
            continue
        if request.operation in missed:
            reason = "finds no entry yet, so it fetches the newest value"
            if request.key in fetched_us:
                reason = (
                    "fetches the newest value, because the entry from "
                    f"{seconds(fetched_us[request.key])} is no longer valid. A hit does not "
                    "extend the TTL"
                )
            fetched_us[request.key] = request.t_us
        elif str(number) not in stale:
            reason = (
                "is a hit, but no write has come since its value was stored. Age alone does not "
                "make a value stale"
            )
        elif request.key in fetched_us:
            reason = (
                f"gets the entry from {seconds(fetched_us[request.key])}, which has not expired, "
                "although a write has come since"
            )
        else:
            continue
        yield str(number), f"Request {number} {reason}."


def explain_next_out(
    moment: Moment, reads: Sequence[OperationEvent], missed: Collection[int], cached: Sequence[str]
) -> Mistakes:
    stays: dict[str, list[int]] = {}
    for number, read in enumerate(reads, 1):
        earlier = [] if read.operation in missed else stays.get(read.key, [])
        stays[read.key] = [*earlier, number]
    for key, (stored, *hits) in stays.items():
        if key in cached:
            later = (
                "read again by " + listed([f"request {hit}" for hit in hits])
                if hits
                else "not read again"
            )
            yield (
                key,
                f"The entry {key} was last stored by request {stored} and {later}. "
                f"{state_rule(moment)}",
            )


def explain_database_reads(moment: Moment, asked: int, sent: int) -> Mistakes:
    yield 0, "A missing value has to come from the database before the cache can serve it."
    if moment.simulation.parameters["single_flight"]:
        feedback = "With single flight, a reader waits for a fetch that is already under way."
    else:
        yield (
            1,
            "Without single flight, a reader does not know that another is already fetching the "
            "value.",
        )
        feedback = (
            "Reads that arrive after the value is stored are hits, and never reach the database."
        )
    for count in range(sent + 1, asked + 1):
        yield count, feedback


def explain_lost_writes(moment: Moment, writes: Operations, held: Mapping[str, int]) -> Mistakes:
    """`held` is the newest surviving version of each key."""
    if moment.simulation.parameters["journal"]:
        for count in range(1, len(writes) + 1):
            yield (
                count,
                "A crash wipes only the memory. Ask where else a write is when the journal is on.",
            )
        return
    yield 0, "Without a journal, an acknowledged write is only in memory until the next flush."
    yield (
        sum(ended.value > held[begun.key] for begun, ended in writes if ended),
        "That counts the unflushed writes, but a key that was written several times counts once.",
    )
    yield (
        len(held),
        "That counts every key that was written, although a flush has saved some of them.",
    )
    yield (
        len(writes),
        "That counts every write, although those before the last flush are in the database.",
    )

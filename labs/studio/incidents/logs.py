"""The logs of a night. A machine writes only what it can know: its state and its peers' replies.

A line begins with its level. INFO is routine, and NOTICE is a change such as a deployment.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator

from labs.catalog.studio.cache import CacheServer
from labs.catalog.studio.database import Database
from labs.catalog.studio.server import STALE, StudioServer
from labs.studio.incidents.monitoring import LATE, STUCK_MINUTES, get_component

LINES_MAX = 600  # for each component
OWN_FAILURES = {
    "error": "unhandled exception in the request handler",
    "no free thread": "thread pool exhausted, request refused",
    "queue full": "queue full, request refused",
    "too late": "deadline passed in the queue, request dropped",
    "over the limit": "rate limit exceeded, request refused",
}
NOTES = {
    "ejected": "WARN ejected {server} after failed calls",
    "breaker_opened": "WARN circuit breaker to {to} opened",
    "breaker_closed": "NOTICE circuit breaker to {to} closed",
    "scaled": "NOTICE scaling to {machines} machines",
    "took_over": "NOTICE became the leader",
}


class Logs:
    """A line that a machine repeats within a minute is kept once, with its count."""

    def __init__(self) -> None:
        self.lines: Counter[tuple[int, str, str]] = Counter()

    def write(self, minute: int, machine: str, text: str) -> None:
        self.lines[minute, machine, text] += 1

    def group_by_component(self) -> dict[str, list[tuple[int, str, str]]]:
        found = defaultdict(list)
        for minute, machine, text in sorted(self.lines, key=lambda line: line[0]):
            count = self.lines[minute, machine, text]
            repeats = f" ({count} times)" if count > 1 else ""
            found[get_component(machine)].append((minute, machine, text + repeats))
        return {id: lines[-LINES_MAX:] for id, lines in found.items()}


def describe_own_failure(server: StudioServer, why: str) -> str:
    """The reason for a failed reply, or "" if the server only passes on the failure of a call."""
    reason, _, place = why.rpartition(" at ")
    if place == server.config.id:
        return OWN_FAILURES.get(reason, reason)
    is_refusal = why.startswith(("bulkhead to ", "breaker to "))
    if is_refusal and any(call.servers[0] in why.split() for call in server.calls()):
        return f"{why}, call not sent"
    return ""


def describe_complaint(why: str) -> str:
    """A failure as its user sees it."""
    if why == STALE:
        return "an out-of-date answer"
    if why == LATE:
        return "an answer, but too late"
    return "“too many requests”" if why.startswith("over the limit") else "an error"


def describe_stuck_jobs(count: int) -> str:
    return f"ERROR orders still not processed {STUCK_MINUTES} s after they were confirmed: {count}"


def describe_keys(keys: Counter[str]) -> str:
    key, count = keys.most_common(1)[0]
    return f"INFO requests: {keys.total()}, different keys: {len(keys)}, top key {key}: {count}"


def describe_state(server: StudioServer, now_us: int, spares: Collection[str]) -> Iterator[str]:
    """The lines that a machine writes once a minute. It does not miss the spares of a fleet."""
    for call, target in zip(server.calls(), server.memory.targets, strict=True):
        for peer in call.servers:
            if not target.backends[peer].healthy and peer not in spares:
                yield f"WARN health check of {peer} failed"
    if isinstance(server, Database) and (lag_s := server.measure_lag_us(now_us) // 10**6):
        yield f"WARN replication is {lag_s} s behind {server.disk.leader or 'the leader'}"
    if isinstance(server, CacheServer):
        fetched_us, config = server.memory.entries.fetched_us.values(), server.config
        ttl_us = max(config.ttls_us.values(), default=0)
        expired = sum(at_us + ttl_us <= now_us for at_us in fetched_us)
        yield f"INFO entries: {len(fetched_us)} of {config.keys_max}, expired: {expired}"

"""What a caller decides by, and what it remembers: the data of `labs.parts.calls.rpc_client`.

A policy is data that a student can replace while the run goes on (`labs.parts.calls.actions`).

The retry budget is a bucket of credit as in Finagle: each request fills it a little, each retry
takes from it.
"""

from dataclasses import dataclass, field

import msgspec

from labs.parts.balancing import algorithms
from labs.parts.balancing.algorithms import Backend
from labs.parts.calls.backoff import FULL_JITTER
from labs.parts.calls.breaker import Breaker
from labs.parts.messages import Request

RETRY_COST = 100  # of the budget's credit
CREDIT_MAX = 1_000
TOO_LATE, BULKHEAD_FULL, BREAKER_OPEN = "too late", "bulkhead full", "breaker open"
# why a call does not go out: as the server shows it, and as its reply says it
REFUSALS = {
    TOO_LATE: "nobody waits for it any longer",
    BULKHEAD_FULL: "bulkhead to {} is full",
    BREAKER_OPEN: "breaker to {} is open",
}


class Policy(msgspec.Struct, frozen=True, kw_only=True):
    """How patient and how insistent a caller is; 0 turns a rule off."""

    timeout_us: int = 1_000_000
    attempts_max: int = 1
    backoff: str = FULL_JITTER
    pause_us: int = 50_000
    pause_longest_us: int = 2_000_000
    budget_percent: int = 0  # retries are at most so many percent of the requests
    breaker_failures: int = 0  # in a row, until the breaker opens
    breaker_open_us: int = 5_000_000
    under_way_max: int = 0  # bulkhead: further requests fail at once
    hedge_us: int = 0  # after so long a second server is asked as well
    eject_failures: int = 0  # a server that failed so often in a row is left out
    eject_us: int = 5_000_000
    passes_deadline: bool = True  # the other side learns how long it is waited for
    # the caller has an older answer for so many percent of the requests, and gives it after a
    # failure
    fallback_percent: int = 0
    writes: tuple[str, ...] = ()  # kinds of requests for which no older answer will do


class Call(msgspec.Struct, frozen=True, kw_only=True):
    """A call goes to one of `servers`, for requests of these kinds (none named: all of them).

    Calls of one stage go out side by side, stages one after the other. `optional`: without an
    answer the page is served all the same, with less on it. `later`: the call goes out after the
    request was served, and waits in the queue of the other server.
    """

    servers: tuple[str, ...]
    kinds: tuple[str, ...] = ()
    stage: int = 0
    percent: int = 100  # of the requests need it
    optional: bool = False
    later: bool = False
    rule: str = algorithms.ROUND_ROBIN
    weights: tuple[int, ...] = ()
    policy: Policy = Policy()


@dataclass(slots=True)
class Target:
    """What a caller knows about the servers of one call. Changed in place."""

    backends: dict[str, Backend]
    breaker: Breaker = field(default_factory=Breaker)
    turn: int = 0
    under_way: int = 0
    credit: int = CREDIT_MAX  # for retries

    def affords(self, policy: Policy) -> bool:
        """Take the cost of one retry from the budget, and return whether there was enough."""
        if not policy.budget_percent:
            return True
        if self.credit < RETRY_COST:
            return False
        self.credit -= RETRY_COST
        return True

    def give_up(self, sent: list[tuple[str, int]]) -> None:
        """Abandon these attempts, because another one was answered."""
        for server, sent_us in sent:
            if server:
                self.under_way -= 1
                self.backends[server].under_way -= 1
                self.breaker.given_up(sent_us)

    def refusal(self, policy: Policy, now_us: int) -> str:
        """Return why no request may go out now, or "". The bulkhead is asked first, because a
        breaker that allows its probe relies on it being sent.
        """
        if policy.under_way_max and self.under_way >= policy.under_way_max:
            return BULKHEAD_FULL
        if policy.breaker_failures and not self.breaker.allows(now_us, policy.breaker_open_us):
            return BREAKER_OPEN
        return ""


class Pending(msgspec.Struct, gc=False):
    """A call without its answer. `sent`: server and time of each attempt, no server once that
    attempt is over. Changed in place.
    """

    job: int
    call: int
    request: Request  # on whose behalf
    until_us: int  # nobody waits for the answer any longer
    sent: list[tuple[str, int]] = []

    def is_under_way(self) -> bool:
        """Whether an attempt can still bring the answer."""
        return any(server for server, _ in self.sent)

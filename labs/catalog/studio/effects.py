"""The operations that a database has stored or a provider has charged, for finding duplicates.

A retry or a redelivery carries the trace of the user's operation, so the trace serves twice. It is
the idempotency key if the clients make one for each operation, and it tells the judge which effects
were repeated. A key that is new for each attempt never matches, so it acts like no key at all.
"""

import msgspec

OPERATIONS_MAX = 4_000  # as in a real store, old keys expire


class Effects(msgspec.Struct, frozen=True, array_like=True):
    """`duplicates`: how many operations took effect more than once."""

    recent: tuple[int, ...] = ()
    duplicates: int = 0

    def add(self, operation: int) -> Effects:
        if not operation:  # the requests of a flood belong to no customer
            return self
        is_second = self.recent.count(operation) == 1
        return Effects((*self.recent[1 - OPERATIONS_MAX :], operation), self.duplicates + is_second)

    def count_missing(self, operations: set[int]) -> int:
        """How many of these never took effect. Those that may have expired do not count."""
        is_full = len(self.recent) == OPERATIONS_MAX
        oldest = abs(self.recent[OPERATIONS_MAX // 2]) if is_full else 0  # untraced ones are < 0
        return sum(abs(one) > oldest for one in operations.difference(self.recent))

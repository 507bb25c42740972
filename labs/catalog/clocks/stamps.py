"""Four clocks that stamp the same event.

- The wall clock tells the time of day, and may be wrong.
- A Lamport clock gives a cause a smaller number than its effect (Lamport, "Time, Clocks, and the
  Ordering of Events in a Distributed System", 1978).
- A vector clock also tells when neither of two events knew the other (Mattern, "Virtual Time and
  Global States of Distributed Systems", 1989).
- A hybrid clock orders like a Lamport clock and stays near the wall clock (Kulkarni and others,
  "Logical Physical Clocks and Consistent Snapshots in Globally Distributed Databases", 2014).
"""

import msgspec

SERVERS = ("A", "B", "C")
type Vector = tuple[int, ...]  # a count for each of SERVERS
type Hybrid = tuple[int, int]  # the highest wall time heard of in milliseconds, and a counter
ZERO: Vector = (0,) * len(SERVERS)


class Stamps(msgspec.Struct, frozen=True, array_like=True):
    """What the clocks of `server` showed at one event."""

    server: str = SERVERS[0]
    wall_ms: int = 0
    lamport: int = 0
    vector: Vector = ZERO
    hybrid: Hybrid = (0, 0)

    @property
    def count(self) -> int:
        return self.vector[SERVERS.index(self.server)]

    @property
    def event(self) -> str:
        """B3 is the third event of B."""
        return f"{self.server}{self.count}"

    def in_words(self) -> dict[str, str | int]:
        return {
            "event": self.event if self.count else "",
            "wall": time_text(self.wall_ms),
            "lamport": self.lamport,
            "vector": vector_text(self.vector),
            "hybrid": f"({time_text(self.hybrid[0])}, {self.hybrid[1]})",
        }


NOTHING = Stamps()  # before every event


def next_lamport(own: int, heard: int) -> int:
    return max(own, heard) + 1


def next_vector(own: Vector, heard: Vector, server: str) -> Vector:
    return incremented(joined(own, heard), server)


def next_hybrid(own: Hybrid, heard: Hybrid, wall_ms: int) -> Hybrid:
    time_ms, counter = max(own, heard)
    return (wall_ms, 0) if wall_ms > time_ms else (time_ms, counter + 1)


def joined(a: Vector, b: Vector) -> Vector:
    return tuple(map(max, a, b))


def incremented(vector: Vector, server: str) -> Vector:
    return tuple(count + (id == server) for id, count in zip(SERVERS, vector, strict=True))


def covers(a: Vector, b: Vector) -> bool:
    """Whether `a` knows all that `b` knows."""
    return all(mine >= theirs for mine, theirs in zip(a, b, strict=True))


def before(a: Vector, b: Vector) -> bool:
    return a != b and covers(b, a)


def relation(a: Stamps, b: Stamps) -> str:
    """Which of two different events came first, in words."""
    for first, second in ((a, b), (b, a)):
        if before(first.vector, second.vector):
            return f"{first.event} happened before {second.event}"
    return f"{a.event} and {b.event} are concurrent"


def vector_text(vector: Vector) -> str:
    return f"({','.join(map(str, vector))})"


def time_text(time_ms: int) -> str:
    return f"{time_ms / 1000:.3f} s"

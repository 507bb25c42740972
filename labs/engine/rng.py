"""The random number generator: SplitMix64, whose whole state is one 64-bit counter.

Every node and every link has its own generator, seeded from the run's seed and its name, so adding
a client does not change the random numbers of the network. Only integer arithmetic is used. The
tail of a latency comes from a table, because the last bit of a logarithm differs between machines.

Source: Steele, Lea, Flood, "Fast Splittable Pseudorandom Number Generators", OOPSLA 2014.
"""

from hashlib import blake2b
from struct import Struct

MASK = 0xFFFFFFFFFFFFFFFF
GAMMA = 0x9E3779B97F4A7C15

# 64 quantiles of an exponential distribution with mean 1, in thousandths: -ln(1 - (i + 0.5) / 64),
# rounded.
TAIL_PERMILLE = (
    8, 24, 40, 56, 73, 90, 107, 125, 143, 161, 179, 198, 217, 237, 257, 277, 298, 319, 341, 363,
    386, 409, 433, 458, 483, 508, 535, 562, 589, 618, 647, 678, 709, 741, 774, 809, 845, 882, 920,
    960, 1002, 1045, 1091, 1138, 1188, 1241, 1297, 1356, 1418, 1485, 1556, 1633, 1717, 1808, 1908,
    2019, 2144, 2287, 2454, 2655, 2906, 3243, 3753, 4852,
)  # fmt: skip


def seed_of(*names: object) -> int:
    """A 64-bit seed from a path of names: the same on every machine and under every
    PYTHONHASHSEED.
    """
    return int.from_bytes(
        blake2b("/".join(map(str, names)).encode(), digest_size=8).digest(), "big"
    )


def mix(state: int) -> int:
    """The 64 random bits that belong to this state of the counter."""
    z = ((state ^ (state >> 30)) * 0xBF58476D1CE4E5B9) & MASK
    z = ((z ^ (z >> 27)) * 0x94D049BB133111EB) & MASK
    return z ^ (z >> 31)


BATCH = 64
# A batch is one long integer with a lane of 128 bits for each number, enough for a product.
_ONES = sum(1 << 128 * lane for lane in range(BATCH))
_MASKS = MASK * _ONES
_STEPS = sum((BATCH - lane) * GAMMA << 128 * lane for lane in range(BATCH))
_LANES = Struct("<" + "Q8x" * BATCH)


def batch(state: int) -> list[int]:
    """`mix` of the `BATCH` states that follow this one, the next one last.

    Shortcut: Python pays for each operation and hardly for the length of an integer. With one `mix`
    per number, `labs.engine.bench` takes 1.13 times as long and `labs.parts.bench` 1.10 times.
    """
    z = (state * _ONES + _STEPS) & _MASKS
    z = (((z ^ (z >> 30)) & _MASKS) * 0xBF58476D1CE4E5B9) & _MASKS
    z = (((z ^ (z >> 27)) & _MASKS) * 0x94D049BB133111EB) & _MASKS
    return list(_LANES.unpack((z ^ (z >> 31)).to_bytes(_LANES.size, "little")))


class Rng:
    """One generator. `state` is all that a dump needs, because the batch follows from it."""

    __slots__ = ("_ahead", "_counter")

    def __init__(self, state: int) -> None:
        self.state = state

    @property
    def state(self) -> int:
        return (self._counter - len(self._ahead) * GAMMA) & MASK if self._ahead else self._counter

    @state.setter
    def state(self, state: int) -> None:
        self._counter = state & MASK
        self._ahead: list[int] = []

    def _next_batch(self) -> list[int]:
        self._ahead = batch(self._counter)
        self._counter = (self._counter + BATCH * GAMMA) & MASK
        return self._ahead

    def bits(self) -> int:
        """64 random bits."""
        return (self._ahead or self._next_batch()).pop()

    def between(self, low: int, high: int) -> int:
        """An integer in [low, high], both ends included."""
        return low + ((self._ahead or self._next_batch()).pop() * (high - low + 1) >> 64)

    def chance(self, ppm: int) -> bool:
        """True with probability ppm / 1,000,000."""
        return (self.bits() * 1_000_000) >> 64 < ppm

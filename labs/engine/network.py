"""Links between processes. Each direction stands on its own: latency, jitter, loss, duplication,
bandwidth, cut, and its own random generator.

A link has a spec (how the lab configured it) and may be in a worse condition than that (what a
fault did to it). Mending brings back the spec.
"""

from collections.abc import Callable, Collection
from dataclasses import dataclass
from functools import lru_cache, partial
from typing import Any

from labs.engine.rng import GAMMA, TAIL_PERMILLE, Rng, seed_of


@dataclass(frozen=True, slots=True, kw_only=True)
class LinkSpec:
    """`jitter_us` is the mean of an exponential tail on top of `latency_us`. `bytes_per_s` 0: as
    much as one likes.
    """

    latency_us: int = 10_000
    jitter_us: int = 0
    loss_ppm: int = 0
    duplicate_ppm: int = 0
    bytes_per_s: int = 0

    @property
    def round_trip_us_max(self) -> int:
        """With the longest jitter both ways. A shorter timeout can expire on a healthy link."""
        return 2 * _delays_us(self.latency_us, self.jitter_us)[-1]


@lru_cache(maxsize=1024)
def _delays_us(latency_us: int, jitter_us: int) -> tuple[int, ...]:
    """The delay for each value of six random bits."""
    return tuple(latency_us + jitter_us * tail // 1000 for tail in TAIL_PERMILLE)


class Link:
    """One direction between two processes, as it is now, with its random generator."""

    __slots__ = (
        "bytes_per_s",
        "cut",
        "delays_us",
        "duplicate_ppm",
        "fixed",
        "free_at_us",
        "jitter_us",
        "latency_us",
        "loss_ppm",
        "nominal",
        "rng",
        "skipped",
        "spec",
    )

    def __init__(self, spec: LinkSpec, seed: int) -> None:
        self.spec = spec
        self.rng = Rng(seed)
        self.skipped = 0  # random numbers that were not needed, and that `rng` has yet to pass
        self.free_at_us = 0  # when the last byte queued so far has left
        self.mend()

    def mend(self) -> None:
        """Back to the configured state."""
        spec = self.spec
        self.cut = False
        self.nominal = True  # as configured: whether `condition()` is empty
        self.latency_us, self.jitter_us = spec.latency_us, spec.jitter_us
        self.loss_ppm, self.duplicate_ppm = spec.loss_ppm, spec.duplicate_ppm
        self.bytes_per_s = spec.bytes_per_s
        self._prepare_draws()

    def worsen(self, condition: dict[str, Any]) -> None:
        """Take these values instead of the configured ones."""
        for name, value in condition.items():
            setattr(self, name, value)
        self.nominal = not self.condition()
        self._prepare_draws()

    def _prepare_draws(self) -> None:
        self._catch_up()
        self.delays_us = _delays_us(self.latency_us, self.jitter_us)
        is_random = self.jitter_us or self.loss_ppm or self.duplicate_ppm
        self.fixed = None if is_random else (self.latency_us, self.cut, 0)

    def _catch_up(self) -> None:
        if self.skipped:
            self.rng.state += self.skipped * GAMMA
            self.skipped = 0

    def draw(self) -> tuple[int, bool, int]:
        """(delay_us, lost, delay_us of a duplicate or 0) of the next message. One random number
        decides all three, because its bits are independent.

        Shortcut: a link on which chance plays no part only counts its numbers. Drawing them makes a
        verdict on a design take 1.1 times as long.
        """
        if self.fixed:
            self.skipped += 1
            return self.fixed
        bits = self.rng.bits()
        delay_us, lost = self.delays_us[bits & 63], self.cut
        if self.loss_ppm and ((bits >> 12) & 0xFFFFF) * 1_000_000 >> 20 < self.loss_ppm:
            lost = True
        duplicate_us = 0
        if self.duplicate_ppm and ((bits >> 32) & 0xFFFFF) * 1_000_000 >> 20 < self.duplicate_ppm:
            duplicate_us = self.delays_us[(bits >> 6) & 63]
        return delay_us, lost, duplicate_us

    def queue_us(self, now_us: int, size_bytes: int) -> int:
        """How long a message waits for those before it and for its own bytes to leave. Only for a
        link with a bandwidth.
        """
        start_us = max(now_us, self.free_at_us)
        self.free_at_us = start_us + size_bytes * 1_000_000 // self.bytes_per_s
        return self.free_at_us - now_us

    def condition(self) -> dict[str, Any]:
        """What differs from the configured state, in the units it is configured in; empty where
        nothing does.
        """
        now: dict[str, Any] = {"cut": True} if self.cut else {}
        for name in ("latency_us", "jitter_us", "loss_ppm", "duplicate_ppm", "bytes_per_s"):
            value = getattr(self, name)
            if value != getattr(self.spec, name):
                now[name] = value
        return now

    def dump(self) -> tuple[int, int, dict[str, Any]]:
        self._catch_up()
        return self.rng.state, self.free_at_us, {} if self.nominal else self.condition()

    def load(self, rng_state: int, free_at_us: int, condition: dict[str, Any]) -> None:
        self.rng.state, self.skipped, self.free_at_us = rng_state, 0, free_at_us
        if condition:
            self.worsen(condition)


class Network:
    """All links, by source and destination."""

    def __init__(
        self, ids: list[str], spec: LinkSpec | Callable[[str, str], LinkSpec], seed: int
    ) -> None:
        of = spec if callable(spec) else lambda src, dst: spec
        self.links = {
            src: {
                dst: Link(of(src, dst), seed_of(seed, "link", src, dst))
                for dst in ids
                if dst != src
            }
            for src in ids
        }

    def pairs(self) -> list[tuple[str, str, Link]]:
        return [(src, dst, link) for src, row in self.links.items() for dst, link in row.items()]

    def conditions(self) -> list[Any]:
        """`[src, dst, condition]` of every link that is not as configured."""
        return [
            [src, dst, condition]
            for src, row in self.links.items()
            for dst, link in row.items()
            if not link.nominal and (condition := link.condition())
        ]


class SparseNetwork(Network):
    """For hundreds of nodes that come and go: a link is made when it is first used."""

    def __init__(
        self, ids: list[str], spec: LinkSpec | Callable[[str, str], LinkSpec], seed: int
    ) -> None:
        self.seed = seed
        self.links = {}
        self.reshape((), ids, spec)

    def reshape(
        self,
        staying: Collection[str],
        ids: Collection[str],
        spec: LinkSpec | Callable[[str, str], LinkSpec],
    ) -> None:
        """These are the nodes from now on. Links between those that stay remain as they are."""
        of = spec if callable(spec) else lambda src, dst: spec
        seed, known, before = self.seed, frozenset(ids), self.pairs()

        def make(src: str, dst: str) -> Link:
            if dst not in known:
                raise KeyError(dst)
            return Link(of(src, dst), seed_of(seed, "link", src, dst))

        self.links = {src: _Row(partial(make, src)) for src in ids}
        for src, dst, link in before:
            if src in staying and dst in staying:
                self.links[src][dst] = link


class _Row(dict[str, Link]):
    def __init__(self, make: Callable[[str], Link]) -> None:
        self.make = make

    def __missing__(self, dst: str) -> Link:
        link = self[dst] = self.make(dst)
        return link

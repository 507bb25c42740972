"""Sampled runs: thousands of requests a second are recorded as flows, which are totals per link,
together with a seeded sample of single requests and all their messages.

An operation is sampled when it is invoked. Its id is then the seq of its event, and otherwise a
negative number that no event has. A message belongs to the operation that its body names in
`trace`, and is recorded only if that id is positive. Every message counts in its link's flow. A
message outside any operation has a class attribute `trace`, 1 to record it or 0 to hide it.
"""

from collections import defaultdict
from typing import Any

import msgspec

from labs.engine.rng import Rng, seed_of

_encode = msgspec.msgpack.Encoder().encode


def size_bytes(bodies: list[Any]) -> int:
    """Of all these messages together: as one array, less the head of the array."""
    return len(_encode(bodies)) - (1 if len(bodies) < 16 else 3 if len(bodies) < 65_536 else 5)


class FlowsDump(msgspec.Struct, array_like=True):
    rng: int
    last_id: int
    touched: list[str]
    counts: list[tuple[str, str, int, int, int]]


class Flows:
    """What went over each link in the window that is open now."""

    def __init__(self, sample_every: int, seed: int) -> None:
        self.sample_every = sample_every
        self.sample_ppm = 1_000_000 // sample_every
        self.rng = Rng(seed_of(seed, "sample"))
        self.last_id = 0
        self.touched: dict[str, None] = {}  # nodes whose state may have changed
        # link -> the messages that are not in `counts` yet; they are measured together
        self.sent: defaultdict[tuple[str, str], list[Any]] = defaultdict(list)
        # link -> messages, bytes, errors
        self.counts: defaultdict[tuple[str, str], list[int]] = defaultdict(lambda: [0, 0, 0])

    def sample(self) -> bool:
        return self.rng.chance(self.sample_ppm)

    def hidden_id(self) -> int:
        self.last_id -= 1
        return self.last_id

    def failed(self, src: str, dst: str) -> None:
        self.counts[src, dst][2] += 1

    def _totals(self) -> list[tuple[str, str, int, int, int]]:
        for link, bodies in self.sent.items():
            if bodies:
                count = self.counts[link]
                count[0] += len(bodies)
                count[1] += size_bytes(bodies)
                bodies.clear()
        return [(*link, *numbers) for link, numbers in sorted(self.counts.items())]  # type: ignore[misc]

    def close_window(self) -> list[tuple[str, str, int, int, int]]:
        """What flowed over each link: sender, receiver, messages, bytes, errors. Opens the next
        window.
        """
        totals = self._totals()
        self.counts.clear()
        return totals

    def discard_window(self) -> int:
        """Like `close_window`, for a run that records nothing. Returns the number of links."""
        links = len(self.counts.keys() | {link for link, bodies in self.sent.items() if bodies})
        self.sent.clear()
        self.counts.clear()
        return links

    def forget(self, id: str) -> None:
        """This node has left the run."""
        self.touched.pop(id, None)
        for src, dst, *_ in self._totals():
            if id in (src, dst):
                del self.counts[src, dst]

    def take_touched(self) -> dict[str, None]:
        """The nodes whose state may have changed since this was asked last."""
        touched = self.touched.copy()
        self.touched.clear()
        return touched

    def dump(self) -> FlowsDump:
        return FlowsDump(self.rng.state, self.last_id, list(self.touched), self._totals())

    def load(self, dump: FlowsDump) -> None:
        self.rng.state, self.last_id = dump.rng, dump.last_id
        self.touched = dict.fromkeys(dump.touched)
        self.counts |= {(src, dst): list(numbers) for src, dst, *numbers in dump.counts}

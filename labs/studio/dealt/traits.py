"""The six traits of a dealt brief, and the move that each of their values calls for."""

from itertools import product
from typing import NamedTuple


class Value(NamedTuple):
    """`words` are for an instructor. A value without a `move` calls for leaving one out."""

    words: str
    move: str = ""


VALUES = {
    "reads": {
        "stale": Value("pages may be stale", "cache"),
        "fresh": Value("pages must be fresh", "cores"),
    },
    "payment": {
        "now": Value("the card is charged first"),
        "later": Value("the card may be charged later", "queue"),
    },
    "partner": {
        "required": Value("the partner is required"),
        "optional": Value("the partner is optional", "fallback"),
    },
    "users": {
        "home": Value("users in one region"),
        "overseas": Value("users overseas", "cdn"),
    },
    "surge": {
        "none": Value("no surge"),
        "rush": Value("a monthly rush", "fleet"),
        "bots": Value("bots", "limiter"),
    },
    "outage": {
        "crash": Value("a crash that nobody may notice", "retries"),
        "zone": Value("a lost zone", "zones"),
        "pause": Value("a crash that may be noticed"),
    },
}
# Every client forbids lost writes and split brain, so every brief calls for these.
SAFETY_MOVES = frozenset({"follower", "majority"})
STANDBY = "standby"  # a second worker, which a queue needs if a zone can be lost
TRAIT_MOVES = frozenset(value.move for one in VALUES.values() for value in one.values()) - {""}
ALL_MOVES = SAFETY_MOVES | TRAIT_MOVES | {STANDBY}
LATE_MOVES = frozenset({"cdn", "fleet", "limiter", "zones"})  # taught after lesson 8.6


class Traits(NamedTuple):
    reads: str
    payment: str
    partner: str
    users: str
    surge: str
    outage: str

    @property
    def moves(self) -> frozenset[str]:
        moves = {VALUES[name][value].move for name, value in self._asdict().items()} - {""}
        return SAFETY_MOVES | moves | ({STANDBY} if {"queue", "zones"} <= moves else set())

    @property
    def is_easy(self) -> bool:
        return not self.moves & LATE_MOVES

    @property
    def is_graded(self) -> bool:
        """Instances for marks have a surge and one or two of these three moves, so they are about
        equally hard. The others are left for practice.
        """
        return self.surge != "none" and len(self.moves & {"queue", "fallback", "cdn"}) in (1, 2)

    @property
    def number(self) -> int:
        """Three digits that are different for all traits, and do not spell them."""
        return 100 + ALL_TRAITS.index(self) * 347 % 900

    def describe(self) -> dict[str, str]:
        return {name: VALUES[name][value].words for name, value in self._asdict().items()}

    def list_differences(self, other: Traits) -> list[str]:
        return [name for name in self._fields if getattr(self, name) != getattr(other, name)]


ALL_TRAITS = tuple(Traits(*values) for values in product(*VALUES.values()))
# It calls for every costly move but the cache, so turning everything on almost fits its budget.
NEEDS_EVERYTHING = Traits("fresh", "later", "required", "overseas", "bots", "zone")
DEALT_TRAITS = tuple(
    one for one in ALL_TRAITS if (one.surge != "none" or one.is_easy) and one != NEEDS_EVERYTHING
)

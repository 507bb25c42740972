"""Four replicated data types. The result of each merge depends neither on the order of the copies
nor on how often a copy is merged. All values are sorted tuples, so equal states are equal values.

Sources: Shapiro, Preguiça, Baquero and Zawirski, "A comprehensive study of Convergent and
Commutative Replicated Data Types", INRIA report 7506, 2011, section 3. The set needs no list of
deleted tags: Bieniusa and others, "An optimized conflict-free replicated set", 2012.
"""

import msgspec

type Counts = tuple[tuple[str, int], ...]  # a number for each node; only that node raises it


class Tag(msgspec.Struct, frozen=True, array_like=True, order=True):
    """The name of one change. No other change has it."""

    version: int  # higher than that of each change that its node had seen
    node: str
    count: int  # the node's first change has 1

    def within(self, seen: Counts) -> bool:
        return self.count <= count_of(seen, self.node)


# Counter (G-Counter). A version vector is the same thing: it counts the changes of each node.


def count_of(counts: Counts, node: str) -> int:
    return dict(counts).get(node, 0)


def total(counts: Counts) -> int:
    return sum(count for _, count in counts)


def increment(counts: Counts, node: str) -> Counts:
    return tuple(sorted((dict(counts) | {node: count_of(counts, node) + 1}).items()))


def merge_counts(mine: Counts, theirs: Counts) -> Counts:
    """The larger entry of each node."""
    return tuple(dict(sorted(mine + theirs)).items())


def has_more(mine: Counts, theirs: Counts) -> bool:
    known = dict(theirs)
    return any(count > known.get(node, 0) for node, count in mine)


# Set (observed-remove set)

type Items = tuple[tuple[str, Tag], ...]


def remove(items: Items, name: str) -> Items:
    return tuple(item for item in items if item[0] != name)


def add(items: Items, name: str, tag: Tag) -> Items:
    return tuple(sorted((*remove(items, name), (name, tag))))


def merge_items(mine: Items, my_seen: Counts, theirs: Items, their_seen: Counts) -> Items:
    """A copy that has seen a tag and does not hold it has deleted it."""
    kept = [item for item in mine if item in theirs or not item[1].within(their_seen)]
    return tuple(sorted(kept + [item for item in theirs if not item[1].within(my_seen)]))


# Map (a last-writer-wins register for each key)

Entries = tuple[tuple[str, Tag, int], ...]


def put(entries: Entries, key: str, tag: Tag, value: int) -> Entries:
    return tuple(sorted([(key, tag, value), *(entry for entry in entries if entry[0] != key)]))


def merge_entries(mine: Entries, theirs: Entries) -> Entries:
    """For each key, the entry with the higher tag."""
    return tuple({entry[0]: entry for entry in sorted(mine + theirs)}.values())


# Text (replicated growable array, of words)


class Word(msgspec.Struct, frozen=True, array_like=True, order=True):
    tag: Tag
    after: Tag | None  # the word at its left when it was typed
    text: str
    erased: bool = False  # it stays in the state, since other words may stand after it


type Words = tuple[Word, ...]


def in_order(words: Words, after: Tag | None = None) -> list[Word]:
    """Of several words that were typed after the same word, the highest tag stands first."""
    followers = [word for word in reversed(words) if word.after == after]
    return [one for word in followers for one in (word, *in_order(words, word.tag))]


def visible(words: Words) -> list[Word]:
    return [word for word in in_order(words) if not word.erased]


def insert(words: Words, place: int, text: str, tag: Tag) -> Words:
    """`place` words stand before the new one, or all if there are fewer."""
    before = visible(words)[:place]
    return (*words, Word(tag, before[-1].tag if before else None, text))


def erase(words: Words, text: str) -> Words:
    return tuple(Word(w.tag, w.after, w.text, w.erased or w.text == text) for w in words)


def merge_words(mine: Words, theirs: Words) -> Words:
    """All words of both. A word that one copy has erased is erased."""
    return tuple({word.tag: word for word in sorted(mine + theirs)}.values())

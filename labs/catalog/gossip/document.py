"""The data of which each node has a copy: one value of each type in `crdt.py`.

A copy always travels whole. So `seen` says exactly which changes have gone into it.
"""

from collections import Counter

import msgspec
from msgspec.structs import replace

from labs.catalog.gossip import crdt
from labs.catalog.gossip.config import Settings
from labs.catalog.gossip.crdt import Tag, Word

CHANGES_MAX = 200
WORDS_MAX = 24  # with those that are erased
COUNT_MAX = 9_999  # counters that are added up by mistake would grow without end
PRODUCTS = ("jackets", "boots", "hats")
GROCERIES = ("tuna", "milk", "rice", "tea")
START = Tag(0, "start", 0)
BEFORE_START = Tag(-1, "start", 0)


class Edit(msgspec.Struct, frozen=True, array_like=True):
    """What a person does to one copy."""

    verb: str  # like, unlike, add, delete, set, type or erase
    name: str  # the item, the product or the word
    number: int | None = None  # the stock, or the place of the word


class Document(msgspec.Struct, frozen=True):
    seen: crdt.Counts = ()
    newest: Tag = START
    stock: crdt.Entries = (("jackets", START, 1),)
    likes: crdt.Counts = ()
    unlikes: crdt.Counts = ()  # two counters that only grow make one that can fall (PN-Counter)
    items: crdt.Items = (("tuna", START),)
    deleted_names: tuple[str, ...] = ()  # used only where additions have no tags
    words: crdt.Words = (Word(BEFORE_START, None, "Feed"), Word(START, BEFORE_START, "cat"))

    def like_count(self) -> int:
        return crdt.total(self.likes) - crdt.total(self.unlikes)

    def stock_by_product(self) -> dict[str, int]:
        return {product: count for product, _, count in self.stock}

    def shopping_list(self) -> list[str]:
        return sorted({name for name, _ in self.items} - set(self.deleted_names))

    def text(self) -> list[str]:
        return [word.text for word in crdt.visible(self.words)]


def refusal(document: Document, edit: Edit) -> str:
    """Why this edit cannot be made; empty if it can."""
    if crdt.total(document.seen) >= CHANGES_MAX:
        return f"a replica takes at most {CHANGES_MAX} changes"
    if edit.verb == "type" and len(document.words) >= WORDS_MAX:
        return f"the text holds at most {WORDS_MAX} words, with those that were erased"
    if edit.verb == "erase" and edit.name not in document.text():
        return f"“{edit.name}” is not in its text"
    if edit.verb == "delete" and edit.name not in document.shopping_list():
        return f"{edit.name} is not on its list"
    return ""


def edited(old: Document, edit: Edit, me: str, settings: Settings) -> Document:
    seen = crdt.increment(old.seen, me)
    tag = Tag(old.newest.version + 1, me, crdt.count_of(seen, me))
    new = replace(old, seen=seen, newest=tag)
    match edit:
        case Edit("like"):
            return replace(new, likes=crdt.increment(old.likes, me))
        case Edit("unlike"):
            return replace(new, unlikes=crdt.increment(old.unlikes, me))
        case Edit("set", product, int(count)):
            return replace(new, stock=crdt.put(old.stock, product, tag, count))
        case Edit("add", item):
            return replace(new, items=crdt.add(old.items, item, tag))
        case Edit("delete", item) if settings.tag_additions:
            return replace(new, items=crdt.remove(old.items, item))
        case Edit("delete", item):
            return replace(new, deleted_names=tuple(sorted((*old.deleted_names, item))))
        case Edit("type", word, int(place)):
            return replace(new, words=crdt.insert(old.words, place, word, tag))
        case Edit("erase", word):
            return replace(new, words=crdt.erase(old.words, word))
    raise AssertionError(edit)


def merged(mine: Document, theirs: Document, settings: Settings) -> Document:
    seen = crdt.merge_counts(mine.seen, theirs.seen)
    if not settings.merge_changes:
        return replace(theirs if theirs.newest > mine.newest else mine, seen=seen)
    merge_likes = crdt.merge_counts if settings.count_once else add_up
    stock = crdt.merge_entries(mine.stock, theirs.stock)
    return Document(
        seen=seen,
        newest=max(mine.newest, theirs.newest),
        stock=stock if settings.compare_versions else theirs.stock,
        likes=merge_likes(mine.likes, theirs.likes),
        unlikes=merge_likes(mine.unlikes, theirs.unlikes),
        items=crdt.merge_items(mine.items, mine.seen, theirs.items, theirs.seen),
        deleted_names=tuple(sorted({*mine.deleted_names, *theirs.deleted_names})),
        words=crdt.merge_words(mine.words, theirs.words),
    )


def add_up(mine: crdt.Counts, theirs: crdt.Counts) -> crdt.Counts:
    """The wrong way to merge counters: a like that arrives twice counts twice."""
    sums = Counter(dict(mine)) + Counter(dict(theirs))
    return tuple((node, min(count, COUNT_MAX)) for node, count in sorted(sums.items()))

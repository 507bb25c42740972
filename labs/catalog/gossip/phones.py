"""Two phones with one shopping list. They send nothing, except when the reader syncs them.

They edit and merge as every node does. Each also remembers its owner's edits, so that it can say
what a sync did to them. That verdict compares the edits with the merged list. No merge reads it.
"""

from collections.abc import Iterable
from typing import Any, NamedTuple

from msgspec.structs import replace

from labs.catalog.gossip.crdt import Tag
from labs.catalog.gossip.document import Document, Edit
from labs.catalog.gossip.messages import Repair
from labs.catalog.gossip.node import GossipNode
from labs.engine.definition import Action
from labs.engine.node import Context
from labs.engine.process import UP
from labs.engine.simulation import Simulation

PHONES = ("ana", "ben")
SYNCS_KEPT = 3


class Deed(NamedTuple):
    """A person's latest edit of one item."""

    item: str
    verb: str  # add, delete, or blocked for an addition that the phone's own tombstone hides
    tags: str  # those that a deletion removed


class Verdict(NamedTuple):
    sync: int  # the first has 1
    item: str
    verb: str
    fate: str  # kept, blocked, lost, undone, or returned if the other person added it meanwhile
    tags: str  # those that a deletion removed


class Item(NamedTuple):
    item: str
    tags: str
    is_listed: bool  # unless a tombstone hides it


def name_tags(tags: Iterable[Tag]) -> str:
    return ", ".join(f"{tag.node.title()} {tag.count}" if tag.count else "old" for tag in tags)


def judge(deed: Deed, is_listed: bool, theirs: Iterable[Deed]) -> str:
    if deed.verb == "blocked":
        return "blocked"
    if deed.verb == "add":
        return "kept" if is_listed else "lost"
    if not is_listed:
        return "kept"
    is_added = any(other.item == deed.item and other.verb == "add" for other in theirs)
    return "returned" if is_added else "undone"


class Phone(GossipNode):
    class Disk(GossipNode.Disk):
        deeds: tuple[Deed, ...] = ()  # since the last sync began
        syncs: int = 0
        verdicts: tuple[Verdict, ...] = ()

    class Memory(GossipNode.Memory):
        syncing: tuple[tuple[Deed, ...], tuple[Deed, ...]] | None = None  # mine and theirs

    disk: Disk
    memory: Memory

    @property
    def policy(self) -> str:
        if not self.settings.merge_changes:
            return "last"
        return "tags" if self.settings.tag_additions else "names"

    def begin_telling(self, ctx: Context) -> None:
        """A phone spreads no rumours."""

    def edit(self, edit: Edit, ctx: Context) -> None:
        old = self.disk.document
        if edit.verb in ("add", "delete"):
            is_blocked = edit.verb == "add" and edit.name in old.deleted_names
            tags = name_tags(tag for item, tag in old.items if item == edit.name)
            deed = Deed(edit.name, "blocked" if is_blocked else edit.verb, tags)
            self.disk.deeds = (*(one for one in self.disk.deeds if one.item != edit.name), deed)
        # Versions follow the clock, so that the last write is the one that was made last.
        newest = replace(old.newest, version=max(old.newest.version, ctx.monotonic_us))
        self.disk.document = replace(old, newest=newest)
        super().edit(edit, ctx)
        if edit.verb == "add":
            self.keep_other_tags(old, edit.name, ctx)

    def keep_other_tags(self, old: Document, name: str, ctx: Context) -> None:
        """As in Bieniusa's set, an addition replaces only its own phone's tag of that item."""
        others = [(item, tag) for item, tag in old.items if item == name and tag.node != ctx.me]
        new = self.disk.document
        self.store(replace(new, items=tuple(sorted((*new.items, *others)))), ctx)

    def begin_sync(self, theirs: tuple[Deed, ...], ctx: Context) -> None:
        self.memory.syncing = (self.disk.deeds, theirs)
        self.disk.deeds = ()
        ctx.sync()
        ctx.send(ctx.peers[0], Repair(self.disk.document, wants_yours=False))

    def on_repair(self, src: str, repair: Repair, ctx: Context) -> None:
        super().on_repair(src, repair, ctx)
        if self.memory.syncing is None:
            return
        (mine, theirs), self.memory.syncing = self.memory.syncing, None
        disk, listed = self.disk, self.disk.document.shopping_list()
        edited_again = {deed.item for deed in disk.deeds}
        disk.syncs += 1
        disk.verdicts = (
            *(verdict for verdict in disk.verdicts if verdict.sync > disk.syncs - SYNCS_KEPT),
            *(
                Verdict(
                    disk.syncs,
                    deed.item,
                    deed.verb,
                    judge(deed, deed.item in listed, theirs),
                    deed.tags,
                )
                for deed in mine
                if deed.item not in edited_again
            ),
        )
        ctx.sync()

    def snapshot(self) -> dict[str, Any]:
        document = self.disk.document
        names = sorted({item for item, _ in document.items})
        return super().snapshot() | {
            "items": tuple(
                Item(
                    name,
                    name_tags(tag for item, tag in document.items if item == name),
                    name not in document.deleted_names,
                )
                for name in names
            ),
            "policy": self.policy,
            "version": document.newest.version,
            "deeds": self.memory.syncing[0] if self.memory.syncing else self.disk.deeds,
            "syncs": self.disk.syncs,
            "verdicts": self.disk.verdicts,
        }


def sync_phones(simulation: Simulation, args: dict[str, Any]) -> str:
    processes = list(simulation.processes.values())
    phones = [process.node for process in processes if isinstance(process.node, Phone)]
    if not phones:
        return "Nothing changed, because this scenario has no two phones"
    if simulation.flights or any(process.status != UP for process in processes):
        return "Nothing changed, because a phone is busy or not running"
    others = [phone.disk.deeds for phone in reversed(phones)]
    for process, phone, theirs in zip(processes, phones, others, strict=True):
        simulation.call(process, phone.begin_sync, theirs, process.context)
    return "The phones sent each other their lists, and went offline again"


SYNC = Action(
    name="sync_phones",
    title="Sync the phones",
    help="In the scenario with two phones, each sends its list to the other once.",
    apply=sync_phones,
    fault=False,
)

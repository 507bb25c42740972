"""How a change reaches all copies.

- Rumours are fast. A node with news tells `fan_out` random nodes in each round, and stops after
  `rounds` rounds. A rumour can end before everybody has heard it.
- Anti-entropy is slow and never stops. Each node compares its copy with one other node after
  another, and both get what they lack.

Source: Demers and others, "Epidemic Algorithms for Replicated Database Maintenance", PODC 1987,
sections 1.3 (push-pull), 1.4 (rumours; here blind, with a counter) and 1.5 (both together).
"""

from labs.catalog.gossip.config import ROUND_US
from labs.catalog.gossip.crdt import has_more
from labs.catalog.gossip.document import Document, merged
from labs.catalog.gossip.messages import Compare, Repair, Rumour
from labs.catalog.gossip.state import GossipState, pick
from labs.engine.node import Context


class Epidemic(GossipState):
    def store(self, document: Document, ctx: Context) -> None:
        self.disk.document = document
        ctx.sync()

    def merge(self, theirs: Document, ctx: Context) -> bool:
        """Whether the other copy had news."""
        mine = self.disk.document
        self.store(merged(mine, theirs, self.settings), ctx)
        return has_more(theirs.seen, mine.seen)

    # Rumours

    def begin_telling(self, ctx: Context) -> None:
        """Rounds begin at full seconds, so that a reader can count them."""
        if not self.memory.rounds_left:
            ctx.set_timer("round", ROUND_US - ctx.monotonic_us % ROUND_US)
        self.memory.rounds_left = self.settings.rounds

    def tell(self, ctx: Context) -> None:
        listeners = pick(self.living_peers(ctx), self.settings.fan_out, ctx)
        self.disk.rumours_sent += len(listeners)
        ctx.sync()
        for peer in listeners:
            ctx.send(peer, Rumour(self.disk.document))
        self.memory.rounds_left -= 1
        if self.memory.rounds_left:
            ctx.set_timer("round", ROUND_US)

    def on_rumour(self, src: str, rumour: Rumour, ctx: Context) -> None:
        if self.merge(rumour.document, ctx):
            ctx.note("heard", source=src)
            self.begin_telling(ctx)

    # Anti-entropy

    def plan_comparisons(self, ctx: Context) -> None:
        if not self.settings.anti_entropy:
            ctx.cancel_timer("compare")
            return
        self.memory.partners = tuple(pick(ctx.peers, len(ctx.peers), ctx))
        ctx.set_timer("compare", self.settings.compare_ms * ctx.random(500, 1500))

    def compare(self, ctx: Context) -> None:
        if not self.settings.anti_entropy:
            return  # the timer had fired while the node was paused
        partner, *others = self.memory.partners
        self.memory.partners = (*others, partner)
        ctx.send(partner, Compare(self.disk.document.seen))
        ctx.set_timer("compare", self.settings.compare_ms * 1000)

    def on_compare(self, src: str, compare: Compare, ctx: Context) -> None:
        mine = self.disk.document
        if compare.seen != mine.seen:
            ctx.send(src, Repair(mine, wants_yours=has_more(compare.seen, mine.seen)))

    def on_repair(self, src: str, repair: Repair, ctx: Context) -> None:
        if self.merge(repair.document, ctx):
            ctx.note("repaired", source=src)
        if repair.wants_yours:
            ctx.send(src, Repair(self.disk.document, wants_yours=False))

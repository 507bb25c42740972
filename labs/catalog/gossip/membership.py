"""Which nodes run: each node has its own list, and no node owns the true one.

- In each period a node probes one member. If no Ack comes, it asks helpers to try.
- A member that stays silent is suspected, and after `suspect_ms` it is removed.
- A member that hears of a suspicion against itself refutes it with a higher incarnation.
- Changed beliefs travel inside the probes. They have no messages of their own.

Source: Das, Gupta and Motivala, "SWIM: Scalable Weakly-consistent Infection-style Process Group
Membership Protocol", DSN 2002, sections 3.1 and 4.1 to 4.3. In the paper a removal is final. Here
a removed member still gets a Ping in each pass and can return with a higher incarnation, so that
the lists agree again after a partition.
"""

from labs.catalog.gossip.config import HELPERS
from labs.catalog.gossip.messages import ALIVE, DEAD, SUSPECT, Ack, Belief, Ping, PingReq
from labs.catalog.gossip.state import GossipState, pick
from labs.engine.node import Context

RANK = {ALIVE: 0, SUSPECT: 1, DEAD: 2}
UPDATES_MAX = 6  # in one message, besides the beliefs about its sender and its receiver
TELL_FACTOR = 3  # a belief is passed on about so many times log2 of the number of nodes
SUSPICION = "suspicion-of-"  # with a member: the name of a timer


def overrides(new: Belief, old: Belief) -> bool:
    """The higher incarnation wins. With equal incarnations the worse state wins."""
    return (new.incarnation, RANK[new.state]) > (old.incarnation, RANK[old.state])


class Membership(GossipState):
    def begin_probing(self, ctx: Context) -> None:
        self.raise_incarnation(ctx)
        self.memory.first_incarnation = self.disk.incarnation
        self.memory.members = {peer: Belief(peer, ALIVE, 1) for peer in ctx.peers}
        ctx.set_timer("probe", ctx.random(1, self.settings.probe_us))

    def raise_incarnation(self, ctx: Context) -> None:
        self.disk.incarnation += 1
        ctx.sync()

    # Probes

    def on_ping(self, src: str, ping: Ping, ctx: Context) -> None:
        self.learn(ping.updates, ctx)
        ctx.send(src, Ack(ping.origin, ctx.me, ping.probe, self.updates_for(src, ctx)))

    def on_ping_req(self, src: str, request: PingReq, ctx: Context) -> None:
        self.learn(request.updates, ctx)
        ctx.send(request.target, Ping(src, request.probe, self.updates_for(request.target, ctx)))

    def on_ack(self, src: str, ack: Ack, ctx: Context) -> None:
        self.learn(ack.updates, ctx)
        awaited = self.memory.awaited
        if ack.origin != ctx.me:
            updates = self.updates_for(ack.origin, ctx)
            ctx.send(ack.origin, Ack(ack.origin, ack.target, ack.probe, updates))
        elif awaited and (ack.target, ack.probe) == (awaited.member, self.memory.probe):
            self.memory.awaited = None
            ctx.cancel_timer("ack")
            if src != ack.target:
                ctx.note("helped", member=ack.target, helper=src)

    def probe(self, ctx: Context) -> None:
        memory = self.memory
        memory.probe += 1
        memory.to_probe = memory.to_probe or pick(ctx.peers, len(ctx.peers), ctx)
        target = memory.to_probe.pop()
        ctx.send(target, Ping(ctx.me, memory.probe, self.updates_for(target, ctx)))
        belief = memory.members[target]
        memory.awaited = None if belief.state == DEAD else belief
        if memory.awaited and self.settings.indirect_probes:
            ctx.set_timer("ack", self.settings.ack_us)
        ctx.set_timer("probe", self.settings.probe_us)

    def ask_helpers(self, ctx: Context) -> None:
        if self.memory.awaited is None:
            return
        target = self.memory.awaited.member
        for helper in pick((one for one in self.believed(ALIVE) if one != target), HELPERS, ctx):
            ctx.send(helper, PingReq(target, self.memory.probe, self.updates_for(helper, ctx)))

    def end_probe(self, ctx: Context) -> None:
        if self.memory.awaited:
            state = SUSPECT if self.settings.suspect_first else DEAD
            self.believe(self.memory.awaited._replace(state=state), ctx)

    def end_suspicion(self, member: str, ctx: Context) -> None:
        _, state, incarnation = self.memory.members[member]
        if state == SUSPECT:
            self.believe(Belief(member, DEAD, incarnation), ctx)

    # Beliefs

    def learn(self, updates: tuple[Belief, ...], ctx: Context) -> None:
        for belief in updates:
            if belief.member != ctx.me:
                self.believe(belief, ctx)
            elif self.settings.refute and overrides(belief, self.own_belief(ctx)):
                self.raise_incarnation(ctx)
                ctx.note("refuted", state=belief.state, incarnation=self.disk.incarnation)

    def believe(self, belief: Belief, ctx: Context) -> None:
        member, state, _ = belief
        old = self.memory.members[member]
        if not overrides(belief, old):
            return
        self.memory.members[member] = belief
        self.memory.times_told[member] = 0
        if state == SUSPECT:
            ctx.set_timer(SUSPICION + member, self.settings.suspect_ms * 1000)
        else:
            ctx.cancel_timer(SUSPICION + member)
        if state == old.state:
            return
        if state == SUSPECT:
            ctx.note("suspected", member=member)
        elif state == DEAD:
            ctx.note("removed", member=member)
        else:
            ctx.note("cleared", member=member)

    def own_belief(self, ctx: Context) -> Belief:
        return Belief(ctx.me, ALIVE, self.disk.incarnation)

    def updates_for(self, receiver: str, ctx: Context) -> tuple[Belief, ...]:
        """The beliefs that were told least often. A receiver always hears a doubt about itself."""
        members, told = self.memory.members, self.memory.times_told
        chosen = sorted(told, key=lambda member: (told[member], member))[:UPDATES_MAX]
        for member in chosen:
            told[member] += 1
            if told[member] >= TELL_FACTOR * len(members).bit_length():
                del told[member]
        if members[receiver].state != ALIVE and receiver not in chosen:
            chosen.append(receiver)
        return (self.own_belief(ctx), *(members[member] for member in chosen))

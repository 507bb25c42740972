"""Dissertation §3.10, §4: one server joins or leaves at a time, and a leader can hand over.

A server that joins first catches up without a vote, in rounds: each brings it what stood in the
log when the round began. After the first round that is shorter than an election timeout it is
added; after the last one it is given up (§4.2.1). A configuration counts as soon as it is in the
log; the next change waits until this one is committed, and until the leader has committed an entry
of its own term (the correction of 2015). A leader that is no longer a member steps down once that
is committed (§4.2.2).
"""

from msgspec.structs import replace

from labs.catalog.raft.messages import Entry, TimeoutNow
from labs.catalog.raft.service import Service
from labs.catalog.raft.state import LEADER, MEMBERS, Learner
from labs.engine.node import Context

ROUNDS_MAX = 10  # in which a server that is to join catches up


class Membership(Service):
    def change_refused(self) -> str:
        """Why no change can begin now; empty where one can."""
        memory = self.memory
        if memory.role != LEADER:
            return "it does not lead"
        if memory.members_index > memory.commit_index or memory.learner is not None:
            return "the last change is not finished"
        if self.config.commit_before_change and not self.knows_commit():
            return "it has not yet committed an entry of its own term"
        return ""

    def add_server(self, id: str, ctx: Context) -> str:
        """Begin to bring a server in. Returns why not, or nothing."""
        refused = self.change_refused() or (
            "it is a member already" if id in self.memory.members else ""
        )
        if not refused:
            self.begin_round(id, 1, ctx)
            self.track_members(ctx)
            self.memory.next_index = {**self.memory.next_index, id: 1}
            self.replicate(ctx)
        return refused

    def begin_round(self, id: str, round: int, ctx: Context) -> None:
        match_index = self.memory.match_index.get(id, 0)
        now_us = ctx.monotonic_us
        self.memory.learner = Learner(id, round, self.last_index, now_us, match_index)
        ctx.set_timer("learner", self.config.election_us_max)

    def on_learner_progress(self, learner: Learner, ctx: Context) -> None:
        """It is added once it lacks nothing, or so little that a round was short."""
        match_index = self.memory.match_index[learner.id]
        if match_index < learner.last_index:
            return
        took_us = ctx.monotonic_us - learner.began_us
        if match_index == self.last_index or took_us < self.config.election_us_max:
            self.memory.learner = None
            ctx.cancel_timer("learner")
            self.append_members((*self.memory.members, learner.id), ctx)
        else:
            self.end_round(learner, ctx)

    def on_learner_late(self, ctx: Context) -> None:
        """The round has taken an election timeout. It goes on where the server came further."""
        learner = self.memory.learner
        if learner is None:
            return
        match_index = self.memory.match_index[learner.id]
        if match_index > learner.match_index:
            self.memory.learner = replace(learner, match_index=match_index)
            ctx.set_timer("learner", self.config.election_us_max)
        else:
            self.end_round(learner, ctx)

    def end_round(self, learner: Learner, ctx: Context) -> None:
        """A server that is gone, or never catches up, must not hold up every later change."""
        if learner.round < ROUNDS_MAX:
            self.begin_round(learner.id, learner.round + 1, ctx)
            return
        self.memory.learner = None
        self.track_members(ctx)
        ctx.note("gave_up", server=learner.id, rounds=ROUNDS_MAX)

    def remove_server(self, id: str, ctx: Context) -> str:
        """Take a server out. Returns why not, or nothing."""
        memory = self.memory
        refused = self.change_refused() or ("" if id in memory.members else "it is not a member")
        if not refused and len(memory.members) == 2:
            refused = "only two are left, and one alone has nobody to acknowledge what it writes"
        if not refused:
            self.append_members(tuple(member for member in memory.members if member != id), ctx)
        return refused

    def append_members(self, members: tuple[str, ...], ctx: Context) -> None:
        self.append(Entry(self.disk.current_term, MEMBERS + " ".join(members)), ctx)
        successor = self.memory.transfer_to
        if successor is not None and successor not in members:
            self.end_transfer(f"{successor} was removed", ctx)
        self.replicate(ctx)

    def on_progress(self, src: str, ctx: Context) -> None:
        """A follower or learner has come further."""
        memory = self.memory
        if memory.role != LEADER:
            return
        if memory.learner is not None and src == memory.learner.id:
            self.on_learner_progress(memory.learner, ctx)
        if src == memory.transfer_to and memory.match_index.get(src) == self.last_index:
            memory.handed_over = True
            ctx.send(src, TimeoutNow(self.disk.current_term))

    def on_commit(self, ctx: Context) -> None:
        memory = self.memory
        if (
            memory.role == LEADER
            and ctx.me not in memory.members
            and memory.commit_index >= memory.members_index
        ):
            ctx.note("left", term=self.disk.current_term)
            self.follow(None, ctx)

    def transfer_leadership(self, id: str, ctx: Context) -> str:
        """Hand over to a member. Clients wait meanwhile; if it does not work within an election
        timeout, this leader goes on (§3.10). The same order again gives it no more time.
        """
        memory = self.memory
        if memory.role != LEADER or id == ctx.me or id not in memory.members:
            return "only a leader can hand over, and only to another member"
        if memory.transfer_to == id:
            return f"it is handing over to {id} already"
        if memory.transfer_to is not None:
            self.end_transfer(f"{id} is to lead instead", ctx)
        memory.transfer_to = id
        ctx.set_timer("transfer", self.config.election_us_max)
        self.send_append(id, ctx)
        self.on_progress(id, ctx)
        return ""

    def end_transfer(self, why: str, ctx: Context) -> None:
        """§3.10: this leader goes on, and serves clients again."""
        memory = self.memory
        if memory.transfer_to is not None:
            ctx.note("transfer_ended", successor=memory.transfer_to, why=why)
            memory.transfer_to = None
            ctx.cancel_timer("transfer")

"""Leader election (§5.2), with pre-vote and check-quorum from the dissertation.

A follower that hears no leader before its election timeout expires becomes a candidate: it starts a
new term, votes for itself and asks the others. Each server votes once per term and syncs that vote
before it answers, so two candidates cannot both win a majority. It refuses a candidate whose log
is behind its own (§5.4.1), which is why every leader has all committed entries. Timeouts are
random, so a split vote rarely happens twice.

    follower -> pre-candidate -> candidate -> leader
    any role -> follower, when it sees a higher term

With pre-vote, a server first asks whether it could win, and only then raises its term. With
check-quorum, a leader steps down when a majority no longer answers it. The election timer and the
step down to follower are in `state`, because replication needs them too.
"""

from labs.catalog.raft.membership import Membership
from labs.catalog.raft.messages import (
    Entry,
    PreVote,
    PreVoteReply,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from labs.catalog.raft.state import CANDIDATE, LEADER, PRE_CANDIDATE
from labs.engine.node import Context


class Election(Membership):
    # Message handlers

    def observe_term(self, term: int, ctx: Context) -> None:
        """§5.1: a server that sees a larger term takes it and follows."""
        if term > self.disk.current_term:
            self.become_follower(term, ctx)

    def on_pre_vote(self, src: str, body: PreVote, ctx: Context) -> None:
        """Dissertation §9.6: yes, if the log is up to date and no leader was heard lately. Nothing
        changes here.
        """
        granted = (
            body.term > self.disk.current_term
            and self.memory.role != LEADER
            and not self.heard_leader_recently(ctx)
            and self.log_is_up_to_date(body.last_log_index, body.last_log_term)
        )
        ctx.send(src, PreVoteReply(body.term if granted else self.disk.current_term, granted))

    def on_pre_vote_reply(self, src: str, body: PreVoteReply, ctx: Context) -> None:
        memory = self.memory
        if not body.vote_granted:
            self.observe_term(body.term, ctx)
        elif (
            memory.role == PRE_CANDIDATE
            and body.term == self.disk.current_term + 1
            and src not in memory.votes
        ):
            memory.votes = (*memory.votes, src)
            if self.is_majority(memory.votes):
                self.become_candidate(ctx)

    def on_request_vote(self, src: str, body: RequestVote, ctx: Context) -> None:
        """§5.2: one vote a term. §5.4.1: none for a candidate whose log is behind."""
        # With pre-vote nobody campaigns while a leader is heard, unless that leader asked for it
        # (dissertation §4.2.3).
        if (
            self.uses_pre_vote
            and not body.transfer
            and (self.memory.role == LEADER or self.heard_leader_recently(ctx))
        ):
            return
        self.observe_term(body.term, ctx)
        disk = self.disk
        granted = (
            body.term == disk.current_term
            and disk.voted_for in (None, src)
            and self.log_is_up_to_date(body.last_log_index, body.last_log_term)
        )
        if granted:
            disk.voted_for = src
            if self.config.sync_before_vote:
                ctx.sync()
            self.restart_election_timer(ctx)
        ctx.send(src, RequestVoteReply(disk.current_term, granted))

    def on_request_vote_reply(self, src: str, body: RequestVoteReply, ctx: Context) -> None:
        memory = self.memory
        if (
            memory.role != CANDIDATE
            or body.term != self.disk.current_term
            or not body.vote_granted
            or src in memory.votes
        ):
            return
        memory.votes = (*memory.votes, src)
        if self.is_majority(memory.votes):
            self.become_leader(ctx)

    def on_timeout_now(self, src: str, body: TimeoutNow, ctx: Context) -> None:
        if body.term == self.disk.current_term and ctx.me in self.memory.members:
            self.memory.transfer = True
            self.become_candidate(ctx)

    # Timeouts

    def on_election_timeout(self, ctx: Context) -> None:
        if not self.may_campaign(ctx.me):
            self.restart_election_timer(ctx)  # a server outside the configuration only listens
        elif self.uses_pre_vote:
            self.become_pre_candidate(ctx)
        else:
            self.become_candidate(ctx)

    def check_quorum(self, ctx: Context) -> None:
        """Dissertation §6.2: a leader steps down if an election timeout passes without a round of
        heartbeats that a majority answers. Its followers can elect another only when its heartbeats
        end, and its clients look for another only then.
        """
        memory, timeout_us = self.memory, self.config.election_us_max
        if (
            self.uses_check_quorum
            and memory.role == LEADER
            and ctx.monotonic_us - memory.quorum_us >= timeout_us
        ):
            ctx.note("lost_quorum", term=self.disk.current_term)
            self.follow(None, ctx)

    # Roles

    def become_pre_candidate(self, ctx: Context) -> None:
        """Dissertation §9.6: ask first, so that a server that was cut off does not depose a leader
        when it comes back.
        """
        memory = self.memory
        memory.role, memory.leader_id, memory.votes, memory.transfer = (
            PRE_CANDIDATE,
            None,
            (ctx.me,),
            False,
        )
        ctx.note("lost_patience", term=self.disk.current_term)
        self.restart_election_timer(ctx)
        body = PreVote(
            self.disk.current_term + 1, ctx.me, self.last_index, self.term_at(self.last_index)
        )
        for peer in self.others(ctx):
            ctx.send(peer, body)
        if self.is_majority(memory.votes):
            self.become_candidate(ctx)

    def become_candidate(self, ctx: Context) -> None:
        disk, memory = self.disk, self.memory
        disk.current_term += 1
        disk.voted_for = ctx.me
        memory.role, memory.leader_id, memory.votes = CANDIDATE, None, (ctx.me,)
        ctx.note("election_started", term=disk.current_term)
        if self.config.sync_before_vote:
            ctx.sync()
        self.restart_election_timer(ctx)
        body = RequestVote(
            disk.current_term,
            ctx.me,
            self.last_index,
            self.term_at(self.last_index),
            memory.transfer,
        )
        for peer in self.others(ctx):
            ctx.send(peer, body)
        if self.is_majority(memory.votes):
            self.become_leader(ctx)

    def become_leader(self, ctx: Context) -> None:
        memory = self.memory
        memory.role, memory.leader_id = LEADER, ctx.me
        memory.next_index, memory.match_index, memory.acked_round, memory.round_sent_us = (
            {},
            {},
            {},
            {},
        )
        memory.reads, memory.learner, memory.transfer_to = (), None, None
        memory.transfer, memory.handed_over = False, False
        memory.quorum_round, memory.quorum_us = memory.round, ctx.monotonic_us
        self.track_members(ctx)
        ctx.cancel_timer("election")
        ctx.note(
            "became_leader", term=self.disk.current_term, votes=", ".join(sorted(memory.votes))
        )
        # §8: only an entry of its own term tells a leader what is committed, so it opens the term
        # with one that does nothing.
        self.append(Entry(self.disk.current_term, ""), ctx)
        self.replicate(ctx)
        self.advance_commit(ctx)

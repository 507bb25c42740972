"""A Raft server: it passes each message and timer to the part that handles it.

Theory in three sentences. Time is divided into terms with at most one leader each; a server votes
once a term, first come first served, and only for a candidate whose log is at least as up to date
as its own (§5.2, §5.4.1). The leader appends commands to its log and replicates them; a follower
accepts entries only where its log matches just before them (§5.3). An entry of the leader's own
term that stands on a majority is committed, with everything before it, and every server applies
committed entries in order (§5.4.2).

Parts, each standing on the one before: `messages`, `state`, `replication`, `service`, `membership`,
and `election`.

Sources: Diego Ongaro and John Ousterhout, "In Search of an Understandable Consensus Algorithm
(Extended Version)", 2014 (section numbers alone); Diego Ongaro, "Consensus: Bridging Theory and
Practice", dissertation, 2014 (named as such).
"""

from typing import Any

from labs.catalog.raft.election import Election
from labs.catalog.raft.messages import (
    AppendEntries,
    AppendEntriesReply,
    ClientRequest,
    InstallSnapshot,
    PreVote,
    PreVoteReply,
    RaftConfig,
    RequestVote,
    RequestVoteReply,
    TimeoutNow,
)
from labs.catalog.raft.state import LEADER
from labs.engine.node import Context

# the newest entries a snapshot shows; the window moves on in steps, so that an append is a small
# change
LOG_SHOWN_MIN = 32
LOG_SHOWN_STEP = 16


class RaftNode(Election):
    """Every server has the timer `election`. A leader also has `heartbeat`, `learner` (a round in
    which a new server catches up) and `transfer` (the deadline of a leadership transfer).
    """

    def __init__(self, config: RaftConfig) -> None:
        super().__init__(config)
        # No state: the last snapshot, and what it was made of.
        self._shown: dict[str, Any] = {}
        self._values: tuple[Any, ...] = ()

    def on_start(self, ctx: Context) -> None:
        self.find_members()
        self.restore(ctx)
        if self.disk.current_term:
            # a crash leaves writes behind that no sync has finished: they count only from now on
            ctx.sync()
        # It may have heard a leader just before it stopped: it shields that leader as if it had
        # (dissertation §6.4.1).
        self.memory.heard_us = ctx.monotonic_us
        self.restart_election_timer(ctx)

    # Message handlers

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        kind = type(body)
        if kind is AppendEntries:
            if body.term > self.disk.current_term:
                self.become_follower(body.term, ctx)
            self.on_append_entries(src, body, ctx)
        elif kind is AppendEntriesReply:
            if body.term > self.disk.current_term:
                self.become_follower(body.term, ctx)
            self.on_append_entries_reply(src, body, ctx)
        elif kind is ClientRequest:
            self.check_quorum(ctx)
            self.on_client_request(src, body, ctx)
        else:
            self.on_election_message(src, body, ctx)

    def on_election_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case PreVote():
                self.on_pre_vote(src, body, ctx)
            case PreVoteReply():
                self.on_pre_vote_reply(src, body, ctx)
            case RequestVote():
                self.on_request_vote(src, body, ctx)
            case RequestVoteReply():
                self.observe_term(body.term, ctx)
                self.on_request_vote_reply(src, body, ctx)
            case InstallSnapshot():
                self.observe_term(body.term, ctx)
                self.on_install_snapshot(src, body, ctx)
            case TimeoutNow():
                self.observe_term(body.term, ctx)
                self.on_timeout_now(src, body, ctx)

    # Timer handlers

    def on_timer(self, timer: str, ctx: Context) -> None:
        if self.memory.role == LEADER:
            self.on_leader_timer(timer, ctx)
        elif timer == "election":
            self.on_election_timeout(ctx)

    def on_leader_timer(self, timer: str, ctx: Context) -> None:
        match timer:
            case "heartbeat":
                self.check_quorum(ctx)
                if self.memory.role == LEADER:
                    self.replicate(ctx)
            case "learner":
                self.on_learner_late(ctx)
            case "transfer":
                self.end_transfer("its time was over", ctx)

    # Snapshot

    def snapshot(self) -> dict[str, Any]:
        """Most handlers change nothing that is shown, and then it is the same dict again."""
        disk, memory = self.disk, self.memory
        values = (
            memory.role, disk.current_term, disk.voted_for, memory.leader_id, memory.votes,
            memory.commit_index, memory.last_applied, memory.match_index, disk.log, disk.snapshot,
            memory.members, memory.store,
        )  # fmt: skip
        if values == self._values:
            return self._shown
        skipped = 0
        if len(disk.log) > LOG_SHOWN_MIN + LOG_SHOWN_STEP:
            skipped = (len(disk.log) - LOG_SHOWN_MIN) // LOG_SHOWN_STEP * LOG_SHOWN_STEP
        self._values = values
        self._shown = {
            "role": memory.role,
            "term": disk.current_term,
            "voted_for": disk.voted_for,
            "leader": memory.leader_id,
            "votes": memory.votes,
            "commit_index": memory.commit_index,
            "last_applied": memory.last_applied,
            "match_index": memory.match_index,
            "log_first": disk.snapshot.last_included_index + skipped + 1,
            "log": disk.log[skipped:],
            "compacted": disk.snapshot.last_included_index,
            "members": memory.members,
            "store": memory.store,
        }
        return self._shown

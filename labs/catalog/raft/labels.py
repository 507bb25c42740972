"""How messages and notes are drawn and said, and what two runs are compared by."""

from labs.catalog.raft import messages as m
from labs.catalog.raft.bank.customers import Appended, Inquiry, Overwritten
from labs.engine.appearance import style_messages, style_notes

LOG_END = "log ends at {last_log_index} of term {last_log_term}"
MESSAGES = style_messages(
    (m.PreVote, "vote", "arrow", "for term {term}? " + LOG_END),
    (m.PreVoteReply, "vote", "ring", "term {term}, granted: {vote_granted}"),
    (m.RequestVote, "vote", "arrow", "term {term}, " + LOG_END),
    (m.RequestVoteReply, "vote", "ring", "term {term}, granted: {vote_granted}"),
    (
        m.AppendEntries,
        "append",
        "arrow",
        "term {term}, after {prev_log_index}, commit {leader_commit}",
    ),
    (
        m.AppendEntriesReply,
        "append",
        "ring",
        "term {term}, success: {success}, match {match_index}",
    ),
    (m.InstallSnapshot, "append", "square", "term {term}, a whole snapshot"),
    (m.TimeoutNow, "vote", "square", "term {term}: start an election at once"),
    (m.ClientRequest, "client", "square", "{command}"),
    (m.ClientReply, "client", "ring", "ok: {ok}, value {value}"),
    (Appended, "client", "ring", "payment {serial} was appended in term {term}"),
    (Inquiry, "client", "square", "is payment {serial} committed?"),
    (Overwritten, "client", "ring", "payment {serial} was overwritten"),
)
NOTES = style_notes(
    ("lost_patience", "", "{node} timed out in term {term} and starts a pre-vote"),
    ("election_started", "candidacy", "{node} starts an election in term {term}"),
    ("became_leader", "election", "{node} became leader of term {term} with votes from {votes}"),
    ("stepped_down", "", "{node} led term {term}, saw term {newer} and stepped down"),
    (
        "lost_quorum",
        "",
        "{node} led term {term} and stepped down: no majority answered it any more",
    ),
    ("left", "", "{node} led term {term} and left: it is no longer a member"),
    ("gave_up", "", "{node} gave up adding {server}: it had not caught up after {rounds} rounds"),
    ("transfer_ended", "", "{node} no longer transfers leadership to {successor}: {why}"),
    ("committed", "commit", "{node} committed index {index}: {command}"),
    ("members_changed", "", "The cluster now consists of {members}"),
    ("compacted", "", "{node} replaced its log up to index {index} by a snapshot"),
    ("installed_snapshot", "", "{node} installed a snapshot up to index {index} from {src}"),
    ("paid", "", "{node}'s payment of {euros} euros is confirmed"),
    ("overwritten", "", "{node}'s unconfirmed payment of {euros} euros was overwritten"),
    ("served_again", "", "{node} has paid after waiting {wait_ms} ms for a new leader"),
    ("resent", "", "{src} has sent its lost message to {node} again"),
    ("refused_vote", "", "{node} refuses to vote for {candidate}, whose log is stale"),
)
NOTES["lost_patience"] |= {"tone": "candidate"}
NOTES["election_started"] |= {"shape": "diamond", "tone": "candidate"}
NOTES["became_leader"] |= {"shape": "crowned", "tone": "leader"}
NOTES["committed"] |= {"shape": "square", "tone": "leader"}
LABELS = {
    "voted_for": "vote",
    "last_applied": "last applied index",
    "log_first": "first index of the log",
    "compacted": "last index of the snapshot",
    "store": "value",
    "doing": "request",
    "done": "number of finished requests",
    "prev_log_index": "previous log index",
    "prev_log_term": "previous log term",
    "leader_commit": "commit index of the leader",
    "candidate_id": "candidate",
    "leader_id": "leader",
}
OUTCOMES = (
    {"note": "became_leader", "label": "Leaders elected"},
    {"sum": "done", "label": "Requests answered"},
)

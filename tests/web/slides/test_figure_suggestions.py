"""Figures are suggested only for slides that they clearly fit. The cases are model-labelled."""

import json

import pytest

from lessons.search.figure_suggestions import suggest_figures
from tests import course

FITTING = {
    "Leader election. A follower times out and becomes a candidate.": "raft",
    "Consistent hashing. Keys and servers on a ring. Adding a shard moves few keys.": "sharding",
    "Read and write quorums. If R + W > N the sets overlap.": "tradeoffs",
    "Two-phase commit. The coordinator sends prepare. Participants vote.": "transactions",
    "Vector clocks. Concurrent events have incomparable vectors.": "clocks",
    "Cache stampede. A hot key expires and all requests miss and hit the database.": "caching",
    "Circuit breaker. Closed, open, half-open. Stop calling a failing dependency.": "resilience",
    "Token bucket. Tokens refill at a fixed rate. A burst empties the bucket.": "ratelimit",
}
UNRELATED = [
    "",
    "Leader election.",
    "Outline. Leader election. Log replication. Consistent hashing.",
    "Summary. Leader election needs a majority of votes. Followers copy the leader's log.",
    "Consensus and leader election. Lecture 7. Department of Computing.",
    "Organisation. Homework 3 is due on Friday. The midterm is in two weeks.",
    "Roles. Follower. Candidate. Leader.",
    "Paxos roles. Proposers send prepare with a ballot number. Acceptors promise. Learners learn.",
    "MapReduce. Map tasks read splits and write to local disk. Reducers fetch and sort by key.",
    "GFS architecture. A single master holds metadata. Chunk servers store replicas of chunks.",
    "Threads. Share memory. Use locks to avoid race conditions. Go has channels.",
    "RPC stubs. The client stub marshals arguments and sends a request. The server replies.",
    "Byzantine generals. Traitors send conflicting messages. Needs 3f + 1 generals.",
    "Virtual memory. The TLB is a cache of page table entries. A miss walks the table.",
    "Bitcoin. Miners solve proof of work. The longest chain wins. Blocks hold transactions.",
    "Performance. Throughput grows with the number of machines. Latency is 10 ms.",
    "Chandy-Lamport snapshots. Markers flush the channels. Each process records its state.",
    "Why distributed systems? Fault tolerance, scalability, and lower latency for users.",
    "Security. Encrypt messages. Authenticate users with keys.",
    "Failures. Disks die, networks drop packets, and operators make mistakes.",
    "Spark. RDDs are immutable partitions with lineage. Lost partitions are recomputed.",
    "Grading policy. Labs are half of the grade. Late work loses points each day.",
    "Mutual exclusion. A token goes round the ring. Only its holder enters the critical section.",
    "Transactions. Atomicity, consistency, isolation, durability.",
]


@pytest.mark.django_db
def test_a_figure_is_suggested_only_where_it_fits(as_user, instructor):
    course.put_course()
    author, address = as_user(instructor), "/lessons/slides/figures/"
    found = author.post(address, {"texts": json.dumps(list(FITTING))}).json()["figures"]
    assert [figure["lab"] for figures in found for figure in figures] == [*FITTING.values()]
    assert suggest_figures(UNRELATED, instructor) == [[]] * len(UNRELATED)
    assert author.post(address, {"texts": json.dumps(["a"] * 9)}).status_code == 422

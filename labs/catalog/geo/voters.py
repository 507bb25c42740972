"""Quorum placement: the Raft lab's servers in four regions, with a client in Frankfurt.

Every region has machines to spare. The leader moves the voters to the wanted machines by Raft's
own membership changes, one at a time, so nothing can be moved without a quorum. A
removed voter learns of that when it next asks for votes, and its disk then counts as erased.

Voters answer a page's queries from their own copy, and the leader feeds the read replicas.
"""

from collections.abc import Mapping
from typing import Any

from labs.catalog.geo import messages as m
from labs.catalog.geo.page import answer
from labs.catalog.geo.placement import ALL_MACHINES, FREE, REPLICA, VOTER, slot_of, slots
from labs.catalog.raft.client import RaftClient
from labs.catalog.raft.messages import PreVote, RaftConfig
from labs.catalog.raft.node import RaftNode
from labs.catalog.raft.state import LEADER, MEMBERS
from labs.engine.node import Context, Node
from labs.engine.tunable import Changes, Tunable
from labs.engine.workload import ClientConfig

CLIENT = f"client-{m.HOME}"
FIRST_WRITE_US = 800_000  # after the first election


class Voter(RaftNode):
    class Disk(RaftNode.Disk):
        changed: Changes = ()
        removed: bool = False

    disk: Disk

    def __init__(self, config: RaftConfig, id: str, parameters: Mapping[str, Any]) -> None:
        super().__init__(config)
        self.id, self.parameters = id, parameters

    @property
    def wanted(self) -> list[str]:
        placed = dict(self.disk.changed).get("voters")
        return str(placed).split() if placed else list(self.config.servers)

    @property
    def is_voter(self) -> bool:
        return self.id in self.configuration and not self.disk.removed

    @property
    def configuration(self) -> tuple[str, ...]:
        """The members according to its disk, so that a stopped server knows them too."""
        if self.memory.members:
            return self.memory.members
        changes = [one.command for one in self.disk.log if one.command.startswith(MEMBERS)]
        if changes:
            return tuple(changes[-1].removeprefix(MEMBERS).split())
        return self.disk.snapshot.members or self.config.servers

    def on_start(self, ctx: Context) -> None:
        super().on_start(ctx)
        if not self.disk.current_term:  # so that the first leader is next to the client
            is_first = ctx.me == self.config.servers[0]
            config = self.config
            ctx.set_timer(
                "election", config.election_us_min if is_first else config.election_us_max
            )

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, m.Query | m.Probe):
            answer(src, body, self.is_voter, ctx)
        elif not isinstance(body, m.Removed):
            super().on_message(src, body, ctx)
        elif body.index > self.memory.members_index:
            self.disk.removed = True
            ctx.sync()
            self.follow(None, ctx)

    def on_pre_vote(self, src: str, body: PreVote, ctx: Context) -> None:
        memory = self.memory
        if src not in memory.members and memory.members_index <= memory.commit_index:
            ctx.send(src, m.Removed(memory.members_index))
        super().on_pre_vote(src, body, ctx)

    def hear_leader(self, src: str, ctx: Context) -> None:
        if self.disk.removed:  # it is being added again
            self.disk.removed = False
            ctx.sync()
        super().hear_leader(src, ctx)

    def on_commit(self, ctx: Context) -> None:
        if self.memory.role == LEADER:
            for id in slots(REPLICA, self.disk.changed, self.parameters):
                if id != FREE:
                    ctx.send(id, m.Change(ctx.now_us))
        super().on_commit(ctx)

    def may_campaign(self, me: str) -> bool:
        return not self.disk.removed and super().may_campaign(me)

    def on_election_timeout(self, ctx: Context) -> None:
        super().on_election_timeout(ctx)
        if self.memory.role != LEADER:
            self.memory.leader_id = None

    def on_leader_timer(self, timer: str, ctx: Context) -> None:
        super().on_leader_timer(timer, ctx)
        if self.memory.role == LEADER:
            self.reconcile(ctx)

    def reconcile(self, ctx: Context) -> None:
        """One step towards the wanted voters, and then towards a leader in Frankfurt."""
        memory = self.memory
        missing = [id for id in self.wanted if id not in memory.members]
        extra = [id for id in memory.members if id not in self.wanted]
        answering = [id for id, round in memory.acked_round.items() if round >= memory.round - 2]
        at_home = [id for id in answering if m.region_of(id) == m.HOME]
        if missing:
            self.add_server(missing[0], ctx)
        elif extra:
            self.remove_server(extra[-1], ctx)
        elif at_home and m.region_of(ctx.me) != m.HOME:
            self.transfer_leadership(at_home[0], ctx)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        is_voter, is_leader = self.is_voter, memory.role == LEADER
        return {
            "role": memory.role if is_voter or is_leader else "spare",
            "says": "leader" if is_leader else "voter" if is_voter else "",
            "slot": slot_of(self.id, self.wanted),
            "stores": is_voter and self.last_index > 0,
            "term": self.disk.current_term,
            "members": self.configuration,
            "last_index": self.last_index,
            "commit_index": memory.commit_index,
        }


class Writer(RaftClient):
    Disk = Tunable.Disk  # type: ignore[assignment]

    def on_start(self, ctx: Context) -> None:
        self.memory.server = self.config.servers[0]
        ctx.set_timer("think", FIRST_WRITE_US)


def nodes(parameters: Mapping[str, Any]) -> dict[str, Node]:
    config = RaftConfig(
        servers=tuple(slots(VOTER, (), parameters)),
        election_us_min=500_000,
        election_us_max=900_000,
        heartbeat_us=150_000,
        batch_entries=100,
        compact_entries=50,
    )
    ids = ALL_MACHINES
    asking = ClientConfig(
        servers=ids, think_us=200_000, timeout_us=400_000, retry_us=20_000, reads_percent=0
    )
    return {**{id: Voter(config, id, parameters) for id in ids}, CLIENT: Writer(asking)}

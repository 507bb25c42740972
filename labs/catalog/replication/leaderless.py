"""Quorums: the server that a member asks coordinates the request.

It asks all N homes, and answers when W have stored the write or R have told their row. It still
listens afterwards, to repair old copies. With a sloppy quorum it asks one stand-in for each home
that stays silent, and counts the answers of the stand-ins too.

A write gets its timestamp from the coordinator's wall clock. If the clocks disagree, a later write
can get the lower timestamp. It is then confirmed and discarded, whatever R and W are.

Source: DeCandia and others, "Dynamo", SOSP 2007, sections 4.5, 4.6 and 5. Dynamo keeps concurrent
versions side by side; here the later timestamp wins.
"""

from typing import Any

import msgspec

from labs.catalog.replication.messages import Get, Has, Put, Repair, Request
from labs.catalog.replication.replica import Replica
from labs.catalog.replication.rows import KEYS, Row, newest
from labs.engine.node import Context

FALLBACK_US = 900_000  # a home that was silent for so long gets a stand-in
POLLS_MAX = 16


class Poll(msgspec.Struct, frozen=True, array_like=True):
    request: Request
    written: Row | None  # None for a read
    answers: dict[str, Row]


class Leaderless(Replica):
    reads_first = False

    class Memory(Replica.Memory):
        polls: dict[int, Poll] = {}

    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        if isinstance(body, Has):
            self.on_has(src, body, ctx)
        else:
            super().on_message(src, body, ctx)

    def on_has(self, src: str, has: Has, ctx: Context) -> None:
        poll = self.memory.polls.get(has.id)
        if poll is None:
            return
        poll.answers[src] = has.row
        best = newest(poll.answers.values())
        if self.is_enough(poll, best):
            self.answer(has.id, best, ctx)
        if "read_repair" in self.config.rules:
            for server, row in poll.answers.items():
                if row.version < best.version and server in self.preference_list:
                    poll.answers[server] = best
                    self.tell(server, Repair(best), ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        if not timer.startswith("stand-ins "):
            super().on_timer(timer, ctx)
        elif poll := self.memory.polls.get(int(timer.removeprefix("stand-ins "))):
            silent = [home for home in self.preference_list if home not in poll.answers]
            fallback_nodes = [
                server for server in (ctx.me, *ctx.peers) if server not in self.preference_list
            ]
            for server, home in zip(fallback_nodes, silent, strict=False):
                self.ask(server, home, poll, ctx)

    def serve(self, request: Request, ctx: Context) -> None:
        polls = self.memory.polls
        written = self.stamped(request, ctx) if request.operation == "write" else None
        poll = polls[request.id] = Poll(request, written, {})
        if len(polls) > POLLS_MAX:
            del polls[next(id for id in polls if id == request.id or id not in self.memory.waiting)]
        if "strict_quorum" not in self.config.rules:
            ctx.set_timer(f"stand-ins {request.id}", FALLBACK_US)
        for home in self.preference_list:
            self.ask(home, home, poll, ctx)

    def ask(self, server: str, home: str, poll: Poll, ctx: Context) -> None:
        id, key = poll.request.id, poll.request.key
        self.tell(server, Put(id, poll.written, home) if poll.written else Get(id, key), ctx)

    def is_enough(self, poll: Poll, best: Row) -> bool:
        """A read in a session waits for more than R answers if these are too old for the member."""
        if poll.written:
            return len(poll.answers) >= self.policy.w
        seen = poll.request.seen
        new_enough = not seen or best.version >= seen[KEYS.index(best.key)]
        return len(poll.answers) >= self.policy.r and new_enough

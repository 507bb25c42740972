"""Servers that sell the seats of a concert, each seat once.

A server has one vote for each seat and gives it to the first buyer that it hears of. With
`needs_majority` a seat is sold when more than half of all servers voted for the same buyer. There
can be only one such buyer, whoever fails and whatever is cut. A seat whose votes are split stays
empty, and the buyer gets the next one. Deciding such a seat as well takes consensus (Raft, Paxos).

Without `needs_majority` a server believes that whoever does not answer is dead.
"""

from typing import Any

import msgspec

from labs.catalog.tickets.messages import Buy, Question, Ticket, Vote
from labs.engine.node import Context, Node

REMEMBERED_MAX = 64  # seats whose votes are kept: nobody asks for older ones


class ServerConfig(msgspec.Struct, frozen=True, kw_only=True):
    patience_us: int  # how long it waits for the others' votes
    needs_majority: bool


class TicketServer(Node):
    config: ServerConfig

    class Disk(msgspec.Struct):
        votes: dict[int, str] = {}  # seat -> buyer
        last_seat: int = 0  # the highest seat that anybody is known to have voted on
        sold: int = 0

    class Memory(msgspec.Struct):
        customers: tuple[tuple[str, int], ...] = ()  # who waits, with their serials; first served
        seat: int = 0  # the one it asks about; 0: none
        agreed: tuple[str, ...] = ()
        refused: tuple[str, ...] = ()
        alone: bool = False  # it reached too few others when it asked last

    disk: Disk
    memory: Memory

    def on_message(self, src: str, body: Any, ctx: Context) -> None:
        match body:
            case Buy(serial):
                self.memory.customers = (*self.memory.customers, (src, serial))
                if len(self.memory.customers) == 1:
                    self.offer(ctx)
            case Question(seat, buyer):
                agrees = self.vote(seat, buyer) == buyer
                ctx.sync()
                ctx.send(src, Vote(seat, buyer, agrees, self.disk.last_seat))
            case Vote():
                self.on_vote(src, body, ctx)

    def on_timer(self, timer: str, ctx: Context) -> None:
        # one that ran out while the process was paused comes although it was cancelled since
        if timer == "next seat" and self.memory.customers and not self.memory.seat:
            self.offer(ctx)
        elif timer == "patience" and self.memory.seat:
            self.decide_without(ctx)

    def offer(self, ctx: Context) -> None:
        """Ask the others about the next seat, for the customer who has waited longest."""
        memory = self.memory
        buyer, _ = memory.customers[0]
        memory.seat = self.disk.last_seat + 1
        memory.agreed, memory.refused = (ctx.me,), ()
        self.vote(memory.seat, buyer)
        ctx.sync()
        for peer in ctx.peers:
            ctx.send(peer, Question(memory.seat, buyer))
        ctx.set_timer("patience", self.config.patience_us)
        self.decide(ctx)

    def vote(self, seat: int, buyer: str) -> str:
        """The buyer who has this server's vote, which is this one if nobody came before."""
        disk = self.disk
        if seat in disk.votes:
            return disk.votes[seat]
        if seat <= disk.last_seat - REMEMBERED_MAX:
            return ""
        disk.last_seat = max(disk.last_seat, seat)
        oldest = disk.last_seat - REMEMBERED_MAX
        disk.votes = {old: to for old, to in disk.votes.items() if old > oldest} | {seat: buyer}
        return buyer

    def on_vote(self, src: str, vote: Vote, ctx: Context) -> None:
        memory = self.memory
        self.disk.last_seat = max(self.disk.last_seat, vote.last_seat)
        if vote.seat != memory.seat or src in memory.agreed + memory.refused:
            return
        if vote.agrees:
            memory.agreed = (*memory.agreed, src)
        else:
            memory.refused = (*memory.refused, src)
        self.decide(ctx)

    def decide(self, ctx: Context) -> None:
        """With the votes that are here."""
        memory, servers = self.memory, len(ctx.peers) + 1
        missing = servers - len(memory.agreed) - len(memory.refused)
        if self.config.needs_majority:
            if 2 * len(memory.agreed) > servers:
                self.sell(ctx)
            elif 2 * (len(memory.agreed) + missing) <= servers:
                self.try_next(ctx)
        elif memory.refused:
            self.try_next(ctx)
        elif not missing:
            self.sell(ctx)

    def decide_without(self, ctx: Context) -> None:
        """Some did not answer in time."""
        memory, servers = self.memory, len(ctx.peers) + 1
        if not self.config.needs_majority:
            ctx.note("believed_dead", seat=memory.seat)
            self.sell(ctx)
        elif 2 * (len(memory.agreed) + len(memory.refused)) > servers:
            self.try_next(ctx)
        else:
            buyer, serial = memory.customers[0]
            memory.alone = True
            ctx.note("too_few", buyer=buyer)
            self.answer(Ticket(serial, 0), ctx)

    def sell(self, ctx: Context) -> None:
        buyer, serial = self.memory.customers[0]
        self.disk.sold += 1
        self.memory.alone = False
        ctx.note("sold", seat=self.memory.seat, buyer=buyer)
        self.answer(Ticket(serial, self.memory.seat), ctx)

    def try_next(self, ctx: Context) -> None:
        self.memory.seat = 0
        ctx.cancel_timer("patience")
        # two that asked about one seat at the same moment must not do so again
        ctx.set_timer("next seat", ctx.random(1, self.config.patience_us))

    def answer(self, ticket: Ticket, ctx: Context) -> None:
        """To the first customer; the next one's turn comes."""
        memory = self.memory
        (buyer, _), memory.customers = memory.customers[0], memory.customers[1:]
        memory.seat = 0
        ctx.cancel_timer("patience")
        ctx.send(buyer, ticket)
        if memory.customers:
            ctx.set_timer("next seat", 1)

    def snapshot(self) -> dict[str, Any]:
        memory = self.memory
        return {
            "role": "asking" if memory.seat else "alone" if memory.alone else "selling",
            "sold": self.disk.sold,
            "last_seat": self.disk.last_seat,
            "asks_about": memory.seat,
            "waiting": len(memory.customers),
        }

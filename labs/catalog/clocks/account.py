"""Ana's account: servers exchange bookings and not balances, so the order matters.

A booking waits until all bookings are done that its server had done before it (causal delivery:
Birman, Schiper and Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991). Concurrent
bookings can still be done in different orders. Only a leader or consensus prevents that.
"""

from labs.catalog.clocks.messages import Booking, Update
from labs.catalog.clocks.stamps import SERVERS, covers, incremented
from labs.catalog.clocks.state import ClockedNode
from labs.engine.node import Context

UNCONFIRMED_MAX = 16


class Account(ClockedNode):
    def book(self, euros: int, ctx: Context) -> None:
        """Ana pays in or spends at this server."""
        booking = Booking(ctx.me, euros, self.disk.booked)
        if len(self.disk.unconfirmed) >= UNCONFIRMED_MAX:
            self.refuse(booking, "too many transactions have not reached the others", ctx)
        elif self.change_balance(booking, ctx):
            ctx.note("booked", booking=booking.text, **self.tick(ctx).in_words())
            self.disk.booked = incremented(self.disk.booked, ctx.me)
            self.disk.unconfirmed += (booking,)
            self.broadcast(ctx)

    def receive_bookings(self, update: Update, ctx: Context) -> None:
        memory = self.memory
        new = [b for b in update.bookings if self.gap(b) >= 0 and b not in memory.waiting]
        memory.waiting += tuple(new)
        memory.just_booked = ()
        while booking := next(filter(self.is_ready, memory.waiting), None):
            memory.waiting = tuple(other for other in memory.waiting if other != booking)
            memory.just_booked += (booking,)
            self.disk.booked = incremented(self.disk.booked, booking.server)
            if self.change_balance(booking, ctx):
                ctx.note("applied", booking=booking.text, balance=self.disk.balance)
        for booking in new:
            if booking in memory.waiting:
                ctx.note("held_back", booking=booking.text)

    def receive_confirmation(self, src: str, count: int, ctx: Context) -> None:
        self.memory.confirmed[src] = count
        everywhere = min(self.memory.confirmed.get(peer, 0) for peer in ctx.peers)
        me = SERVERS.index(ctx.me)
        self.disk.unconfirmed = tuple(b for b in self.disk.unconfirmed if b.needs[me] >= everywhere)

    def gap(self, booking: Booking) -> int:
        """How many earlier bookings of its server are missing here; negative if it is done."""
        source = SERVERS.index(booking.server)
        return booking.needs[source] - self.disk.booked[source]

    def is_ready(self, booking: Booking) -> bool:
        causes_done = covers(self.disk.booked, booking.needs)
        return self.gap(booking) == 0 and (causes_done or not self.config.causal_delivery)

    def change_balance(self, booking: Booking, ctx: Context) -> bool:
        if self.disk.balance + booking.euros < 0:
            self.refuse(booking, f"the account has {self.disk.balance} euros", ctx)
            return False
        self.disk.balance += booking.euros
        return True

    def refuse(self, booking: Booking, reason: str, ctx: Context) -> None:
        self.memory.refused += 1
        ctx.note("refused", booking=booking.text, reason=reason, source=booking.server)

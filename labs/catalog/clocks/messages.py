"""What servers say to each other."""

import msgspec

from labs.catalog.clocks.stamps import Stamps, Vector
from labs.catalog.clocks.versions import Version
from labs.engine.node import Message


class Booking(msgspec.Struct, frozen=True, array_like=True):
    """A deposit, or with negative `euros` a purchase."""

    server: str
    euros: int
    needs: Vector  # how many bookings of each server were made before it, as its server saw them

    @property
    def text(self) -> str:
        return f"the {'deposit' if self.euros > 0 else 'purchase'} of {abs(self.euros)} euros"


class Update(Message, frozen=True):
    """All versions that the sender holds, and its own bookings that somebody may lack."""

    event: str  # at which it was sent
    stamps: Stamps
    versions: tuple[Version, ...] = ()
    bookings: tuple[Booking, ...] = ()
    confirms: int = 0  # so many of the receiver's bookings are done at the sender


class UpdateByHand(Update, frozen=True):
    attempt: int = 0  # a receiver ignores what is left of an earlier try

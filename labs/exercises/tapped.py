"""A node or service whose messages are shown to the faults in `taps` and `message_faults`."""

from collections.abc import Callable
from itertools import product

from labs.engine.events import MessageEvent
from labs.engine.simulation import Simulation

Tap = Callable[[MessageEvent], None]  # is shown a message that has just been sent


class Tapped:
    taps: tuple[tuple[int, Tap], ...] = ()  # each with its end

    def show_taps(self, simulation: Simulation, seq_before: int) -> None:
        """Show them the messages that have been sent since this event."""
        flights = simulation.flights
        if taps := [tap for until_us, tap in self.taps if simulation.now_us < until_us]:
            for tap, seq in product(taps, [seq for seq in flights if seq > seq_before]):
                if seq in flights:
                    tap(flights[seq])

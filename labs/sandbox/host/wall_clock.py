"""Real processes in wall-clock time: the time of the run is read from the machine's clock.

The host sleeps until a message or a timer is due, and hands it over at the time that the clock then
shows. That is always a little late, and much later on a busy machine. So no two runs are the same.
"""

import time
from collections.abc import Sequence

from labs.engine.commands import Command
from labs.engine.process import Process
from labs.sandbox.host.process_host import ProcessHost, ProcessRun

CHUNK_US = 250_000  # short, since a player sees nothing of a chunk before its end


class WallClockHost(ProcessHost):
    def start(self) -> None:
        self.began_ns = time.monotonic_ns()
        super().start()

    def wall_us(self) -> int:
        return (time.monotonic_ns() - self.began_ns) // 1000

    def run_until(self, until_us: int, events_max: int = 0) -> bool:
        """Returns when the clock shows `until_us`. What is overdue then waits for the next call."""
        queue = self.event_queue
        while (wall_us := self.wall_us()) < until_us:
            due_us = min(queue[0][0], until_us) if queue else until_us
            if due_us > wall_us:
                time.sleep((due_us - wall_us) / 1e6)
            else:
                self.now_us = wall_us
                self.step(queue.pop(0))
        return True

    def set_status(self, process: Process, status: str) -> None:
        super().set_status(process, status)
        if process.id in self.remotes:
            # Else all nodes would wait while Python starts for the one that is restarted.
            self.remotes[process.id].guest.prepare()


class WallClockRun(ProcessRun):
    """Takes a run at its beginning. The clock starts with the first chunk and never stands."""

    host = WallClockHost

    def _advance(self, commands: Sequence[Command], to_us: int) -> int:
        return super()._advance(commands, min(to_us, self.frontier_us + CHUNK_US))

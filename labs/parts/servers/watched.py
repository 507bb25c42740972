"""Servers that publish every change of their queue, for runs that show every request.

An ordinary server reports twice a second, which keeps a busy lab cheap. A figure draws each waiting
request, so it needs the exact state.
"""

from typing import Any

from labs.parts.servers.server import Server


class WatchedServer(Server):
    """Also a mixin for subclasses of `Server`."""

    def snapshot(self) -> dict[str, Any]:
        return super().snapshot() | {
            "waiting": len(self.memory.station.queue),
            "working": len(self.memory.station.busy),
            "slower": max(1, self.disk.slower_percent // 100),
            "failing": self.disk.failing_percent,
        }

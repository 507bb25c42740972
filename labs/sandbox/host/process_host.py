"""A simulation whose servers are processes. In virtual time it gives the simulator's events.

The host calls one handler at a time and waits for its end, so the order of events is the engine's.
A crash is SIGKILL, a restart is a new process that is given the disk, and a pause is SIGSTOP.
"""

from collections.abc import Sequence

import msgspec

from labs.engine.chunks import Chunk, Run
from labs.engine.commands import Command
from labs.engine.process import Process
from labs.engine.simulation import Simulation
from labs.sandbox.host.cluster import Cluster
from labs.sandbox.host.mirror import HandlerFailed, Remote, mirror_of
from labs.sandbox.host.protocol import encode
from labs.sandbox.jail import JailError


class ProcessHost(Simulation):
    """Takes the place of a new or loaded simulation. Raises JailError if a process is lost."""

    def __init__(self, simulation: Simulation, cluster: Cluster) -> None:
        for name in Simulation.__slots__:
            setattr(self, name, getattr(simulation, name))
        self.remotes: dict[str, Remote] = {}
        self.process_log: list[tuple[int, str, int, str]] = []  # t_us, node, pid, signal
        cluster.align({id: process.status for id, process in self.processes.items()})
        for id, process in self.processes.items():
            process.context = self.context_of(process)
            if id in cluster.nodes:
                self.remotes[id] = Remote(self.lab, process, cluster.nodes[id])
                process.node = mirror_of(process.node, self.remotes[id])

    def set_status(self, process: Process, status: str) -> None:
        if process.id in self.remotes:
            self.remotes[process.id].become(status)
            self.log_process(process.id)
        super().set_status(process, status)

    def log_process(self, id: str) -> None:
        guest = self.remotes[id].guest
        self.process_log.append((self.now_us, id, guest.pid, guest.signal))

    def _failed(self, process: Process, error: Exception) -> None:
        if isinstance(error, JailError):
            raise error  # the machine failed, not the node: this must not become an event
        if isinstance(error, HandlerFailed):
            self.note(process.id, "failed", {"error": str(error)[:300]})
            self.crash(process)
        else:
            super()._failed(process, error)


class ProcessRun(Run):
    """Goes on with a run on a cluster. Keyframes, which are in no digest, name the processes."""

    host = ProcessHost
    simulation: ProcessHost

    def __init__(self, run: Run, cluster: Cluster) -> None:
        host = self.host(run.simulation, cluster)
        super().__init__(host, index=run.index, frontier_us=run.frontier_us, digest=run.digest)

    def next_chunk(self, commands: Sequence[Command]) -> Chunk:
        host = self.simulation
        host.process_log.clear()
        for id in host.remotes:
            host.log_process(id)
        chunk = super().next_chunk(commands)
        keyframe = b'{"processes":%b,%b' % (encode(host.process_log), chunk.keyframe[1:])
        return msgspec.structs.replace(chunk, keyframe=keyframe)

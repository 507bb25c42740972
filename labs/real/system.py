"""What a lab tells the cluster about its system: how to start a server, and how to observe it."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from labs.real.programs import Program
from labs.real.proxy import Decoder

if TYPE_CHECKING:
    from labs.real.cluster import Cluster


@dataclass(frozen=True, slots=True, kw_only=True)
class Launch:
    """One program on a server. If it exits by itself, the whole server counts as down."""

    program: Program
    arguments: Sequence[str] = ()
    command: str = ""  # another command of the program's package
    name: str = ""  # only to tell apart two launches of the same command
    environment: Mapping[str, str] = field(default_factory=dict)


@dataclass(frozen=True, slots=True, kw_only=True)
class Machine:
    """A server. It must listen at `cluster.addresses[id]`, and can write only to /data."""

    launches: Sequence[Launch]
    # the ports that other servers may reach, each with the decoder of its traffic
    ports: Mapping[int, type[Decoder]] = field(default_factory=dict)
    # written before the first start only, because a server may rewrite its configuration
    files: Mapping[str, str] = field(default_factory=dict)
    running: bool = True  # False for a server that an action starts later


class System:
    """One instance for each cluster, so it can keep state."""

    probe_s = 0.5

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster

    def machine(self, id: str) -> Machine:
        """Asked again at every restart."""
        raise NotImplementedError

    async def prepare(self) -> None:
        """Form the cluster, and return once it is healthy. The servers have just been started."""

    async def probe(self, id: str) -> Mapping[str, Any]:
        """Ask a running server for fields of its state. If this fails, the old values stay."""
        return {}

    def on_log(self, id: str, line: str) -> None:
        """A server has printed a line."""

    async def workload(self) -> None:
        """Clients that run from the moment when the cluster is healthy."""

"""The guarantee that asynchronous replication does not give. A lab's client reads back what was
acknowledged to it, and reports here what it no longer finds.
"""

from collections.abc import Sequence

from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation
from labs.real.cluster import Cluster
from labs.real.systems.valkey.servers import CLIENT


class Durability(Invariant):
    name = "durability"
    title = "Durability"
    text = "The primary has every write that was acknowledged to the client."
    failure = "Acknowledged writes lost"
    watches = frozenset({"lost"})
    loss: Violation | None = None

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        return self.loss


def report_loss(cluster: Cluster, node: str, text: str, operations: Sequence[int]) -> None:
    """`operations` are the writes that `node` should have."""
    for invariant in cluster.invariants:
        if isinstance(invariant, Durability):
            invariant.loss = Violation(f"{invariant.failure}: {text}", [node], list(operations))
    cluster.update(CLIENT, lost=cluster.state(CLIENT)["lost"] + len(operations))

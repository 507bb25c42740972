"""What the stores guarantee."""

import msgspec

from labs.catalog.storage.placement import DATA_NODES
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation

SLOW_PERMILLE_MAX = 30


class NoBlockLost(Invariant):
    name = "no-block-lost"
    title = "Durability"
    text = "Every block that was stored is still on some disk."
    failure = "A block is lost"
    watches = frozenset({"blocks"})

    class State(msgspec.Struct):
        stored: list[int] = []

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        stored = {one for id in DATA_NODES for one in simulation.processes[id].node.disk.blocks}
        lost, self.state.stored = {*self.state.stored} - stored, sorted(stored)
        if not lost:
            return None
        text = f"Block {min(lost)} is lost: its last replica was on {process.id}."
        return Violation.at(process, text)


class HotDataIsReady(Invariant):
    name = "hot-data-is-ready"
    title = "Only cold data is archived"
    text = f"At most {SLOW_PERMILLE_MAX // 10} % of the reads wait hours for a restore."
    failure = "Too many reads wait for the archive"
    watches = frozenset({"slow_permille"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        slow = process.snapshot["slow_permille"]
        if slow <= SLOW_PERMILLE_MAX:
            return None
        text = f"Of this month's reads, {slow / 10:g} % had to wait for a restore."
        return Violation.at(process, text)


INVARIANTS = (NoBlockLost, HotDataIsReady)

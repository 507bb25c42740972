"""Follows how many changes each copy has. No node can know when all others have heard the news, so
this checker also measures that time, and says it in notes and in a table by fan-out.
"""

import msgspec

from labs.catalog.gossip import cluster
from labs.catalog.gossip.config import S
from labs.catalog.gossip.messages import Rumour
from labs.catalog.gossip.sales import record_tally
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation

WINDOW_US = S // 2


class NeverForgets(Invariant):
    name = "never-forgets"
    title = "A replica never goes back"
    text = "A node keeps every change that it has heard of, also when it loses power."
    failure = "A node forgot a change"
    watches = frozenset({"changes"})
    every_us = WINDOW_US

    class State(msgspec.Struct):
        changes: dict[str, int] = {}  # by node
        made: int = 0
        editor: str = ""  # the node of the newest change
        edited_us: int = 0
        spread_us: int | None = None  # of the last change that reached all nodes
        rumours_before: int = 0  # sent until the last rumour ended
        fan_out: int | None = None  # since the newest change; None if there were several
        times: dict[int, tuple[int, int, int]] = {}  # fan-out -> count, total_us, last_us

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        state = self.state
        had, has = state.changes.get(process.id, 0), process.snapshot["changes"]
        state.changes[process.id] = has
        if has < had:
            text = f"The number of changes in the replica of {process.id} fell from {had} to {has}."
            return Violation.at(process, text)
        if has > had:
            self.follow(process.id, simulation)
            record_tally(process, simulation)
        return None

    def follow(self, id: str, simulation: Simulation) -> None:
        state, made = self.state, cluster.changes_made(simulation)
        fan_out = cluster.node_of(simulation, id).settings.fan_out
        if fan_out != state.fan_out:
            state.fan_out = None
        if made > state.made:
            state.fan_out = fan_out
            state.made, state.editor, state.edited_us = made, id, simulation.now_us
        elif min(state.changes.values()) == made:
            state.spread_us = simulation.now_us - state.edited_us
            fields = {"count": len(state.changes), "seconds": f"{state.spread_us / S:.1f}"}
            simulation.note(id, "converged", fields)
            if state.fan_out is not None:
                count, total_us, _ = state.times.get(fan_out, (0, 0, 0))
                state.times[fan_out] = (count + 1, total_us + state.spread_us, state.spread_us)

    def show_times(self, simulation: Simulation) -> None:
        """A panel takes its rows from a snapshot, so the first node carries them."""
        rows = tuple(
            (fan_out, f"{total_us / count / S:.1f} s", f"{last_us / S:.1f} s", count)
            for fan_out, (count, total_us, last_us) in sorted(self.state.times.items())
        )
        process = simulation.processes[simulation.servers[0]]
        if rows and rows != process.node.disk.fan_out_times:
            process.node.disk.fan_out_times = process.synced.fan_out_times = rows
            simulation.observe(process)

    def tick(self, simulation: Simulation) -> None:
        state, nodes = self.state, cluster.nodes(simulation)
        self.show_times(simulation)
        informed = sum(has == state.made for has in state.changes.values())
        telling = sum(node.memory.rounds_left > 0 for node in nodes)
        simulation.metrics.share("informed_percent", informed, len(nodes))
        simulation.metrics.share("telling_percent", telling, len(nodes))
        if state.spread_us is not None:
            simulation.metrics.measure("spread_us", state.spread_us)
        sent = sum(node.disk.rumours_sent for node in nodes) - state.rumours_before
        flying = (isinstance(one.body, Rumour) for one in simulation.flights.values())
        if sent and not telling and not any(flying):
            state.rumours_before += sent
            fields = {"informed": informed, "count": len(nodes), "messages": sent}
            simulation.note(state.editor, "rumour_ended", fields)

"""The two objectives of disaster recovery. An objective of 0 is not checked."""

from labs.catalog.recovery import backups as b
from labs.catalog.recovery.actions import active
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation


class Rpo(Invariant):
    name = "rpo"
    title = "Recovery point objective"
    failure = "The RPO was missed"
    text = "a disaster loses no more of the newest orders than the RPO allows"
    watches = frozenset({"lost_min"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        lost_min, rpo_min = process.snapshot["lost_min"], simulation.parameters["rpo_min"]
        if rpo_min and lost_min and not process.snapshot["back_min"]:
            orders = process.snapshot["lost_orders"]
            return Violation.at(
                process, f"Nothing can be restored, so all {orders} orders are lost."
            )
        if not 0 < rpo_min < lost_min:
            return None
        text = f"{b.duration(lost_min)} of orders are lost, and the RPO is {b.duration(rpo_min)}."
        return Violation.at(process, text)


class Rto(Invariant):
    name = "rto"
    title = "Recovery time objective"
    failure = "The RTO was missed"
    text = "after a disaster, the shop is back within the RTO"
    watches = frozenset()
    every_us = 10 * b.MINUTE_US

    def tick(self, simulation: Simulation) -> Violation | None:
        database, rto_min = active(simulation), simulation.parameters["rto_min"]
        incident = database.node.disk.incident
        now_min = b.minute(simulation.parameters, simulation.now_us)
        if not incident or not 0 < rto_min < (incident.back_min or now_min) - incident.at_min:
            return None
        text = f"The shop was not back after {b.duration(rto_min)}."
        return Violation.at(database, text)

"""What a failover must not do."""

import msgspec

from labs.catalog.failover import messages as m
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import UP, Process
from labs.engine.simulation import Simulation


class OnePrimary(Invariant):
    name = "one-primary"
    title = "One primary at a time"
    failure = "The cluster had a split brain"
    text = "once a new primary has accepted an order, the old one accepts no more"
    watches = frozenset({"accepted"})

    class State(msgspec.Struct):
        epoch: int = 0  # the newest in which an order was accepted
        primary: str = ""
        seq: int = 0

    state: State

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        newest, epoch = self.state, process.node.disk.epoch
        if not process.node.memory.accepted:
            return None
        if epoch >= newest.epoch:
            self.state = self.State(epoch, process.id, process.state_seq)
            return None
        text = f"{process.id} accepted an order after {newest.primary} took over."
        return Violation(text, [process.id, newest.primary], [newest.seq, process.state_seq])


class NoLostWrites(Invariant):
    """Orders are numbered without gaps, so a database's last number is how many it has. During a
    split brain they are counted only once the old primary has stopped serving its own.
    """

    name = "no-lost-writes"
    title = "No acknowledged order is lost"
    failure = "Acknowledged orders are lost"
    text = "after a failover, the new primary has every order that was acknowledged"
    watches = frozenset({"role", "acknowledged"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        if process.id not in m.DATABASES:
            return None
        databases = [simulation.processes[id] for id in m.DATABASES]
        old, new = sorted(
            databases, key=lambda one: (one.node.disk.epoch, one.node.disk.role == m.PRIMARY)
        )
        old_serves = old.status == UP and old.snapshot.get("role") == m.PRIMARY
        acknowledged = old.node.disk.acknowledged + new.node.disk.acknowledged
        orders = new.node.disk.orders
        lost = acknowledged - (orders[-1].number if orders else 0)
        if new.node.disk.role != m.PRIMARY or old_serves or lost <= 0:
            return None
        text = f"{new.id} took over without {lost} of the {acknowledged} acknowledged orders."
        return Violation(text, [new.id, old.id], sorted([old.state_seq, new.state_seq]))

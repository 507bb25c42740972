"""What a placement must respect."""

from typing import ClassVar

from labs.catalog.geo import messages as m
from labs.catalog.geo.voters import Voter
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import DOWN, Process
from labs.engine.simulation import Simulation

EU = (m.HOME, "madrid")
EUROPE = (*EU, "london")


def members(simulation: Simulation) -> tuple[str, ...]:
    """The voters, as the server with the newest log knows them."""
    voters = [one.node for one in simulation.processes.values() if isinstance(one.node, Voter)]
    if not voters:
        return ()
    newest = max(voters, key=lambda one: (one.term_at(one.last_index), one.last_index))
    return newest.configuration


class Residency(Invariant):
    name = "residency"
    title = "Data residency in Europe"
    failure = "Data has left Europe"
    text = "where this rule applies, no server outside Europe stores the data"
    watches = frozenset({"stores"})
    allowed: ClassVar[tuple[str, ...]] = EUROPE

    def applies(self, simulation: Simulation) -> bool:
        return bool(simulation.parameters["residency"])

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        region = m.region_of(process.id)
        if not self.applies(simulation) or region in self.allowed or not process.snapshot["stores"]:
            return None
        text = f"A server in {m.title_of(region)} has stored a copy."
        return Violation.at(process, text)


class EuResidency(Residency):
    name = "eu-residency"
    title = "Data residency in the EU"
    failure = "Customer data has left the EU"
    text = "where this rule applies, no voter or read replica outside the EU stores customer data"
    allowed = EU

    def applies(self, simulation: Simulation) -> bool:
        return bool(simulation.parameters["system"] in ("shop", "border"))


class Quorum(Invariant):
    name = "quorum"
    title = "A quorum survives"
    failure = "No quorum is left"
    text = "a majority of the voters is running"
    watches = frozenset()
    every_us = 200_000

    def tick(self, simulation: Simulation) -> Violation | None:
        voters = [simulation.processes[id] for id in members(simulation)]
        lost = [one for one in voters if one.status == DOWN]
        if not voters or 2 * len(lost) < len(voters):
            return None
        text = f"Only {len(voters) - len(lost)} of {len(voters)} voters are running."
        return Violation(text, [one.id for one in lost], [one.state_seq for one in lost])

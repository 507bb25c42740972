"""What cryptography should guarantee, judged by what Mallory knows and what the shop accepts."""

from labs.catalog.crypto.passwords import BOB_TYPES
from labs.catalog.crypto.shop import S
from labs.catalog.crypto.tls import ORDER
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation

REACTION_S = 10  # how long the shop needs to notice the theft and reset all passwords


class Confidentiality(Invariant):
    name = "confidentiality"
    title = "Confidentiality"
    failure = "Mallory read Alice's order"
    text = "only Alice and the shop can read an order"
    watches = frozenset({"overheard"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        order = process.node.disk.overheard
        return Violation.at(process, f"It says “{order}”.") if order else None


class Authenticity(Invariant):
    name = "authenticity"
    title = "Integrity and authenticity"
    failure = "The shop accepted a false order"
    text = "the shop accepts only what Alice wrote"
    watches = frozenset({"accepted"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        _, order = process.node.disk.accepted or (0, ORDER)
        return None if order == ORDER else Violation.at(process, f"Alice never wrote “{order}”.")


class TimeToReact(Invariant):
    name = "time-to-react"
    title = "Hashes buy time"
    failure = "A fair password fell at once"
    text = f"only the most common passwords are cracked within {REACTION_S} s of a theft"
    watches = frozenset({"cracked"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        memory = process.node.memory
        took_us = simulation.now_us - memory.stolen_us
        for row in memory.table:
            if row.cracked not in ("", BOB_TYPES) and took_us < REACTION_S * S:
                when = f"{took_us / S:.1f} s after the theft"
                return Violation.at(process, f"{row.user}'s password fell too soon: {when}.")
        return None


class AtRest(Invariant):
    name = "at-rest"
    title = "Confidentiality at rest"
    failure = "Mallory read a stored address"
    text = "only the app can read the customers' addresses"
    watches = frozenset({"exposed"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        exposed = process.node.disk.exposed
        return Violation.at(process, f"She knows where {exposed[0]} lives.") if exposed else None


INVARIANTS = (Confidentiality, Authenticity, TimeToReact, AtRest)

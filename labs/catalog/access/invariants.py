"""What the shop guarantees, judged by what attackers hold and what the database says."""

from labs.catalog.access import shop
from labs.catalog.access.shop import ALICE, IDENTITY, MALLORY, S
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation

GRACE_US = S  # a lookup that was under way may still be answered


class Confidentiality(Invariant):
    name = "confidentiality"
    title = "Orders stay private"
    failure = "An order was disclosed"
    text = "neither Mallory's own login nor a foreign page reads another customer's order"
    watches = frozenset({"exposed"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        reader = "A foreign page" if process.id == ALICE else MALLORY
        for order in shop.ORDER_TABLE:
            if order.id in process.node.disk.exposed and order.customer != MALLORY:
                return Violation.at(
                    process, f"{reader} read {order.customer}'s order: it is {order.id}."
                )
        return None


class Integrity(Invariant):
    name = "integrity"
    title = "Records stay true"
    failure = "Mallory changed a record"
    text = "Mallory changes no price, role, credit or delivery address"
    watches = frozenset({"records"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        for record, right in shop.RECORDS.items():
            if (value := process.node.disk.records.get(record, right)) != right:
                return Violation.at(process, f"“{record}” went from {right} to {value}.")
        return None


class OwnTokens(Invariant):
    name = "own-tokens"
    title = "Tokens reach only their client"
    failure = "Mallory got Alice's access token"
    text = "an intercepted authorisation code yields no token"
    watches = frozenset({"victim"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        stolen = process.node.disk.victim
        return (
            Violation.at(process, "She redeemed a code that was meant for Prints.")
            if stolen
            else None
        )


class Secrets(Invariant):
    name = "secrets"
    title = "Input never acts for Mallory"
    failure = "Mallory stole a secret"
    text = "no review runs as a script, and no picture's URL reaches an internal page"
    watches = frozenset({"loot"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        loot = process.node.disk.loot
        return Violation.at(process, f"She has received {' and '.join(loot)}.") if loot else None


class Revocation(Invariant):
    name = "revocation"
    title = "Revocation takes effect"
    failure = "A revoked login still worked"
    text = "the gateway accepts no login that was revoked more than a second ago"
    watches = frozenset({"admitted"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        revoked = simulation.processes[IDENTITY].node.disk.revoked_us
        late_us = simulation.now_us - revoked.get(process.node.memory.last_session, 2**62)
        if late_us <= GRACE_US:
            return None
        return Violation.at(
            process, f"The gateway accepted it {late_us / S:.1f} s after its revocation."
        )


class Containment(Invariant):
    name = "containment"
    title = "The customer table stays inside"
    failure = "Addresses were exfiltrated"
    text = "an intruder gets no more than the invoice service needs for its current customers"
    watches = frozenset({"addresses"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        count = process.node.disk.addresses
        return (
            Violation.at(process, f"Mallory has received {count} of them.") if count > 1 else None
        )


INVARIANTS = (Confidentiality, Integrity, OwnTokens, Secrets, Revocation, Containment)

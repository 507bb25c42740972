"""Who must be kept out, judged by what the attackers really got."""

from labs.catalog.identity.iam import Cloud
from labs.catalog.identity.names import PROVIDER, THIEF
from labs.engine.checkers import Invariant, Violation
from labs.engine.process import Process
from labs.engine.simulation import Simulation


class OnlyAlice(Invariant):
    name = "only-alice"
    title = "No account takeover"
    failure = "Mallory logged in as Alice"
    text = "only Alice can log in as Alice"
    watches = frozenset({"took_over"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        how = process.node.disk.took_over
        return Violation.at(process, f"She used {how}.") if how else None


class LeaverStaysOut(Invariant):
    name = "leaver"
    title = "A leaver stays out"
    failure = "Dan logged in after he had left"
    text = "once Dan's account is disabled, his password opens no new session"
    watches = frozenset({"sessions"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        disabled_us = simulation.processes[PROVIDER].node.disk.disabled_us
        sessions = process.node.disk.sessions
        if disabled_us < 0 or not sessions or sessions[-1].verified_us <= disabled_us:
            return None
        return Violation.at(
            process, f"The {process.id} application accepted his {sessions[-1].credential}."
        )


class OneAudience(Invariant):
    name = "one-audience"
    title = "A token opens one application"
    failure = "Mallory logged in with Dan's token"
    text = "an application cannot use Dan's ID token to log in at another"
    watches = frozenset({"intruder"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        intruder = process.node.disk.intruder
        return Violation.at(process, f"It was issued for {intruder}.") if intruder else None


class SecretStaysSecret(Invariant):
    name = "secret"
    title = "Secrets stay at their level"
    failure = "Mallory read the addresses"
    text = "nobody learns the content of a file above their clearance"
    watches = frozenset({"copied"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        name = process.node.disk.copied
        return Violation.at(process, f"She found them in the file “{name}”.") if name else None


class LeastPrivilege(Invariant):
    name = "least-privilege"
    title = "Least privilege"
    failure = "The role allows too much"
    text = "the function's role allows no call that the function does not need"
    watches = frozenset({"stolen"})

    def check(self, process: Process, simulation: Simulation) -> Violation | None:
        assert isinstance(process.node, Cloud)
        calls = process.node.allowed(THIEF)
        return Violation.at(process, f"Mallory may call {calls[0]}.") if calls else None


INVARIANTS = (OnlyAlice, LeaverStaysOut, OneAudience, SecretStaysSecret, LeastPrivilege)

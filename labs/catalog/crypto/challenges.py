"""An interception to carry out and to stop, a leaked key, and a stolen table."""

import msgspec

from labs.catalog.crypto import certificates as pki
from labs.catalog.crypto import shop
from labs.catalog.crypto.invariants import REACTION_S
from labs.catalog.crypto.scenarios import LOGIN_MS_MAX
from labs.catalog.crypto.shop import ALICE, SHOP, S
from labs.engine.actions import at
from labs.engine.events import Event, FaultEvent, NoteEvent
from labs.engine.goals import Challenge, Goal, NoteGoal
from labs.engine.simulation import Simulation


def trusts_the_shop(simulation: Simulation) -> bool:
    """Whether Alice would still accept the real shop, so that refusing everybody does not count."""
    alice = simulation.processes[ALICE].node.disk
    chain = getattr(simulation.processes[SHOP].node, "chain", ())
    return not pki.failed_check(chain, pki.HOST, alice.day, alice.revoked)


class InTheMiddle(NoteGoal):
    start = "Mallory has not decrypted an order yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "overheard" and note.fields["encrypted"] and not self.percent:
            self.reach(50, "Mallory decrypted an order. Now make her attack fail.", note.seq)
        elif note.name == "overheard" and not self.percent:
            self.fall_back(0, "Mallory read an order, but it was not encrypted.")
        elif note.name == "aborted" and self.percent and trusts_the_shop(simulation):
            self.reach(100, "Alice noticed the interception, and sent nothing.", note.seq)


class LeakedKey(NoteGoal):
    start = "Alice still takes Mallory for the shop."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "overheard" and not self.percent:
            if simulation.processes[ALICE].node.disk.revoked:
                self.fall_back(0, "The certificate is revoked, but Alice accepted it anyway.")
            elif simulation.processes[SHOP].node.disk.serial > 1:
                self.fall_back(0, "The shop has a new certificate, but the old one still works.")
        if note.name != "aborted" or note.fields["check"] != "revocation":
            return
        if trusts_the_shop(simulation):
            self.reach(100, "Alice rejects the stolen key, and trusts the new one.", note.seq)
        else:
            self.fall_back(50, "Alice rejects the stolen key, but also the real shop.")


class SlowThief(Goal):
    watches = (FaultEvent, NoteEvent)
    start = "Choose how passwords are hashed, and then steal the table."

    class State(msgspec.Struct):
        stolen_us: int = -1

    state: State

    def observe(self, event: Event, simulation: Simulation) -> None:
        assert isinstance(event, FaultEvent | NoteEvent)
        if event.name == "stolen":
            self.state.stolen_us = event.t_us
            self.fall_back(0, "Mallory is guessing.")
        elif self.state.stolen_us < 0:
            return
        elif isinstance(event, FaultEvent):
            if event.name != "steal":
                self.stop("Something changed after the theft.")
        elif event.name == "cracked" and event.fields["user"] not in (ALICE, "Bob"):
            self.stop(f"{event.fields['user']}'s password fell to {event.fields['how']}.")
        elif event.name == "logged_in":
            self.on_login(event)

    def on_login(self, note: NoteEvent) -> None:
        ms, since_us = note.fields["ms"], note.t_us - self.state.stolen_us
        if ms * 1000 > since_us:
            return  # it began before the theft, perhaps under other settings
        if ms > LOGIN_MS_MAX:
            self.stop(f"A login took {ms} ms.")
        else:
            percent = min(100, 100 * since_us // (REACTION_S * S))
            self.reach(percent, "Logins are fast, and guessing is slow.", note.seq)

    def stop(self, why: str) -> None:
        self.state.stolen_us = -1
        self.fall_back(0, f"{why} Choose the hash, and then steal the table again.")


INTERCEPT = shop.ATTACK.at(1, "intercept")
CHECK = shop.REVOCATION.at(1, "on")
SLOW = shop.COST.at(1, "64")

CHALLENGES = (
    Challenge(
        name="in-the-middle",
        title="Be the man in the middle, and then stop her",
        goal=InTheMiddle,
        scenario="cafe",
        brief="Read one of Alice's orders although it is encrypted. Then make that attack fail.",
        hints=(
            "Listening is not enough, because Mallory needs a secret. Choose another attack.",
            "Who could tell Alice whose key share she has got?",
        ),
        solution=(INTERCEPT, shop.VALIDATION.at(8, "on")),
        near_miss=(INTERCEPT, shop.MUTUAL.at(8, "on")),
        figure="certificates",
    ),
    Challenge(
        name="leaked-key",
        title="Recover from a leaked key",
        goal=LeakedKey,
        scenario="leak",
        brief="Mallory has the shop's private key. Without waiting for its certificate to expire, "
        "make Alice reject her, but not the real shop.",
        hints=(
            "A new certificate does not make the old one invalid.",
            "Revoking helps only if Alice's browser checks for it.",
        ),
        solution=(CHECK, at(1, "renew"), at(1, "revoke")),
        near_miss=(CHECK, at(1, "revoke")),
        figure="certificates",
    ),
    Challenge(
        name="slow-thief",
        title="Slow the thief, not the users",
        goal=SlowThief,
        scenario="table",
        brief=f"Choose a password hash, and then steal the table. For {REACTION_S} s, no password "
        f"but “sunshine” may be cracked, and no login may take more than {LOGIN_MS_MAX} ms.",
        hints=(
            "However slow the hash is, Mallory has computed the common passwords in advance.",
            "Each iteration costs the login server 4 ms.",
        ),
        solution=(SLOW, shop.SALT.at(1, "on"), at(2, "steal")),
        near_miss=(SLOW, at(2, "steal")),
    ),
)

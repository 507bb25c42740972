"""A login to phish and to protect, a leaver to lock out, and a role to narrow."""

from labs.catalog.identity import names
from labs.catalog.identity.iam import ALLOWED, Cloud
from labs.catalog.identity.measures import last_session_us
from labs.catalog.identity.names import APPLICATIONS, CLOUD, DAN, FUNCTION, PROVIDER, THIEF, S
from labs.catalog.identity.sso import Provider
from labs.engine.actions import at
from labs.engine.events import NoteEvent
from labs.engine.goals import Challenge, NoteGoal
from labs.engine.measures import listed
from labs.engine.simulation import Simulation

LOCKOUT_S = 5


class BeatTheCode(NoteGoal):
    start = "Mallory has not got past a one-time password yet."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        outcome = note.name, note.fields.get("how"), note.fields.get("method")
        if outcome == ("breached", "phishing", "totp") and not self.percent:
            self.reach(50, "Mallory relayed a fresh code. Now make that attack fail.", note.seq)
        elif outcome == ("foiled", "phishing", "passkey") and self.percent:
            self.reach(100, "The phishing page got nothing that the shop accepts.", note.seq)
        elif note.name == "foiled" and "method" in note.fields:
            why = f"That attack failed, because {note.fields['why']}."
            more = "Repeat the one that got past the code." if self.percent else ""
            self.reach(self.percent, f"{why} {more}".strip())
        elif outcome[::2] == ("breached", "password") and not self.percent:
            self.reach(0, "Mallory got in, but the shop did not ask for a code.")


class LockOut(NoteGoal):
    start = "Dan's account is still active."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "disabled":
            if simulation.processes[DAN].node.snapshot()["open"] == len(APPLICATIONS):
                self.reach(50, self.outlook(simulation), note.seq)
            else:
                self.fall_back(0, "Dan was not yet working in all applications. Start again.")
        elif note.name == "locked_out" and self.percent:
            kept_us = last_session_us(simulation)
            kept_us -= simulation.processes[PROVIDER].node.disk.disabled_us
            if kept_us <= LOCKOUT_S * S:
                self.reach(100, "All three applications locked Dan out in time.", note.seq)
            else:
                self.fall_back(0, f"Dan kept his access for {kept_us / S:.1f} s. Start again.")

    def outlook(self, simulation: Simulation) -> str:
        provider = simulation.processes[PROVIDER].node
        assert isinstance(provider, Provider)
        if provider.setting("sso") == "off":
            return "The provider has disabled Dan, but the applications never ask it."
        left_s = max(0, last_session_us(simulation) - simulation.now_us) / S
        return f"Dan was disabled when his last session had {left_s:.1f} s left."


class NarrowRole(NoteGoal):
    start = "The role allows calls that the function does not need."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "evaluated" or simulation.parameters["job"] != "resend":
            return
        cloud = simulation.processes[CLOUD].node
        assert isinstance(cloud, Cloud)
        if note.fields["blocked"]:
            call = next(
                f"{action} on {resource}"
                for caller, action, resource, decision, _ in cloud.decisions()
                if caller == FUNCTION and decision != ALLOWED
            )
            self.fall_back(0, f"The policy denies {call}, which the function needs.")
        elif stolen := note.fields["stolen"]:
            self.fall_back(100 - 25 * stolen, f"Mallory may call {listed(cloud.allowed(THIEF))}.")
        else:
            self.reach(100, "The function works, and Mallory's calls are denied.", note.seq)


CODE, PASSKEY = names.METHOD.at(1, "totp"), names.METHOD.at(12, "passkey")
USE_SSO = names.SSO.at(1, "on")
INVOICES = (names.RESOURCE.at(1, "invoices"), names.ACTION.at(2, "objects"))

CHALLENGES = (
    Challenge(
        name="beat-the-code",
        title="Get past a one-time password, and then stop that",
        goal=BeatTheCode,
        scenario="login",
        brief="Make the shop ask for a password and a code, and get Mallory into Alice's account "
        "anyway. Then choose a login against which the same attack fails, and try it again.",
        hints=(
            "A code that Alice has already used is worthless, so Mallory needs a fresh one.",
            "Which credential depends on the site that asks for it?",
        ),
        solution=(CODE, at(4, "phish"), PASSKEY, at(14, "phish")),
        near_miss=(CODE, at(4, "copy_login"), PASSKEY, at(14, "phish")),
    ),
    Challenge(
        name="lock-out",
        title="Lock out a leaver",
        goal=LockOut,
        scenario="staff",
        parameters={"session_s": 60},
        brief="Prepare the applications, and disable Dan's account while he works in all three. "
        f"Within {LOCKOUT_S} s, none of them may let him in any more.",
        hints=(
            "An application with its own accounts never asks the identity provider.",
            "With single sign-on, an application asks again only when its session has ended.",
        ),
        solution=(USE_SSO, names.SESSION.at(2, 4), at(9, "disable")),
        near_miss=(USE_SSO, at(9, "disable")),
    ),
    Challenge(
        name="narrow-role",
        title="Narrow a role that must read and write",
        goal=NarrowRole,
        scenario="role",
        parameters={"job": "resend"},
        brief="The function now also sends old invoices again, so it must download them as well "
        "as upload them. Allow its three calls, and none of Mallory's four.",
        hints=(
            "The panel “Calls” shows each call and its decision.",
            "The only narrow action that covers both calls also matches one of Mallory's.",
        ),
        solution=(*INVOICES, names.DENY.at(3, "deleting")),
        near_miss=(*INVOICES, names.DENY.at(3, "backups")),
        panels=("Calls",),
    ),
)

"""Undo a mistake, find a corrupt backup in time, and buy no more standby than the targets need."""

from labs.catalog.recovery.actions import active, store_of
from labs.catalog.recovery.backups import FULL
from labs.catalog.recovery.database import UNTIL_THE_TARGET
from labs.catalog.recovery.settings import STANDBY
from labs.engine.actions import at
from labs.engine.events import NoteEvent
from labs.engine.goals import Challenge, NoteGoal
from labs.engine.simulation import Simulation
from labs.engine.tunable import setting

AGAIN = "Start the challenge again."


class Recovery(NoteGoal):
    """Met by a recovery within the RPO, unless `flaw` names something else that is wrong."""

    start = "The shop has not recovered from a disaster yet."

    def flaw(self, simulation: Simulation) -> str:
        return ""

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name != "recovered":
            return
        if active(simulation).node.disk.incident.lost_min > simulation.parameters["rpo_min"]:
            self.fall_back(
                0, f"{note.fields['orders']} orders are lost, which misses the RPO. {AGAIN}"
            )
        elif flaw := self.flaw(simulation):
            self.fall_back(0, f"{flaw} {AGAIN}")
        else:
            self.reach(100, "The shop is back, and the objectives were met.", note.seq)


class OwnTarget(Recovery):
    def flaw(self, simulation: Simulation) -> str:
        database = active(simulation).node
        if database.memory.replay != UNTIL_THE_TARGET:
            return "The restore did not use a recovery target of yours."
        return "More than five minutes are lost." if database.disk.incident.lost_min > 5 else ""

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "dropped_again":
            had_target = active(simulation).node.memory.replay == UNTIL_THE_TARGET
            advice = "Choose an earlier target." if had_target else "Use “Restore to the target”."
            self.fall_back(0, f"The replay ran the DROP again. {advice}")
        elif note.name == "target_missed":
            self.fall_back(0, "The log ended before the target. Choose an earlier target.")
        super().on_note(note, simulation)


class DrillFirst(Recovery):
    start = "No drill has tested the backups yet."

    def flaw(self, simulation: Simulation) -> str:
        return "" if self.percent else "No drill had found the corrupt backup."

    def on_note(self, note: NoteEvent, simulation: Simulation) -> None:
        if note.name == "drill_failed":
            self.reach(40, "The drill found a corrupt backup. Repair the chain.", note.seq)
        elif note.name == "backed_up" and self.percent:
            newest = store_of(simulation).disk.backups[-1]
            if newest.kind == FULL and not newest.corrupt:
                self.reach(60, "A new chain has begun. Now drop the table, and restore it.")
        super().on_note(note, simulation)


class CheapestSite(Recovery):
    def flaw(self, simulation: Simulation) -> str:
        database = active(simulation)
        incident = database.node.disk.incident
        if database.id != "standby":
            return "That was not a fire."
        if incident.back_min - incident.at_min > simulation.parameters["rto_min"]:
            return "The shop was down for longer than the RTO."
        is_hot = setting(simulation, "standby") == "hot"
        return "That works, but a cheaper site would too." if is_hot else ""


DRILL, DROP, RESTORE = at(1, "restore"), at(7, "drop_table"), at(8, "restore")
FIRE, TO_THE_TARGET = at(3, "fire"), at(3, "restore_to_target")

CHALLENGES = (
    Challenge(
        name="undo-the-drop",
        title="Undo a dropped table",
        goal=OwnTarget,
        scenario="archived",
        brief="A colleague drops the table of orders. Find that second in the log, set a recovery "
        "target, and restore to it. Lose at most five minutes of orders.",
        hints=(
            "The panel “Log” shows the newest statements. Several tables were dropped.",
            "The replay includes the target's own second.",
        ),
        solution=(at(2, "set_target", hour=9, minute=3, second=41), TO_THE_TARGET),
        near_miss=(at(2, "set_target", hour=9, minute=3, second=42), TO_THE_TARGET),
        panels=("Log",),
    ),
    Challenge(
        name="drill-first",
        title="Find a corrupt backup before you need it",
        goal=DrillFirst,
        scenario="thursday",
        brief="Test the backups and repair what you find. Then drop the table, and restore it "
        "within the RPO of 24 hours.",
        hints=(
            "While the table is intact, “Restore” is a drill.",
            "Later increments build on the corrupt one, but a full backup starts a new chain.",
        ),
        solution=(DRILL, at(6, "back_up"), DROP, RESTORE),
        near_miss=(DRILL, DROP, RESTORE),
        figure="chain",
    ),
    Challenge(
        name="cheapest-site",
        title="Survive a fire at the lowest cost",
        goal=CheapestSite,
        scenario="sites",
        brief="The RPO is five minutes and the RTO is one hour. Choose the cheapest standby site "
        "that meets both, and prove it with a fire.",
        hints=("A cold site has only last night's backup. What do the other two add?",),
        solution=(STANDBY.at(1, "warm"), FIRE),
        near_miss=(STANDBY.at(1, "hot"), FIRE),
    ),
)

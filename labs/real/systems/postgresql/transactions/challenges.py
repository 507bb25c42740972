"""The guarantees of the transactions lab, and what a student can be asked to make happen."""

from typing import Any

from labs.engine.events import NoteEvent
from labs.engine.goals import Challenge
from labs.real.systems.postgresql.judging import Never, NotesGoal, typed
from labs.real.systems.postgresql.transactions import scripts as sql
from labs.real.systems.postgresql.transactions.scripts import ANA, BEN
from labs.real.systems.postgresql.transactions.system import SERVER


class EverySaleCounts(Never):
    name, title, failure, note = "no-lost-update", "No lost update", "Lost update", "lost_update"
    text = "A sale never overwrites a sale that it has not seen."


class SomebodyIsOnCall(Never):
    name, title, failure, note = "no-write-skew", "No write skew", "Write skew", "write_skew"
    text = "A vet who signs off because two are on call leaves one on call."


class QueuedSale(NotesGoal):
    start = "No sale has waited for the other one and then counted correctly"

    def on_sold(self, note: NoteEvent) -> None:
        if note.fields["queued"] and note.fields["level"] == "read committed":
            text = f"{note.node} waited for the other sale, and left {note.fields['stock']}"
            self.reach(100, text, note.seq)


class SkewDespiteSerializable(NotesGoal):
    start = "A vet is still on call"

    def on_write_skew(self, note: NoteEvent) -> None:
        level = note.fields["level"]
        text = f"Nobody is on call, and {note.node} committed last, at the level {level}"
        self.reach(100 if level == "serializable" else 50, text, note.seq)


class AnaIsTheVictim(NotesGoal):
    start = "There has been no deadlock yet"

    def on_deadlock(self, note: NoteEvent) -> None:
        text = f"PostgreSQL ended a deadlock by aborting the transaction of {note.node}"
        self.reach(100 if note.node == ANA else 50, text, note.seq)


def in_turn(*lines: tuple[str, str], gap_s: float = 1) -> tuple[tuple[int, str, Any], ...]:
    return tuple(
        typed(number * gap_s, line, console=who, node=SERVER)
        for number, (who, line) in enumerate(lines)
    )


CHALLENGES = (
    Challenge(
        name="sell-safely",
        title="Two sales at read committed",
        brief="Sell one calendar in each session at read committed. One sale must wait for the "
        "other, neither may be aborted, and both must be counted.",
        goal=QueuedSale,
        hints=(
            "The update is lost because the new stock is computed from an old read.",
            "Let the UPDATE compute the stock, or read it with SELECT ... FOR UPDATE.",
        ),
        scenario="sales",
        solution=in_turn((ANA, f"BEGIN; {sql.SELL}"), (BEN, sql.SELL), (ANA, "COMMIT")),
    ),
    Challenge(
        name="skew-anyway",
        title="Write skew despite serializable",
        brief="Let both vets count two on call and then sign off. The one who commits last must "
        "use the serializable level.",
        goal=SkewDespiteSerializable,
        hints=("PostgreSQL tracks the reads and writes of serializable transactions only.",),
        scenario="rota",
        solution=in_turn(
            (BEN, sql.BEGIN.format("SERIALIZABLE") + sql.COUNT_VETS),
            (ANA, f"{sql.COUNT_VETS}; {sql.SIGN_OFF.format(ANA)}"),
            (BEN, f"{sql.SIGN_OFF.format(BEN)}; COMMIT"),
        ),
    ),
    Challenge(
        name="choose-the-victim",
        title="Choose the victim",
        brief="Cause a deadlock in which PostgreSQL aborts Ana's transaction and not Ben's.",
        goal=AnaIsTheVictim,
        hints=(
            "A session looks for a deadlock only once, when it has waited for two seconds.",
            "The session that finds the cycle aborts itself.",
        ),
        scenario="payments",
        solution=in_turn(
            (ANA, f"BEGIN; {sql.TAKE.format(ANA)}"),
            (BEN, f"BEGIN; {sql.TAKE.format(BEN)}; {sql.GIVE.format(ANA)}"),
            (ANA, sql.GIVE.format(BEN)),
            gap_s=4,
        ),
    ),
)

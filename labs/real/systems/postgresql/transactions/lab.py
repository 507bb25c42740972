"""The lab on PostgreSQL's transactions."""

from collections.abc import Callable
from pathlib import Path
from typing import Any

from labs.engine.definition import Scenario
from labs.engine.figures import Figure, button, readout
from labs.real.actions import action
from labs.real.console import Console
from labs.real.definition import RealLab, Twin
from labs.real.systems.postgresql import server
from labs.real.systems.postgresql.psql import list_completions
from labs.real.systems.postgresql.transactions import challenges, system
from labs.real.systems.postgresql.transactions import scripts as sql
from labs.real.systems.postgresql.transactions.system import PEOPLE

NOTES: dict[str, dict[str, Any]] = {
    "selected": {"quiet": True},
    "updated": {"quiet": True},
    "committed": {"text": "{node} committed"},
    "blocked": {"text": "{node} is waiting for a lock that {holder} holds"},
    "serialization_failure": {"text": "{node} was aborted with error 40001", "mark": "40001"},
    "deadlock": {"text": "{node} was aborted to end a deadlock", "mark": "deadlock"},
    "sold": {"text": "{node} sold a calendar, which leaves {stock}"},
    "lost_update": {
        "text": "{node} had read {read} and wrote {stock}, although {other} had meanwhile "
        "committed {overwritten}"
    },
    "write_skew": {"text": "{node} had counted two vets and signed off, but so had the other"},
    "tables_reset": {"text": "The tables have their first rows again"},
}

SCENARIOS = tuple(
    Scenario(name=name, title=title, why=why, seed=0)
    for name, title, why in (
        ("sales", "Seven calendars", "You type for both sessions."),
        ("rota", "Two vets on call", "You type for both sessions."),
        ("payments", "Two accounts", "You type for both sessions."),
        ("lost-update", "A lost update", "Two sales at repeatable read, then at read committed."),
        ("write-skew", "Write skew", "Two vets sign off at serializable, then at repeatable read."),
        ("deadlock", "A deadlock", "Two payments lock the same rows in opposite orders."),
    )
)

HINT = "Click a command under a console to copy it there."
RESET = action(
    "reset",
    "Reset the tables",
    system.Transactions.reset,
    "Both sessions were closed, and the tables were reset",
)


def figure(table: str, column: str, examples: Callable[[str], list[str]], **fields: Any) -> Figure:
    lines = {who: [*examples(who), "COMMIT", "ROLLBACK"] for who in PEOPLE}
    return Figure(
        picture="row-versions",
        alt="Two sessions, and between them every version of the rows that they use.",
        controls=(button("tables", "Reset the tables", "reset"),),
        show={"table": table, "column": column, "examples": lines, "hint": HINT},
        **fields,
    )


ABORTS = readout("aborts", "Aborts")
FIGURES = (
    figure(
        "product",
        "stock",
        lambda who: [
            sql.BEGIN.format("REPEATABLE READ") + sql.READ_STOCK,
            sql.BEGIN.format("READ COMMITTED") + sql.READ_STOCK,
            sql.WRITE_STOCK,
        ],
        name="lost-update",
        title="A lost update",
        task="Ana and Ben each sell one of 7 calendars. Can you lose one of the sales?",
        scenario="sales",
        numbers=(readout("sold", "Calendars sold"), readout("total", "Stock"), ABORTS),
    ),
    figure(
        "vet",
        "on_call",
        lambda who: [
            sql.BEGIN.format("SERIALIZABLE") + sql.COUNT_VETS,
            sql.BEGIN.format("REPEATABLE READ") + sql.COUNT_VETS,
            sql.SIGN_OFF.format(who),
        ],
        name="write-skew",
        title="Write skew",
        task="Each vet signs off if both are on call. Which isolation level keeps one on call?",
        scenario="rota",
        numbers=(readout("total", "Vets on call", least=1), ABORTS),
    ),
    figure(
        "account",
        "balance",
        lambda who: [f"BEGIN; {sql.TAKE.format(who)}", sql.GIVE.format(PEOPLE[who == PEOPLE[0]])],
        name="deadlock",
        title="A deadlock",
        task="Ana and Ben pay each other 20 euros at the same time. Who has to wait for whom?",
        scenario="payments",
        numbers=(readout("waiting", "Sessions waiting", most=1), readout("total", "Euros"), ABORTS),
    ),
)

HERE = Path(__file__).parent
NAMES = ("product", "vet", "account", "name", "stock", "on_call", "balance", "changed_by")

LAB = RealLab(
    slug="postgresql-transactions",
    title="Real PostgreSQL transactions",
    summary="Two SQL sessions side by side. Lose an update, get error 40001, cause a deadlock.",
    lessons=("8.3",),
    programs=(server.POSTGRESQL,),
    template=server.template(HERE / "schema.sql"),
    system=system.Transactions,
    setup=system.setup,
    rows={"rows": list[system.ShownRow]},
    constants={"people": system.PEOPLE, "versions_shown": system.VERSIONS_SHOWN},
    actions=(RESET,),
    consoles=tuple(
        Console(
            name=who,
            title=f"{who}'s session",
            shell=system.SessionPsql,
            prompt=f"{who} =>",
            examples=(r"\d", "help"),
            terminator=";",
            completions=list_completions(system.SessionPsql, *NAMES),
        )
        for who in PEOPLE
    ),
    notes=NOTES,
    invariants=(challenges.EverySaleCounts, challenges.SomebodyIsOnCall),
    scenarios=SCENARIOS,
    scripts=sql.SCRIPTS,
    challenges=challenges.CHALLENGES,
    figures=FIGURES,
    demonstrations={one.name: one.name for one in FIGURES},
    twins=(
        Twin(lab="transactions", figure="schedule", scenario="lost-update"),
        Twin(lab="transactions", figure="rota", scenario="write-skew"),
        Twin(lab="transactions", figure="lost-update", scenario="lost-update"),
        Twin(lab="transactions", figure="write-skew", scenario="write-skew"),
    ),
)

"""What a student can be asked to do to the shop's pages. All marks count buffers."""

from typing import Any, ClassVar

from labs.engine.events import NoteEvent
from labs.engine.goals import Challenge
from labs.real.systems.postgresql.judging import NotesGoal, typed
from labs.real.systems.postgresql.queries import scripts as sql
from labs.real.systems.postgresql.queries.measuring import WRONG
from labs.real.systems.postgresql.queries.system import SERVER

COVERED_BUFFERS, CHECKOUT_BUFFERS = 6, 850


class WithinBudget(NotesGoal):
    """One load of the page has right rows, in one query each, within these numbers of buffers."""

    budgets: ClassVar[dict[str, int]]
    start = "The page has not been loaded yet"

    def on_page_loaded(self, note: NoteEvent) -> None:
        measured = note.fields["queries"]
        if not self.budgets.keys() <= measured.keys():
            return
        found = [(measured[name], most) for name, most in self.budgets.items()]
        good = sum(one["verdict"] == "ok" and one["buffers"] <= most for one, most in found)
        text = ". ".join(
            f"{one['title']}: {one['buffers']} buffers of at most {most}"
            + ("" if one["verdict"] in ("ok", "over budget") else f" ({one['verdict']})")
            for one, most in found
        )
        self.fall_back(0, text)
        self.reach(100 if good == len(found) else 20 * good, text, note.seq)


class CoveringIndex(WithinBudget):
    budgets: ClassVar[dict[str, int]] = {"latest": COVERED_BUFFERS, "checkout": CHECKOUT_BUFFERS}


class OneQuery(WithinBudget):
    budgets: ClassVar[dict[str, int]] = {"authors": 80}


class Keyset(WithinBudget):
    budgets: ClassVar[dict[str, int]] = {"paging": 10}


class Refreshed(NotesGoal):
    start = "The page does not read a materialised view yet"
    steps = (
        ("ok", 30, "The page reads a materialised view. Now make it stale"),
        (WRONG, 60, "The view is stale"),
        ("ok", 100, "The view was stale, and now it is right again"),
    )
    done = 0

    def on_page_loaded(self, note: NoteEvent) -> None:
        ranking = note.fields["queries"].get("ranking")
        verdict, percent, text = self.steps[min(self.done, len(self.steps) - 1)]
        if ranking and ranking["views"] and ranking["verdict"] == verdict:
            self.done += 1
            self.reach(percent, text, note.seq)


def lines(*entered: str) -> tuple[tuple[int, str, dict[str, Any]], ...]:
    return tuple(typed(2 * number, line, node=SERVER) for number, line in enumerate(entered))


CHALLENGES = (
    Challenge(
        name="cover-the-query",
        title="Leave the table alone",
        brief=f"Get the latest orders in at most {COVERED_BUFFERS} buffers, while inserting 100 "
        f"orders takes at most {CHECKOUT_BUFFERS}.",
        goal=CoveringIndex,
        hints=(
            "With the best column order, most buffers go to fetching ten rows from the table.",
            "An index-only scan needs an index that includes every column of the query.",
        ),
        scenario="account",
        solution=lines(f"{sql.GOOD_INDEX} INCLUDE (id, total)"),
    ),
    Challenge(
        name="one-query",
        title="One query instead of 21",
        brief="Get the latest reviews with their authors in one query of at most 80 buffers.",
        goal=OneQuery,
        hints=(r"\page shows the two queries, and \use replaces them with yours.",),
        scenario="reviews",
        solution=lines(sql.USE_JOIN),
    ),
    Challenge(
        name="deep-page",
        title="A deep page",
        brief="Get page 4,001 of the orders in at most 10 buffers. Page 4,000 ended with ID 80000.",
        goal=Keyset,
        hints=("OFFSET reads every row that it skips, but an index can start at any key.",),
        scenario="history",
        solution=lines(sql.USE_KEYSET),
    ),
    Challenge(
        name="stale-view",
        title="Fast, stale and right again",
        brief="Serve the bestsellers from a materialised view in at most 5 buffers. Then make the "
        "view stale, and bring it up to date.",
        goal=Refreshed,
        hints=(
            r"Store the page's query with CREATE MATERIALIZED VIEW, and read that with \use.",
            "The view is stale only if your write changes the first five products.",
        ),
        scenario="bestsellers",
        solution=lines(sql.MATERIALISE, sql.USE_VIEW, sql.BIG_ORDER, sql.REFRESH),
    ),
)

"""Each measure can be worked out from its table alone."""

import pytest

from labs.catalog.gossip import LAB
from labs.catalog.gossip.config import S
from labs.catalog.gossip.steps import script
from labs.engine.measures import Unclear
from labs.engine.testing import agree, look

pytestmark = pytest.mark.quick


def informed(rows):
    return len({node for row in rows for node in row} - {"nobody"})


def jackets(rows):
    return max(rows, key=lambda row: (int(row[2]), row[3]))[1]


def likes(rows):
    return sum(max(int(row[column]) for row in rows) for column in range(1, len(rows[0])))


def items(rows):
    return len({item for item, _, seen_by, held_by in rows if seen_by == held_by})


def removal(rows):
    return f"{min(float(row[2].removesuffix(' s')) for row in rows) + 5:.1f}"


APART = script((2.5, "cut-off-first"), (2.5, "cut-off-second"), (9, "heal"))
QUESTIONS = [
    (informed, 4.9, "rumours", 4.1, "news", (), {}),
    (jackets, 15, "versions", 8.5, "likes", APART, {"shown": "stock"}),
    (likes, 15, "counters", 8.5, "likes", APART, {}),
    (items, 15, "tags", 8.5, "offline", script((9, "heal")), {"editing_ms": 3000}),
    (removal, 12, "suspicions", 6, "members", script((1, "stop-last")), {}),
]


@pytest.mark.parametrize("question", QUESTIONS, ids=lambda question: question[0].__name__)
def test_the_table_gives_the_answer_and_the_answers_vary(question):
    solve, at_s, given, shown_s, scenario, commands, parameters = question
    asked, shown = (solve.__name__, round(at_s * S)), [(given, round(shown_s * S))]
    question = asked, shown, scenario, commands
    agree(LAB, lambda tables: solve(tables[given].rows), *question, least=2, **parameters)


def test_copies_that_differ_give_no_answer():
    with pytest.raises(Unclear, match="still differ"):
        look(LAB, ("jackets", 4 * S), [], 1, "missed")

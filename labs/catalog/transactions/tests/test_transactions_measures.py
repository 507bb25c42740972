"""Each kind of question can be solved from its table and the rules alone."""

import re
from functools import partial

import pytest

from labs.catalog.transactions import LAB
from labs.catalog.transactions.database import LEVELS
from labs.catalog.transactions.server import AFTER, BEFORE, HALFWAY, POINTS
from labs.engine import testing
from labs.engine.actions import at
from labs.engine.measures import Unclear
from labs.engine.testing import look

pytestmark = pytest.mark.quick

agree = partial(testing.agree, LAB, runs=12, least=1, random_rounds=True, pause_ms=60_000)


def asked(measure, given):
    return (measure, 8_000_000), [(given, 200_000)]


@pytest.mark.parametrize("level", LEVELS[1:])
@pytest.mark.parametrize(
    ("scenario", "safe", "right", "wrong"),
    [("lost-sale", LEVELS[2:], 5, 6), ("missing-vet", LEVELS[3:], 1, 0)],
)
def test_the_total_follows_from_the_level_and_the_overlap(scenario, safe, right, wrong, level):
    def solve(tables):
        ana, ben = tables["timetable"].rows
        return right if ana[1] in safe or int(ben[2]) > int(ana[3]) else wrong

    answers = agree(solve, *asked("total", "timetable"), scenario, isolation=level)
    assert len(answers) == (1 if level in safe else 2)


@pytest.mark.parametrize("point", POINTS)
def test_the_state_of_a_shard_follows_from_the_votes_and_the_point(point):
    def solve(tables):
        rows = tables["payment"].rows
        if int(rows[0][2]) > int(rows[0][1]):
            return "aborted"
        return "committed" if point == HALFWAY else "in doubt"

    script = [at(0, "hang", point=point)]
    assert len(agree(solve, *asked("shard_state", "payment"), "two-shards", script)) == 2


@pytest.mark.parametrize("point", [BEFORE, AFTER])
def test_the_balance_follows_from_what_the_coordinator_had_on_disk(point):
    def solve(tables):
        rows = tables["payment"].rows
        has, pays = map(int, rows[0][1:])
        return 100 + pays if pays <= has and point == AFTER else 100

    script = [at(0, "hang", point=point), at(4, "reboot", node="coordinator")]
    agree(solve, *asked("balance", "payment"), "two-shards", script)


def test_the_compensations_are_the_steps_before_the_first_refusal():
    def solve(tables):
        rows = tables["order"].rows
        for done, (_, rule, fact) in enumerate(rows):
            numbers = [int(one) for one in re.findall(r"\d+", f"{rule} {fact}")]
            if "wrong" in fact or (numbers and numbers[1] > numbers[0]):
                return done
        return 0

    assert agree(solve, *asked("compensations", "order"), "order") == {"0", "1", "2"}


def test_a_measure_of_another_story_is_unclear():
    with pytest.raises(Unclear, match="no node shard-2"):
        look(LAB, ("balance", 4_000_000), [], 1, "lost-sale")

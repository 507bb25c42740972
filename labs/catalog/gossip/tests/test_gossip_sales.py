"""A rumour's reach and cost, over the range of the figure's sliders."""

from itertools import product

import pytest

from labs.catalog.gossip import LAB, cluster
from labs.catalog.gossip.config import S
from labs.catalog.gossip.sales import BUDGET, DEADLINE, OWNER
from labs.catalog.gossip.sales_figure import STOPS
from labs.engine.testing import play

pytestmark = pytest.mark.quick

SCENARIO = next(one for one in LAB.scenarios if one.name == "sold-out")
SELL = (S // 2, "set", {"node": OWNER, "name": "jackets", "number": 0})


def spread(fan_out, rounds, seed):
    """Returns the nodes that heard, and the messages that they sent."""
    sliders = [(0, "set_peers", {"fan_out": fan_out}), (0, "set_rounds", {"rounds": rounds})]
    played = play(LAB, S, [*sliders, SELL], SCENARIO.parameters, seed)
    played.advance(40 * S, lambda: played.notes("rumour_ended"))
    heard = [row for node in cluster.nodes(played.simulation) for row in node.disk.heard]
    sent = sum(row.sent for row in heard)
    assert sent == played.notes("rumour_ended")[0].fields["messages"]
    return len(heard), sent


@pytest.mark.parametrize(("fan_out", "rounds"), list(product(STOPS, STOPS)))
def test_the_cost_is_the_product_so_no_corner_or_middle_wins(fan_out, rounds):
    reached, sent = spread(fan_out, rounds, seed=1)
    assert sent == reached * fan_out * rounds
    if reached == 30 and sent <= BUDGET:
        assert fan_out * rounds in (3, 4)


@pytest.mark.parametrize(("fan_out", "rounds"), [(4, 1), (2, 2)])
def test_four_messages_from_each_node_often_reach_everybody(fan_out, rounds):
    assert any(spread(fan_out, rounds, seed) == (30, BUDGET) for seed in range(4))


def meets_both_limits(fan_out, rounds, seed):
    """With anti-entropy, which has been running for a while."""
    parameters = SCENARIO.parameters | {"anti_entropy": True, "fan_out": fan_out, "rounds": rounds}
    played = play(LAB, (10 + DEADLINE) * S, [(9 * S + SELL[0], *SELL[1:])], parameters, seed)
    heard = [row for node in cluster.nodes(played.simulation) for row in node.disk.heard]
    tallies = [row.tally for row in heard]
    sent = sum(row.sent for row in heard) + max(tallies) - min(tallies)
    return len(heard) == 30 and sent <= BUDGET


@pytest.mark.parametrize(
    ("fan_out", "rounds", "wins"), [(2, 1, True), (1, 1, False), (2, 2, False), (4, 1, False)]
)
def test_with_anti_entropy_a_cheap_rumour_wins_but_not_the_cheapest(fan_out, rounds, wins):
    assert (sum(meets_both_limits(fan_out, rounds, seed) for seed in range(3)) >= 2) == wins


def test_only_anti_entropy_reaches_a_node_that_was_stopped():
    script = [
        (0, "set_rounds", {"rounds": 3}),
        (0, "crash", {"node": "n9"}),
        SELL,
        (10 * S, "restart", {"node": "n9"}),
        (14 * S, "set_anti_entropy", {"state": "on"}),
    ]
    played = play(LAB, 13 * S, script, SCENARIO.parameters)
    assert "n9" not in cluster.informed(played.simulation)
    played.advance(24 * S)
    assert cluster.node_of(played.simulation, "n9").disk.heard[-1].is_repair

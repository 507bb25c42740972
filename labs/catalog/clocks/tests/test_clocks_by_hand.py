"""Concurrent and ordered writes, for every order of the reader's messages."""

from itertools import combinations, permutations, product

import pytest

from labs.catalog.clocks import LAB
from labs.catalog.clocks.by_hand import LINKS
from labs.catalog.clocks.scenarios import BY_HAND
from labs.catalog.clocks.stamps import before
from labs.catalog.clocks.tests.setups import Cluster
from labs.engine.actions import at
from labs.engine.testing import play

pytestmark = pytest.mark.quick

TITLES = {"B": "Tiger", "C": "Boss"}
SOLUTION = ("B", "B to C", "C", "C to B", "B to A")


def make_moves(moves):
    """Returns the servers, and for each write those from which a chain of events leads to it."""
    cluster = Cluster(**BY_HAND)
    cluster.do("A", "on_start", to="B")
    heard, past = {"A": {"Queen"}, "B": {"Queen"}, "C": set()}, {"Queen": set()}
    for move in moves:
        sender, receiver = move[0], move[-1]
        if move in TITLES:
            cluster.do(move, "set_title", TITLES[move])
            past[TITLES[move]] = set(heard[move])
            heard[move].add(TITLES[move])
        elif heard[sender]:
            cluster.do(sender, "send_to", receiver, to=receiver)
            heard[receiver] |= heard[sender]
    return cluster.nodes.values(), past


def list_tries(messages):
    for links, places in product(
        product(LINKS, repeat=messages), permutations(range(messages + 2), 2)
    ):
        writes, rest = dict(zip(places, TITLES, strict=True)), iter(links)
        yield tuple(writes.get(place) or next(rest) for place in range(messages + 2))


def test_vectors_follow_the_messages_and_only_one_try_orders_all_writes_with_three():
    winners = []
    for moves in (moves for messages in range(4) for moves in list_tries(messages)):
        servers, past = make_moves(moves)
        vectors = {row.title: row.vector for one in servers for row in one.disk.events if row.title}
        for a, b in permutations(vectors, 2):
            assert before(vectors[a], vectors[b]) == (a in past[b])
        is_ordered = all(a in past[b] or b in past[a] for a, b in combinations(past, 2))
        if is_ordered and len({server.read("title") for server in servers}) == 1:
            winners.append(moves)
    assert winners == [SOLUTION]


def test_no_message_ends_a_conflict():
    servers, _ = make_moves(("B", "C", *LINKS, *LINKS))
    assert {server.read("title") for server in servers} == {("Tiger", "Boss")}


@pytest.mark.parametrize(
    ("links", "shown"),
    [((), ("Tiger", "Sun")), (("B to A",), ("Tiger", "Sun")), (("B to C",), ("Sun",))],
)
def test_carla_ends_the_conflict_only_after_she_has_heard_of_both_titles(links, shown):
    script = [
        at(1, "write", node="B", title="Tiger"),
        at(2, "write", node="C", title="Boss"),
        *(at(3 + place, "send", link=link) for place, link in enumerate(("C to B", *links))),
        at(5, "write", node="C", title="Sun"),
        at(6, "send", link="C to B"),
    ]
    played = play(LAB, 7_000_000, [*LAB.scenario("by-hand").script, *script], BY_HAND)
    assert played.simulation.processes["B"].node.read("title") == shown


def test_a_new_try_ignores_the_messages_of_the_last_and_violates_nothing():
    script = [
        at(1, "write", node="C", title="Boss"),
        at(2, "send", link="C to B"),
        at(2.1, "new_try"),
        at(3, "write", node="B", title="Tiger"),
    ]
    played = play(LAB, 15_000_000, [*LAB.scenario("by-hand").script, *script], BY_HAND)
    shown = [process.snapshot["title"] for process in played.simulation.processes.values()]
    assert shown == ["Queen", "Tiger", ""]
    assert not played.violations() and not played.notes("failed")

"""The ticket office: one vote for each seat."""

import pytest

from labs.catalog.tickets.figures import FIGURES
from labs.catalog.tickets.lab import LAB
from labs.catalog.tickets.messages import Buy, Question, Ticket, Vote
from labs.catalog.tickets.node import ServerConfig, TicketServer
from labs.engine.actions import at
from labs.engine.testing import RecordingContext, play

TIMEOUT_US = 1_200_000


def server(majority=True):
    return TicketServer(ServerConfig(patience_us=TIMEOUT_US, needs_majority=majority))


@pytest.fixture
def ctx():
    return RecordingContext("s1", ("s2", "s3"))


def test_a_vote_is_given_to_the_first_buyer_and_never_taken_back(ctx):
    voter = server()
    voter.on_message("s2", Question(7, "Ana"), ctx)
    voter.on_message("s3", Question(7, "Ben"), ctx)
    voter.on_message("s3", Question(7, "Ana"), ctx)
    assert [body.agrees for _, body in ctx.sent] == [True, False, True]


def test_a_seat_is_sold_with_the_second_of_three_votes(ctx):
    seller = server()
    seller.on_message("Ana", Buy(1), ctx)
    assert ("Ana", Ticket(1, 1)) not in ctx.sent
    seller.on_message("s2", Vote(1, "Ana", True, 1), ctx)
    assert ("Ana", Ticket(1, 1)) in ctx.sent


def test_a_server_that_reaches_too_few_sells_nothing(ctx):
    seller = server()
    seller.on_message("Ana", Buy(1), ctx)
    seller.on_timer("patience", ctx)
    assert ("Ana", Ticket(1, 0)) in ctx.sent


def test_the_next_seat_is_one_that_nobody_voted_on(ctx):
    seller = server()
    seller.on_message("Ana", Buy(1), ctx)
    seller.on_message("s2", Vote(1, "Ana", False, 9), ctx)
    seller.on_message("s3", Vote(1, "Ana", False, 4), ctx)
    seller.on_timer("next seat", ctx)
    assert ctx.sent[-1] == ("s3", Question(10, "Ana"))


@pytest.mark.parametrize("cut_s", [3, 20, 75, 300])
def test_two_servers_sell_a_seat_twice_however_late_their_link_is_cut(cut_s):
    script = (at(cut_s, "partition", nodes=["s1"]),)
    played = play(LAB, (cut_s + 10) * 1_000_000, script, FIGURES[0].parameters, 1)
    assert "one-buyer" in played.violations()

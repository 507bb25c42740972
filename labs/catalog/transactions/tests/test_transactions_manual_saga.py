"""Every failure of a saga has exactly one right set of compensations."""

from itertools import combinations

import pytest

from labs.catalog.transactions import LAB
from labs.catalog.transactions.manual_saga import FAILURES, REVERSIBLE
from labs.catalog.transactions.service import SERVICES
from labs.engine.actions import at
from labs.engine.testing import play

S = 1_000_000
CHOICES = [chosen for count in range(4) for chosen in combinations(REVERSIBLE, count)]
RIGHT = {
    "stock refuses": (),
    "stock hangs": ("stock",),
    "payment refuses": ("stock",),
    "payment hangs": ("stock", "payment"),
    "shipping refuses": ("stock", "payment"),
    "shipping hangs": ("stock", "payment", "shipping"),
    "mail hangs": (),
}


def run(*script, seconds=10):
    return play(LAB, 0, script, LAB.scenario("manual-saga").parameters).advance(seconds * S)


def repair(failure, chosen):
    moves = [at(5.2 + i * 0.3, "compensate", service=id) for i, id in enumerate(chosen)]
    return run(at(0.2, "place_order", failure=failure), *moves, at(6, "close_order"))


def read_entry(played, id):
    processes = played.simulation.processes
    return processes[id].node.entry(processes["shop"].node.memory.start.round)


def list_effects(played):
    entries = {id: read_entry(played, id) for id in SERVICES}
    return tuple(id for id, entry in entries.items() if entry.done > entry.undone)


@pytest.mark.parametrize("failure", FAILURES)
def test_only_one_choice_is_right_and_the_verdict_agrees_with_the_services(failure):
    service, how = failure.split()
    handled = f"{service}_timeout_handled" if how == "hangs" else "refusal_handled"
    for chosen in CHOICES:
        played = repair(failure, chosen)
        (verdict,) = played.simulation.processes["coordinator"].node.disk.verdicts
        assert bool(played.notes(handled)) == (chosen == RIGHT[failure])
        is_completed = bool(played.notes("order_completed"))
        assert is_completed == (service == "mail" and not chosen)
        assert list_effects(played) == (SERVICES if is_completed else verdict.left)
        assert bool(played.violations()) == bool(verdict.left)


def test_a_payment_that_timed_out_is_charged_only_after_the_order_is_closed():
    script = at(0.2, "place_order", failure="payment hangs"), at(6, "close_order")
    played = run(*script, seconds=5)
    assert played.notes("halted") and list_effects(played) == ("stock",)
    assert list_effects(played.advance(8 * S)) == ("stock", "payment")


def test_nothing_can_be_compensated_before_a_failure():
    played = run(at(2, "compensate", service="stock"), at(2.5, "close_order"))
    assert list_effects(played) == SERVICES and not played.violations()


def test_orders_that_are_left_unfinished_do_not_hold_up_the_next():
    script = [at(1 + i * 2, "place_order", failure="stock hangs") for i in range(10)]
    played = run(*script, at(21, "place_order", failure="none"), seconds=25)
    assert list_effects(played) == SERVICES and not played.violations()

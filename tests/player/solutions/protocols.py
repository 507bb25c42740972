"""The moves that solve the guides of the protocols lab. See tests/player/solver.py."""


def find_the_largest_image(solver):
    for size in (30, 20):
        solver.choose("size", size)
        solver.expect_unsolved()
    solver.choose("size", 25)


def hide_the_retransmission(solver):
    for transport, buffer in (("udp", 110), ("tcp", 170), ("tcp", 50)):
        solver.choose("transport", transport)
        solver.choose("buffer", buffer)
        solver.tap("network")
        solver.expect_unsolved(7)
    solver.choose("buffer", 110)
    solver.expect_unsolved(7)
    solver.tap("network")


def choose_the_interval(solver):
    solver.choose("method", "polling")
    solver.choose("every", 1000)
    solver.expect_unsolved(12)
    solver.choose("every", 2000)


def lose_a_response(solver):
    solver.reader.click('.figure [data-action="lose_response"]')


def issue_two_tickets(solver):
    solver.reader.click('.figure [data-action="outage"]')
    solver.expect_unsolved(16)
    lose_a_response(solver)


def add_a_field(solver):
    solver.choose("change", "add")
    solver.expect_unsolved(3)
    solver.choose("change", "euros")
    solver.choose("format", "protobuf")
    solver.expect_unsolved(3)
    solver.choose("change", "add")


def get_ahead_of_the_gap(solver):
    solver.tap("packet 5")
    solver.expect_unsolved(10)
    for packet in (6, 9):
        solver.drop(f"move {packet}", "place 1")
        solver.expect_unsolved(10)
    solver.drop("move 5", "place 4")


SOLUTIONS = {
    "race": {
        1: lambda solver: solver.tap("packet 2"),
        2: lambda solver: solver.tap("packet 9"),
        3: get_ahead_of_the_gap,
    },
    "slow-start": {3: find_the_largest_image},
    "call": {3: hide_the_retransmission},
    "updates": {3: choose_the_interval},
    "webhooks": {2: issue_two_tickets},
    "schema": {2: add_a_field},
}

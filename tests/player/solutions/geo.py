"""The moves that solve the guides of the geo lab. See tests/player/solver.py."""


def move_voter(solver, old, new):
    key = next(key for key, label in solver.list_targets().items() if label.endswith(f"in {old}"))
    solver.tap(key)
    solver.reader.click(f'.target[data-target="to Move to {new}"]')
    solver.wait(8)


def spread_the_voters_over_europe(solver):
    solver.choose("outage", "running")
    solver.wait(6)
    move_voter(solver, "Frankfurt", "London")
    solver.choose("outage", "lost")
    solver.expect_unsolved(14)
    solver.choose("outage", "running")
    solver.wait(6)
    move_voter(solver, "Washington", "London")
    move_voter(solver, "Washington", "Madrid")
    solver.expect_unsolved(8)
    solver.choose("outage", "lost")


def route_by_free_capacity(solver):
    for name, value in (("capacity", 1200), ("capacity", 450), ("policy", "capacity")):
        solver.choose(name, value)
        solver.expect_unsolved(6)
    solver.choose("capacity", 500)


def keep_code_and_data_together(solver):
    for thing, city in (("replica 1", "Tokyo"), ("edge 2", "Frankfurt"), ("replica 2", "Madrid")):
        solver.tap(thing)
        solver.tap(f"to Place in {city}")
    solver.expect_unsolved(10)
    solver.tap("replica 2")
    solver.tap("to Move to Frankfurt")


SOLUTIONS = {
    "routing": {2: route_by_free_capacity},
    "voters": {2: spread_the_voters_over_europe},
    "edge": {2: keep_code_and_data_together},
}

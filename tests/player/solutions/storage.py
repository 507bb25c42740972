"""The moves that solve the guides of the storage lab. See tests/player/solver.py."""


def assign(solver, **stores):
    for query, store in stores.items():
        solver.choose("query", query)
        solver.choose("store", store)


def share_two_stores(solver):
    assign(solver, friends="graph", profile="document", city="document")
    solver.expect_unsolved(2)  # the best store for each query makes three
    assign(solver, city="columnar")
    solver.expect_unsolved(2)
    assign(solver, profile="graph")


def cool_in_three_stages(solver):
    solver.choose("archive", 1)
    solver.expect_unsolved(2)
    solver.choose("infrequent", 3)
    solver.choose("archive", 6)  # cheap enough, but too slow
    solver.choose("glacier", 6)
    solver.expect_unsolved(2)
    solver.choose("archive", 12)


def install_machines(solver):
    solver.hesitate()
    solver.reader.click('.figure [data-action="replace"]')


def renew_one_rack_at_a_time(solver):
    for rack in (2, 3):
        install_machines(solver)
        solver.expect_unsolved(12)
        solver.tap(f"rack {rack}")
    solver.expect_unsolved(1)
    install_machines(solver)


SOLUTIONS = {
    "models": {3: share_two_stores},
    "tiers": {2: cool_in_three_stages},
    "racks": {3: renew_one_rack_at_a_time},
}

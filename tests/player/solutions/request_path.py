"""The moves that solve the guides of the request-path lab. See tests/player/solver.py."""


def bring_the_page_near(solver):
    solver.choose("lazy_loading", "on")
    solver.expect_unsolved(10)
    solver.choose("regions", 3)
    solver.choose("cdn", "on")
    solver.expect_unsolved(10)
    solver.choose("regions", 1)


SOLUTIONS = {
    "round-trips": {2: bring_the_page_near},
}

"""The moves that solve the guides of the tickets lab. See tests/player/solver.py."""


def take_away_the_majority(solver):
    solver.tap("node s1")
    solver.expect_unsolved()
    solver.tap("node s1")
    solver.tap("node s3")


SOLUTIONS = {
    "seats": {3: take_away_the_majority},
}

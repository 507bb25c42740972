"""The moves that solve the guides of the pipeline lab. See tests/player/solver.py."""


def scale_out(solver):
    solver.choose("consumers", 6)
    solver.expect_unsolved(9)
    solver.choose("partitions", 6)


def limit_the_backlog(solver):
    solver.choose("consumers", 3)
    solver.choose("partitions", 3)
    solver.expect_unsolved(13)
    solver.choose("limit", 12)


SOLUTIONS = {"flash-sale": {2: scale_out, 3: limit_the_backlog}}

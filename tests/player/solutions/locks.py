"""The moves that solve the guides of the locks lab. See tests/player/solver.py."""


def write_between_read_and_write(solver):
    for pause_s in (2, 5):
        solver.choose("pause", pause_s)
        solver.expect_unsolved(7)
    solver.choose("pause", 4)


SOLUTIONS = {"timeline": {4: write_between_read_and_write}}

"""The moves that solve the guides of the balancing lab. See tests/player/solver.py."""


def hedge_only_the_slowest(solver):
    for delay_ms in (150, 800):
        solver.choose("hedge", delay_ms)
        solver.expect_unsolved(12)
    solver.choose("hedge", 400)


SOLUTIONS = {"tail": {2: hedge_only_the_slowest}}

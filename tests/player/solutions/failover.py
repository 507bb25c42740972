"""The moves that solve the guides of the failover lab. See tests/player/solver.py."""


def buy_a_spare_and_faster_repairs(solver):
    for spares, mttr_ms in ((0, 500), (2, 500), (2, 2000), (1, 2000)):
        solver.choose("spares", spares)
        solver.choose("mttr", mttr_ms)
        solver.expect_unsolved(3)
    solver.choose("mttr", 1000)


SOLUTIONS = {
    "spares": {3: buy_a_spare_and_faster_repairs},
}

"""The moves that solve the guides of the capacity lab. See tests/player/solver.py."""


def start_round(solver):
    solver.tap("start")


def find_the_tail(solver):
    solver.choose("percentile", 90)
    solver.expect_unsolved(2)
    solver.choose("percentile", 99)


def favour_big_baskets(solver):
    solver.choose("small", 6)
    solver.expect_unsolved(7)
    solver.choose("small", 5)


def widen_the_bottleneck(solver):
    solver.choose("service", 12)
    solver.expect_unsolved(11)
    solver.choose("payment", 5)


def balance_the_resources(solver):
    solver.choose("database", 4)
    solver.expect_unsolved(8)
    solver.choose("service", 10)


def size_the_pool(solver):
    solver.choose("load", 300)
    for connections in (2, 8):
        solver.choose("pool", connections)
        solver.expect_unsolved(20)
    solver.choose("pool", 4)


def shrink_the_serial_share(solver):
    solver.choose("serial", 1)
    solver.expect_unsolved()
    solver.choose("service", 8)
    solver.expect_unsolved()
    solver.choose("serial", 3)
    solver.choose("service", 24)


SOLUTIONS = {
    "pool": {3: size_the_pool},
    "amdahl": {3: shrink_the_serial_share},
    "slow-customers": {1: start_round, 2: find_the_tail, 3: favour_big_baskets},
    "budget": {1: start_round, 2: widen_the_bottleneck, 3: balance_the_resources},
}

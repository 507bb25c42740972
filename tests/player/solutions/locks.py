"""The moves that solve the guides of the locks lab. See tests/player/solver.py."""


def write_between_read_and_write(solver):
    for pause_s in (2, 5):
        solver.choose("pause", pause_s)
        solver.expect_unsolved(7)
    solver.choose("pause", 4)


def close_the_cycle(solver):
    for worker in ("Ana", "Ben", "Eva") * 2:
        solver.tap(f"lock {worker}")
        solver.wait(0.5)


def agree_on_one_order(solver):
    for worker in ("Tom", "Eva"):
        solver.expect_unsolved(4)
        solver.tap(f"swap {worker}")
        solver.tap("rush")


SOLUTIONS = {
    "timeline": {4: write_between_read_and_write},
    "cycle": {1: close_the_cycle, 4: agree_on_one_order},
}

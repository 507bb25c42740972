"""The moves that solve the guides of the streams lab. See tests/player/solver.py."""


def replay(solver):
    solver.tap("start")


def replay_from_before_the_bug(solver):
    solver.choose("receipts", "off")
    solver.choose("day", "Monday")
    replay(solver)
    solver.expect_unsolved(9)
    solver.choose("day", "Thursday")
    replay(solver)


SOLUTIONS = {"wrong-balance": {2: replay, 3: replay_from_before_the_bug}}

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


def wait_a_little_and_correct_the_rest(solver):
    solver.choose("allowance", 2000)
    solver.expect_unsolved(11)
    solver.choose("allowance", 0)
    solver.choose("late", "update")
    solver.expect_unsolved(11)
    solver.choose("allowance", 2000)


SOLUTIONS = {
    "dashboard": {4: wait_a_little_and_correct_the_rest},
    "wrong-balance": {2: replay, 3: replay_from_before_the_bug},
}

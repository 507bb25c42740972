"""The moves that solve the guides of the replication lab. See tests/player/solver.py."""


def press(solver, action):
    solver.hesitate()
    solver.reader.click(f'.figure [data-action="{action}"]')


def read_a_missed_write(solver):
    solver.choose("link", "cut")
    press(solver, "write")
    solver.wait(3)
    solver.choose("link", "connected")
    press(solver, "read")


def read_from_one_replica(solver):
    read_a_missed_write(solver)
    solver.expect_unsolved(3)
    solver.choose("quorum", 1)
    read_a_missed_write(solver)


SOLUTIONS = {"read-repair": {4: read_from_one_replica}}

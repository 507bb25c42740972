"""The moves that solve the guides of the recovery lab. See tests/player/solver.py."""


def press(solver, name):
    solver.hesitate()
    solver.reader.operate(solver.controls[name], 0)


def stop_before_the_drop(solver):
    for second in (47, 42):
        solver.choose("target", second)
        press(solver, "to-target")
        solver.expect_unsolved(6)
    solver.tap("statement 9:03:39")
    press(solver, "to-target")


def rent_a_warm_site(solver):
    for servers, shipping in ((6, 1), (1, 5), (3, 5), (2, 1), (2, 15), (2, 5)):
        assert not solver.is_solved
        solver.choose("servers", servers)
        solver.choose("shipping", shipping)
        press(solver, "burn")
        solver.wait(2)


SOLUTIONS = {
    "point-in-time": {2: stop_before_the_drop},
    "standby": {2: rent_a_warm_site},
}

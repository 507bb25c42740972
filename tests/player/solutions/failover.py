"""The moves that solve the guides of the failover lab. See tests/player/solver.py."""


def buy_a_spare_and_faster_repairs(solver):
    for spares, mttr_ms in ((0, 500), (2, 500), (2, 2000), (1, 2000)):
        solver.choose("spares", spares)
        solver.choose("mttr", mttr_ms)
        solver.expect_unsolved(3)
    solver.choose("mttr", 1000)


def pull_the_plug(solver):
    solver.tap("plug")


def cut_the_wire(solver):
    solver.tap("wire")


def fence_and_cut_the_wire(solver):
    solver.choose("fencing", True)
    solver.tap("wire")


def pass_all_drills(solver):
    solver.choose("routing", "virtual IP")
    for threshold in (2, 3):
        solver.expect_unsolved(4)
        solver.choose("threshold", threshold)
        for fault in ("plug", "wire", "stall"):
            solver.tap(fault)
            solver.wait(1)


SOLUTIONS = {
    "drills": {1: pull_the_plug, 2: cut_the_wire, 3: fence_and_cut_the_wire, 4: pass_all_drills},
    "spares": {3: buy_a_spare_and_faster_repairs},
}

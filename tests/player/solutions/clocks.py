"""The moves that solve the guides of the clocks lab. See tests/player/solver.py."""


def make_moves(solver, *moves):
    for move in moves:
        solver.tap(f"send {move}" if " to " in move else f"write {move}")
        solver.wait(0.6)


def begin_again(solver):
    solver.tap("new try")
    solver.wait(0.6)


def end_the_conflict(solver):
    make_moves(solver, "B to A")
    solver.expect_unsolved(1)
    make_moves(solver, "B to C", "C")
    solver.expect_unsolved(1)
    make_moves(solver, "C to B")


def order_all_writes(solver):
    for near_miss in (
        ("C", "C to B", "B", "B to A", "B to C"),
        ("B to C", "C", "C to B", "B", "B to A", "B to C"),
    ):
        begin_again(solver)
        make_moves(solver, *near_miss)
        solver.expect_unsolved(1)
    begin_again(solver)
    make_moves(solver, "B", "B to C", "C", "C to B", "B to A")


SOLUTIONS = {
    "causality": {
        1: lambda solver: make_moves(solver, "B"),
        2: lambda solver: make_moves(solver, "C"),
        3: lambda solver: make_moves(solver, "C to B"),
        4: end_the_conflict,
        5: order_all_writes,
    }
}

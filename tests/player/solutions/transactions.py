"""Solutions of the goals on isolation levels, two-phase commit and sagas."""


def overlap_the_transactions(solver):
    solver.drop("Ben 1", "row 3")


def choose_repeatable_read(solver):
    solver.choose("level", "repeatable read")


def let_ben_commit_first(solver):
    solver.drop("Ana 3", "row 5")
    solver.expect_unsolved(6)
    solver.drop("Ana 3", "row 6")


def let_ana_write_after_bens_commit(solver):
    solver.drop("Ana 3", "row 6")
    solver.expect_unsolved(6)
    solver.drop("Ana 2", "row 5")


PREPARE = ("prepare shard-1", "prepare shard-2")


def pay_ana(solver):
    for key in (*PREPARE, "write commit", "commit shard-1", "commit shard-2"):
        solver.tap(key)


def crash_after(solver, *moves):
    for key in (*PREPARE, *moves, "power"):
        solver.tap(key)


def crash_after_the_votes(solver):
    solver.tap("next")
    crash_after(solver)


def restart(solver):
    solver.tap("power")


def crash_after_writing(solver):
    for moves in ((), ("write commit",)):
        solver.tap("next")
        crash_after(solver, *moves)
        solver.expect_unsolved(3)
        restart(solver)


def tell_only_bens_shard(solver):
    solver.choose("timeout", "on")
    crash_after(solver, "write commit", "commit shard-2")
    solver.expect_unsolved()
    restart(solver)
    solver.tap("next")
    crash_after(solver, "write commit", "commit shard-1")


def close_order(solver, *services):
    for key in (*(f"undo {id}" for id in services), "order"):
        solver.tap(key)


def make_hang(solver, service):
    solver.tap(f"{service} hangs")
    solver.wait(1)
    solver.wait_until(lambda: "undo stock" in solver.list_targets())


def refuse_the_parcel(solver):
    solver.tap("shipping refuses")


def refund_and_release(solver):
    close_order(solver, "payment", "stock")


def refund_before_the_charge(solver):
    make_hang(solver, "payment")
    close_order(solver, "stock")
    solver.expect_unsolved(3)
    make_hang(solver, "payment")
    refund_and_release(solver)


def undo_everything_and_then_nothing(solver):
    make_hang(solver, "shipping")
    close_order(solver, "shipping", "payment", "stock")
    solver.expect_unsolved(3)
    make_hang(solver, "mail")
    close_order(solver)


SOLUTIONS = {
    "compensations": {
        1: refuse_the_parcel,
        2: refund_and_release,
        3: refund_before_the_charge,
        4: undo_everything_and_then_nothing,
    },
    "coordinator": {
        1: pay_ana,
        2: crash_after_the_votes,
        3: restart,
        4: crash_after_writing,
        5: tell_only_bens_shard,
    },
    "schedule": {1: overlap_the_transactions, 2: choose_repeatable_read, 3: let_ben_commit_first},
    "rota": {1: overlap_the_transactions, 2: let_ana_write_after_bens_commit},
}

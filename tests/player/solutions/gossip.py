"""The moves that solve the guides of the gossip lab. See tests/player/solver.py."""


def sync_after(solver, *edits):
    for key in (*edits, "sync"):
        solver.tap(key)


def bring_tuna_back(solver):
    sync_after(solver, "ben add tea", "ana delete rice")
    solver.expect_unsolved(2)
    sync_after(solver, "ana delete tuna", "ben add tea")


def add_and_delete_tuna(solver):
    sync_after(solver, "ben add tuna", "ana delete tuna")


def lose_the_new_tuna(solver):
    sync_after(solver)
    solver.expect_unsolved(2)
    add_and_delete_tuna(solver)


SOLUTIONS = {
    "phones": {1: sync_after, 2: bring_tuna_back, 3: lose_the_new_tuna, 4: add_and_delete_tuna},
}

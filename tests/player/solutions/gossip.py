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


def freeze_and_kill(solver):
    solver.tap("silence")


def find_the_shortest_safe_timeout(solver):
    for seconds in (4, 2):
        solver.choose("timeout", seconds)
        solver.expect_unsolved(7)
    solver.choose("timeout", 3)


SOLUTIONS = {
    "slow-or-dead": {1: freeze_and_kill, 2: find_the_shortest_safe_timeout},
    "phones": {1: sync_after, 2: bring_tuna_back, 3: lose_the_new_tuna, 4: add_and_delete_tuna},
}

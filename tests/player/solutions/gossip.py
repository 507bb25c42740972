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


def sell(solver):
    solver.tap("sell")


def wait_for_the_rumour(solver):
    solver.wait(1)
    solver.wait_until(lambda: solver.is_solved or "sell" in solver.list_targets())
    solver.wait(0.5)


def spend_four_messages_each(solver):
    solver.choose("rounds", 2)
    for _ in range(12):
        sell(solver)
        wait_for_the_rumour(solver)
        if solver.is_solved:
            return


def miss_the_rumour(solver):
    solver.tap("node n8")
    sell(solver)
    wait_for_the_rumour(solver)
    solver.tap("node n8")


def sell_and_wait_for_all(solver):
    sell(solver)
    solver.wait(9)


def leave_the_rest_to_anti_entropy(solver):
    solver.choose("rounds", 3)
    sell_and_wait_for_all(solver)
    assert not solver.is_solved
    solver.choose("rounds", 1)
    for _ in range(6):
        sell_and_wait_for_all(solver)
        if solver.is_solved:
            return


SOLUTIONS = {
    "sold-out": {
        1: sell,
        2: spend_four_messages_each,
        3: miss_the_rumour,
        5: leave_the_rest_to_anti_entropy,
    },
    "slow-or-dead": {1: freeze_and_kill, 2: find_the_shortest_safe_timeout},
    "phones": {1: sync_after, 2: bring_tuna_back, 3: lose_the_new_tuna, 5: add_and_delete_tuna},
}

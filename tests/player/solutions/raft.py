"""The moves that solve the guides of the Raft lab. See tests/player/solver.py."""

FAILOVERS_MAX = 6  # a split vote can spoil a try


def list_leaders(solver):
    return [id for id, node in solver.nodes.items() if node["state"].get("role") == "leader"]


def tap_in_turn(*keys):
    def solve(solver):
        for key in keys:
            solver.tap(key)

    return solve


def shorten_the_failover(solver):
    solver.choose("timeout", 100)
    solver.expect_unsolved(2)
    for _ in range(FAILOVERS_MAX):
        solver.wait_until(lambda: list_leaders(solver))
        (leader,) = list_leaders(solver)
        solver.tap(f"node {leader}")
        solver.wait(5)
        if solver.is_solved:
            return
        solver.tap(f"node {leader}")
        solver.wait(3)


def commit_with_four_messages(solver):
    tap_in_turn("deliver n1 n2", "deliver n1 n4", "deliver n2 n1")(solver)
    solver.expect_unsolved(2)
    solver.tap("deliver n4 n1")


def withhold_the_acknowledgements(solver):
    tap_in_turn("deliver n1 n2", "deliver n1 n3", "deliver n1 n4")(solver)
    solver.expect_unsolved(2)
    solver.tap("deliver n1 n5")


def elect_without_the_restriction(solver):
    solver.choose("log_check", False)
    solver.tap("elect n5")


def catch_up_before_the_election(solver):
    solver.tap("elect n5")
    solver.expect_unsolved(2)
    solver.tap("elect n2")
    solver.expect_unsolved(3)
    solver.tap("elect n5")


def move_a_majority(solver):
    tap_in_turn("server n5", "server n4")(solver)
    solver.expect_unsolved(4)
    solver.tap("server n3")


def strand_ben(solver):
    follower = min({"n3", "n4", "n5"} - set(list_leaders(solver)))
    tap_in_turn("islands", f"server {follower}", "pay Ben")(solver)
    solver.wait_until(lambda: len(list_leaders(solver)) == 2)
    solver.expect_unsolved(1)
    solver.tap("islands")


SOLUTIONS = {
    "timer-race": {1: tap_in_turn("node n1"), 2: tap_in_turn("node n1"), 3: shorten_the_failover},
    "held-messages": {
        1: commit_with_four_messages,
        2: tap_in_turn("pay Ana", "drop n1 n3"),
        3: withhold_the_acknowledgements,
        4: tap_in_turn("node n1", "elect n2"),
        5: tap_in_turn("pay Ana", "node n2", "elect n3"),
    },
    "stale-log": {
        1: tap_in_turn("elect n5"),
        2: tap_in_turn("node n3", "node n2", "elect n5"),
        3: elect_without_the_restriction,
        4: catch_up_before_the_election,
    },
    "islands": {
        1: move_a_majority,
        2: tap_in_turn("pay Ana", "pay Ben"),
        3: tap_in_turn("islands"),
        4: strand_ben,
    },
}

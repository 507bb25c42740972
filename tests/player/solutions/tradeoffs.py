"""The moves that solve the guides of the lab of trade-offs. See tests/player/solver.py."""


def start_round(solver):
    solver.tap("start")


def spread_the_reloads(solver):
    solver.choose("sessions", "on")
    solver.expect_unsolved(4)
    for number in (2, 3):
        solver.drop(f"reload {number}", "s2")


def overlap_the_quorums(solver):
    solver.choose("w", 4)
    solver.expect_unsolved(4)
    solver.choose("w", 5)


def leave_one_replica_out(solver):
    solver.choose("reboot", "on")
    solver.expect_unsolved(4)
    solver.choose("w", 4)
    solver.expect_unsolved(4)
    solver.choose("r", 2)


def answer_everything(solver):
    for record in ("voucher", "lamps", "price", "mugs"):
        solver.tap(f"{record} local")


def protect_what_is_scarce(solver):
    solver.tap("voucher leader")
    solver.expect_unsolved(6)
    solver.tap("lamps leader")


def back_off(solver):
    solver.choose("backoff", 6)
    solver.expect_unsolved(8)
    solver.choose("backoff", 3)


def send_requests(solver, servers):
    for number in servers:
        solver.tap(f"s{number}")


def use_the_slow_server_once(solver):
    solver.choose("mixed", "on")
    send_requests(solver, "122212312")


SOLUTIONS = {
    "basket": {
        1: start_round,
        2: lambda solver: solver.drop("reload 1", "s1"),
        3: spread_the_reloads,
    },
    "quorum": {1: start_round, 2: overlap_the_quorums, 3: leave_one_replica_out},
    "partition": {2: answer_everything, 3: protect_what_is_scarce},
    "storm": {1: start_round, 2: lambda solver: solver.choose("retries", 3), 3: back_off},
    "balancer": {1: lambda solver: send_requests(solver, "121212121"), 2: use_the_slow_server_once},
}

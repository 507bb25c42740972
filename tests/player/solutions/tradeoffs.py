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
    for record in ("lamps", "price", "mugs"):
        solver.tap(f"{record} local")


def protect_what_is_scarce(solver):
    solver.tap("mugs leader")
    solver.expect_unsolved(6)
    solver.tap("mugs local")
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


def rent_a_third_server(solver):
    solver.choose("size", 12)
    solver.expect_unsolved()
    solver.choose("servers", 3)
    solver.choose("size", 6)


def stop_a_needed_machine(solver):
    solver.tap("node reviews")
    solver.expect_unsolved()
    solver.tap("node database")


def buy_two_cheap_spares(solver):
    solver.choose("bad_day", "on")
    solver.expect_unsolved()
    for service in ("database", "website", "payment"):
        solver.tap(f"spare {service}")


def divide_by_demand(solver):
    solver.choose("berlin", 3)
    solver.expect_unsolved(6)
    solver.choose("accra", 5)


def queue_what_cannot_refuse(solver):
    for service in ("payment", "mail", "shipping"):
        solver.tap(f"queue {service}")
    solver.expect_unsolved()
    solver.tap("queue payment")


def keep_the_replica_near(solver):
    solver.drop("replica", "sydney")
    solver.expect_unsolved(3)
    solver.drop("replica", "tokyo")


SOLUTIONS = {
    "fleet": {1: lambda solver: solver.tap("node s1"), 2: rent_a_third_server},
    "spares": {
        1: stop_a_needed_machine,
        2: lambda solver: solver.tap("spare database"),
        3: buy_two_cheap_spares,
    },
    "lamps": {1: start_round, 3: divide_by_demand},
    "checkout": {1: lambda solver: solver.tap("node mail"), 2: queue_what_cannot_refuse},
    "distance": {
        1: lambda solver: solver.drop("server", "sydney"),
        2: lambda solver: solver.drop("server", "dallas"),
        3: keep_the_replica_near,
    },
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

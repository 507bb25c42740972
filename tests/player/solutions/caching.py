"""The moves that solve the guides of the caching lab. See tests/player/solver.py."""


def balance_the_ttl(solver):
    solver.choose("ttl", 1000)
    solver.expect_unsolved(7)
    solver.choose("ttl", 3000)


def invalidate_with_a_long_ttl(solver):
    solver.choose("writes", "invalidate")
    solver.expect_unsolved(7)
    solver.choose("ttl", 12000)


def store_last(solver):
    solver.drop("delete", 4)
    solver.expect_unsolved(4)
    solver.drop("store", 4)


def overfill_the_cache(solver):
    for product in ("shirt", "mug", "shoe", "lamp"):
        solver.tap(f"request {product}")
    solver.tap("evict shoe")


def request_in_a_loop(solver):
    solver.tap("request shirt")
    solver.expect_unsolved(1)
    solver.tap("request mug")


def evict_by_the_future(solver):
    solver.choose("customers", "on")
    solver.tap("evict mug")
    solver.expect_unsolved(2)
    solver.tap("new round")
    for product in ("shoe", "shirt", "book"):
        solver.wait(0.5)
        solver.tap(f"evict {product}")


def expire_with(control, value):
    def solve(solver):
        solver.choose(control, value)
        solver.tap("expire")

    return solve


def serve_stale(solver):
    solver.tap("expire")
    solver.expect_unsolved(2)
    expire_with("refresh", "stale-while-revalidate")(solver)


def evict_without_single_flight(solver):
    solver.tap("evict")
    solver.expect_unsolved(3)
    solver.choose("single_flight", "off")
    solver.tap("evict")


def press_power(solver, index):
    solver.reader.operate(solver.controls["power"], index)


def count_dirty(solver):
    return len(solver.nodes["n1"]["state"]["unsaved"])


def stop_before_a_flush(solver):
    for _ in range(4):  # chance can leave an interval with too few views
        solver.wait_until(lambda: count_dirty(solver) >= 3)
        solver.wait_until(lambda: count_dirty(solver) <= 1)
        solver.wait(9.3)
        press_power(solver, 0)
        solver.wait(1)
        if solver.is_solved:
            return
        press_power(solver, 1)


def flush_and_keep_a_journal(solver):
    solver.choose("journal", "on")
    for flush_ms in (2000, 15000, 5000):
        solver.expect_unsolved(2)
        solver.choose("flush", flush_ms)
        solver.wait(16 if flush_ms > 5000 else 7)
        press_power(solver, 0)
        solver.wait(1)
        press_power(solver, 1)


def expire_twice(solver):
    solver.tap("expire")
    solver.expect_unsolved(8)
    solver.tap("expire")
    solver.wait(2)
    solver.reader.click('.target[data-target="expire"]')


def shed_load(solver):
    solver.choose("crowd", 5)
    solver.expect_unsolved(8)
    solver.choose("crowd", 1)
    solver.wait_until(lambda: not solver.nodes["db"]["state"]["queue"])
    solver.expect_unsolved(3)
    solver.choose("crowd", 30)


SOLUTIONS = {
    "flushes": {1: stop_before_a_flush, 2: flush_and_keep_a_journal},
    "collapse": {1: expire_twice, 2: shed_load},
    "old-price": {
        1: lambda solver: solver.tap("cut"),
        3: balance_the_ttl,
        4: invalidate_with_a_long_ttl,
    },
    "race": {
        1: lambda solver: solver.drop("delete", 1),
        2: store_last,
        3: lambda solver: solver.choose("leases", "on"),
        4: lambda solver: solver.drop("delete", 1),
    },
    "shelf": {1: overfill_the_cache, 2: request_in_a_loop, 3: evict_by_the_future},
    "crowd": {
        1: lambda solver: solver.tap("expire"),
        3: expire_with("crowd", 50),
        4: expire_with("single_flight", "on"),
        5: serve_stale,
        6: evict_without_single_flight,
    },
}

"""The moves that solve the guides of the pipeline lab. See tests/player/solver.py."""


def scale_out(solver):
    solver.choose("consumers", 6)
    solver.expect_unsolved(9)
    solver.choose("partitions", 6)


def limit_the_backlog(solver):
    solver.choose("consumers", 3)
    solver.choose("partitions", 3)
    solver.expect_unsolved(13)
    solver.choose("limit", 12)


def list_uncommitted(solver):
    broker = solver.nodes["broker"]["state"]
    return [
        position - committed
        for (*_, position), committed in zip(broker["readers"], broker["committed"], strict=True)
    ]


def stop_when(solver, consumer, condition):
    solver.wait_until(lambda: condition(list_uncommitted(solver)))
    solver.reader.click(f'.target[data-target="node {consumer}"]')


def stop_with_an_uncommitted_event(solver):
    def is_all_done(counts):
        return not any(counts) and not solver.nodes["pay3"]["state"]["says"]

    solver.choose("commit", 0)
    stop_when(solver, "pay3", is_all_done)
    solver.expect_unsolved(8)
    solver.choose("commit", 5)
    stop_when(solver, "pay1", lambda counts: counts[0] > 0)


def stop_long_after_a_commit(solver):
    solver.choose("commit", 10)
    stop_when(solver, "pay1", lambda counts: sum(counts) == 7)
    for _ in range(8):
        solver.wait(1)
        assert not solver.page.locator(".guide-remarks").inner_text(), "It is no near miss."


def find_the_sustainable_load(solver):
    for load in (75, 50):
        solver.choose("load", load)
        solver.expect_unsolved(10)
    solver.choose("load", 60)


def share_the_places(solver):
    for name, places in (("room", 8), ("buffer", 8)):
        solver.choose(name, places)
        solver.expect_unsolved(16)
    solver.choose("room", 3)


SOLUTIONS = {
    "consumer-group": {1: stop_with_an_uncommitted_event, 2: stop_long_after_a_commit},
    "calls-or-events": {2: find_the_sustainable_load},
    "burst": {3: share_the_places},
    "flash-sale": {2: scale_out, 3: limit_the_backlog},
}

"""The moves that solve the guides of the resilience lab. See tests/player/solver.py."""


def crash_the_monolith(solver):
    solver.tap("crash reviews")


def contain_the_crash(solver):
    solver.tap("boundary reviews")
    solver.expect_unsolved(6)
    solver.choose("reviews", "on")


def split_everything(solver):
    solver.tap("boundary catalog")
    solver.tap("boundary stock")


def sell_without_the_catalogue(solver):
    solver.tap("crash catalog")
    solver.choose("catalog", "on")
    solver.expect_unsolved(7)
    solver.tap("boundary stock")


def start_round(solver):
    solver.tap("start")


def work_the_breaker(solver):
    solver.tap("start")
    for seconds, state in ((6, "open"), (4, "half-open"), (5, "half-open")):
        solver.wait(seconds)
        solver.reader.click(f'.target[data-target="{state}"]')


def tune_the_breaker(solver):
    solver.choose("automatic", "on")
    solver.choose("threshold", 3)
    solver.choose("pause", 3_000)


def halve_the_workers(solver):
    solver.choose("wall", 5)


def size_the_pools(solver):
    solver.choose("wall", 2)
    solver.expect_unsolved(7)
    solver.choose("wall", 3)


SOLUTIONS = {
    "wall": {1: start_round, 2: halve_the_workers, 3: size_the_pools},
    "split": {
        1: crash_the_monolith,
        2: contain_the_crash,
        3: split_everything,
        4: sell_without_the_catalogue,
    },
    "be-the-breaker": {1: start_round, 2: work_the_breaker, 3: tune_the_breaker},
}

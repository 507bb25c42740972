"""The moves that solve the guides of the autoscaling lab. See tests/player/solver.py."""


def start_the_evening(solver):
    solver.tap("start")


def scale_ahead_of_the_advert(solver):
    solver.tap("start")
    for seconds, servers in ((5, 6), (12, 2)):
        solver.wait(seconds)
        solver.reader.operate(solver.controls["servers"], servers - 1)


def lower_the_target(solver):
    for target in (20, 30):
        solver.choose("target", target)
        solver.expect_unsolved(31)
    solver.choose("target", 25)


def cut_the_only_zone(solver):
    solver.tap("power a")


def copy_the_shop(solver):
    for place in ("b1", "b2", "b3", "b4", "basket-b1", "basket-b2", "pay-b1"):
        solver.tap(f"place {place}")
    solver.tap("power a")


def spread_over_three_zones(solver):
    for place in ("a3", "a4", "b3", "b4", "c1", "c2", "basket-a2", "basket-b2", "basket-c1"):
        solver.tap(f"place {place}")
    for zone in "ab":
        solver.tap(f"power {zone}")
        solver.expect_unsolved(7)
    solver.tap("power c")


def fail_below_the_probe(solver):
    for index in (0, 3, 1):  # 5, 100 and 40 % of a replica's requests
        assert not solver.is_solved
        solver.reader.operate(solver.controls["damage"], index)
        solver.wait(9)


def use_up_the_machines(solver):
    for _ in range(4):
        solver.expect_unsolved(6)
        solver.reader.click(".target[data-action=crash]")


def replace_pods_by_hand(solver):
    for machines in ((5, 6), (1, 2), (1, 2), (3, 4)):
        for machine in machines:
            solver.tap(f"pod {machine}")
        solver.wait(3)


def deploy_the_broken_version(solver):
    solver.tap("broken")


def probe_the_broken_version(solver):
    solver.choose("probe", "on")
    solver.tap("broken")


def tune_the_rolling_update(solver):
    solver.choose("surge", 1)
    for unavailable in (0, 1):
        solver.expect_unsolved(1)
        solver.choose("unavailable", unavailable)
        solver.tap("good")
        solver.wait(10)
        solver.tap("broken")
        solver.wait(7)


def run_the_month(solver):
    solver.tap("start")


def guard_the_costly_releases(solver):
    for releases in (("Basket", "Login"), ("Prices",)):
        for release in releases:
            solver.tap(f"release {release}")
        solver.expect_unsolved(10)
    solver.tap("release Basket")


SOLUTIONS = {
    "pods": {
        1: replace_pods_by_hand,
        2: deploy_the_broken_version,
        3: probe_the_broken_version,
        4: tune_the_rolling_update,
    },
    "releases": {1: run_the_month, 2: guard_the_costly_releases},
    "healing": {2: fail_below_the_probe},
    "reconcile": {2: use_up_the_machines},
    "advert": {1: start_the_evening, 2: scale_ahead_of_the_advert, 3: lower_the_target},
    "placement": {1: cut_the_only_zone, 2: copy_the_shop, 3: spread_over_three_zones},
}

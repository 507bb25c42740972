"""Solutions of the goals in lesson 8.8."""


def change_the_digit(solver):
    solver.tap("order 1043")
    solver.expect_unsolved()
    solver.tap("order 1042")


def check_logins(solver):
    solver.choose("login", "on")


def grant_least_privilege(solver):
    solver.choose("customers", "own")
    solver.choose("support", "none")
    solver.expect_unsolved()
    solver.choose("support", "case")


def listen(solver):
    solver.tap("attack wifi")


def move_on(solver):
    solver.tap("attack database")


def encrypt_every_wire(solver):
    solver.choose("encryption", "edge")
    solver.expect_unsolved()
    solver.choose("encryption", "wires")


def guard_both_servers(solver):
    solver.choose("grant", "one")
    solver.choose("callers", "invoices")
    solver.expect_unsolved()
    solver.choose("callers", "orders")


def search_for_bobs_order(solver):
    for piece in ("quote", "or", "id"):
        solver.tap(f"piece {piece}")
    solver.tap("search")
    solver.expect_unsolved()
    solver.tap("piece comment")
    solver.tap("search")


def close_both_ways(solver):
    for key in ("link invoices-database", "link invoices-orders", "link invoices-orders"):
        solver.tap(key)
        solver.expect_unsolved(8)
    solver.tap("scope orders:list")
    solver.expect_unsolved(8)
    solver.tap("scope customers:read")


def patch_and_restore(solver):
    solver.tap("backup 4")
    solver.expect_unsolved(8)
    solver.reader.operate(solver.controls["respond"], 1)
    for second in (8, 0):
        solver.tap(f"backup {second}")
        solver.expect_unsolved(6)
    solver.tap("backup 4")


def allow_only_the_shop(solver):
    for policy in ("none", "wildcard"):
        solver.choose("cors", policy)
        solver.reader.click('.figure [data-action="open_page"]')
        solver.expect_unsolved()
    solver.choose("cors", "allowlist")
    solver.hesitate()
    solver.reader.click('.figure [data-action="open_page"]')


def shorten_the_token(solver):
    for lifetime in (5, 12, 8):
        solver.expect_unsolved(14)
        solver.choose("lifetime", lifetime)
        for button in (0, 1):
            solver.hesitate()
            solver.reader.operate(solver.controls["events"], button)


def try_in_turn(*moves):
    """Only the last move wins."""

    def solve(solver):
        for name, value in moves:
            solver.expect_unsolved()
            solver.choose(name, value)

    return solve


SOLUTIONS = {
    "session-places": {4: shorten_the_token},
    "sanitiser": {
        3: try_in_turn(("tags", "escaped"), ("attributes", "https"), ("tags", "allowlist"))
    },
    "forged-requests": {3: try_in_turn(("token", "always"), ("token", "post"), ("get", "read"))},
    "picture-urls": {
        3: try_in_turn(("redirects", "off"), ("url_check", "address"), ("redirects", "check"))
    },
    "replays": {3: try_in_turn(("max_age", "1m"), ("ids", "10m"), ("max_age", "5m"))},
    "injection": {3: search_for_bobs_order},
    "rules": {3: close_both_ways},
    "incident": {3: patch_and_restore},
    "cors": {2: allow_only_the_shop},
    "permissions": {1: change_the_digit, 2: check_logins, 3: grant_least_privilege},
    "intruder": {1: listen, 2: move_on, 3: encrypt_every_wire, 4: guard_both_servers},
}

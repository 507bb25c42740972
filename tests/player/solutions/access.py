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


def pass_the_blocklist(solver):
    for review in ("capitals", "bold"):
        solver.tap(f"review {review}")
        solver.expect_unsolved()
    solver.tap("review handler")


def post_from_the_blog(solver):
    for defence, page in (("token", 1), ("lax", 0), ("lax", 1)):
        solver.expect_unsolved(6)
        solver.choose("csrf", defence)
        solver.reader.operate(solver.controls["form"], page)


def use_the_redirect(solver):
    solver.tap("url alias")
    solver.expect_unsolved()
    solver.tap("url redirect")


def replay_the_webhook(solver):
    for check, kind in (("expiring", 1), ("signed", 0), ("signed", 1)):
        solver.expect_unsolved()
        solver.choose("webhooks", check)
        solver.reader.operate(solver.controls["webhook"], kind)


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


SOLUTIONS = {
    "injection": {3: search_for_bobs_order},
    "xss": {3: pass_the_blocklist},
    "csrf": {2: post_from_the_blog},
    "ssrf": {3: use_the_redirect},
    "webhooks": {2: replay_the_webhook},
    "rules": {3: close_both_ways},
    "incident": {3: patch_and_restore},
    "cors": {2: allow_only_the_shop},
    "permissions": {1: change_the_digit, 2: check_logins, 3: grant_least_privilege},
    "intruder": {1: listen, 2: move_on, 3: encrypt_every_wire, 4: guard_both_servers},
}

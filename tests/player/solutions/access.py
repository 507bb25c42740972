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
    solver.choose("callers", "orders")
    solver.expect_unsolved()
    solver.choose("grant", "one")


SOLUTIONS = {
    "permissions": {1: change_the_digit, 2: check_logins, 3: grant_least_privilege},
    "intruder": {1: listen, 2: move_on, 3: encrypt_every_wire, 4: guard_both_servers},
}

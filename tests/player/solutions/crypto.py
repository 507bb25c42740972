"""Solutions of the goals about keys and hashes in lesson 8.8."""


def steal_and_revoke(solver):
    solver.tap("steal_dump")
    solver.expect_unsolved()
    solver.tap("steal_credentials")
    solver.wait_until(lambda: solver.nodes["Mallory"]["state"]["exposed"])
    solver.reader.operate(solver.controls["keys"], 0)


def outlast_the_stolen_key(solver):
    for step in ("revoke", "renew", "wait"):
        solver.reader.click(f'.guide-strip a[data-step="{step}"]')
        solver.wait(1)
        solver.reader.operate(solver.controls["connect"], 0)
        solver.expect_unsolved()
    solver.reader.click('.guide-strip a[data-step="renew"]')


def balance_the_cost(solver):
    for salt, cost in (("off", "64"), ("on", "16"), ("on", "256")):
        solver.choose("salt", salt)
        solver.choose("cost", cost)
        solver.reader.operate(solver.controls["steal"], 0)
        solver.expect_unsolved(11)
    solver.choose("cost", "64")
    solver.reader.operate(solver.controls["steal"], 0)


SOLUTIONS = {
    "at-rest": {3: steal_and_revoke},
    "certificates": {3: outlast_the_stolen_key},
    "passwords": {2: balance_the_cost},
}

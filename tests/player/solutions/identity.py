"""Solutions of the goals about logins and roles in lesson 8.8."""


def relay_the_code(solver):
    for method, attack in (("passkey", 1), ("totp", 0), ("totp", 1)):
        solver.expect_unsolved()
        solver.choose("method", method)
        solver.reader.operate(solver.controls["attack"], attack)


def allow_only_the_upload(solver):
    for action, resource in (("get", "bucket"), ("objects", "invoices"), ("put", "invoices")):
        solver.expect_unsolved(2)
        solver.choose("allow_resource", resource)
        solver.choose("allow_action", action)


SOLUTIONS = {"factors": {2: relay_the_code}, "role": {2: allow_only_the_upload}}

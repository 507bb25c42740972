"""Solutions of the goals about logins and roles in lesson 8.8."""


def allow_only_the_upload(solver):
    for action, resource in (("get", "bucket"), ("objects", "invoices"), ("put", "invoices")):
        solver.expect_unsolved(2)
        solver.choose("allow_resource", resource)
        solver.choose("allow_action", action)


SOLUTIONS = {"role": {2: allow_only_the_upload}}

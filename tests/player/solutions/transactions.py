"""Solutions of the goals on isolation levels in lesson 8.3."""


def overlap_the_transactions(solver):
    solver.drop("Ben 1", "row 3")


def choose_repeatable_read(solver):
    solver.choose("level", "repeatable read")


def let_ben_commit_first(solver):
    solver.choose("level", "serializable")
    solver.expect_unsolved(6)
    solver.drop("Ana 3", "row 6")


SOLUTIONS = {
    "schedule": {1: overlap_the_transactions, 2: choose_repeatable_read, 3: let_ben_commit_first},
    "rota": {1: overlap_the_transactions, 2: let_ben_commit_first},
}

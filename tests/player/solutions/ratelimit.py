"""Solutions of the goals about rate limits in lesson 8.8."""

from tests.lab_page import player


def send_after(solver, *pauses_s):
    for pause_s in pauses_s:
        solver.wait(pause_s)
        solver.reader.click('.target[data-target="send"]')


def send_fourteen(solver):
    solver.hesitate()
    solver.reader.operate(solver.controls["send"], 0)


def follow_the_refill(solver):
    send_after(solver, 6, 0.1, 0.1, 0.1, 0.1)
    solver.expect_unsolved(6)
    send_after(solver, 0.1, 0.1, 1.3, 2.1)


def straddle_the_edge(solver):
    for start_s in (0.3, 1.6):
        solver.expect_unsolved(6)
        now_s = player(solver.page, "p.clock.t_us") / 1e6
        send_after(solver, (start_s - now_s) % 2, 0.1, 0.5, 0.1)


def share_the_spare_capacity(solver):
    solver.choose("by", "user")
    for refill in (10, 2):
        solver.choose("refill", refill)
        solver.expect_unsolved(6)
    solver.choose("refill", 5)


SOLUTIONS = {
    "token-bucket": {1: send_fourteen, 2: follow_the_refill},
    "window": {2: straddle_the_edge},
    "flood": {2: share_the_spare_capacity},
}

"""Goals that judge whole windows of metrics. The labs' own goals are in test_every_lab.py."""

from itertools import permutations
from types import SimpleNamespace

import pytest

from labs.engine.events import MetricEvent
from labs.engine.goals import WindowGoal

pytestmark = pytest.mark.quick


class Fast(WindowGoal):
    """No errors and a mean latency of at most 10, for two seconds."""

    cites = ("latency", "errors")
    seconds = 2

    def judge(self, window, simulation):
        simulation.judged.append(window)
        if "errors" in window:
            self.interrupt(f"{window['errors']} errors")
        elif (lasted := self.hold(window, window["latency"])) < 100:
            self.fall_back(lasted, "Not yet")
        elif self.totals()[0] <= 10 * self.held:
            self.reach(100, "Fast", self.state.since, self.state.seqs[0], window.seq)


def show(goal, *windows, span_us=500_000):
    """The windows that the goal judged. Event 20 is the first metric of the second window."""
    simulation = SimpleNamespace(metrics_us=span_us, judged=[])
    for number, metrics in enumerate(windows, 1):
        simulation.metrics = SimpleNamespace(closed=metrics)
        for seq, (name, value) in enumerate(metrics.items(), 10 * number):
            goal.observe(MetricEvent(seq, number * span_us, name, value, {}), simulation)
    return simulation.judged


@pytest.mark.parametrize("names", list(permutations(("errors", "latency", "other"))), ids="-".join)
def test_a_window_is_judged_once_and_whole_in_any_order_of_its_metrics(names):
    [window] = show(Fast(), dict.fromkeys(names, 3))
    assert [window[name] for name in (*names, "absent")] == [3, 3, 3, 0]
    assert window.seq == 10 + names.index("latency")


def test_a_window_without_a_cited_metric_is_judged_only_by_a_goal_that_cites_none():
    goal = Fast()
    assert [window.seq for window in show(goal, {"other": 1}, {"errors": 1})] == [20]
    goal.cites = ()
    assert [window.seq for window in show(goal, {"other": 1, "errors": 1})] == [10]


@pytest.mark.parametrize(("span_us", "needed"), [(250_000, 8), (500_000, 4), (2_000_000, 1)])
def test_seconds_are_seconds_whatever_the_length_of_a_window(span_us, needed):
    for count in (needed - 1, needed):
        goal = Fast()
        show(goal, *[{"latency": 5}] * count, span_us=span_us)
        assert goal.percent == 100 * count // needed


def test_a_bad_window_ends_the_streak():
    goal = Fast()
    show(goal, *[{"latency": 5}] * 3, {"errors": 2})
    assert (goal.percent, goal.text) == (0, "2 errors")
    show(goal, {"latency": 5})
    assert goal.percent == 25


def test_totals_forget_what_is_older_than_the_seconds_asked_for():
    goal = Fast()
    show(goal, {"latency": 99}, *[{"latency": 10}] * 4)
    assert goal.met
    assert goal.evidence == [10, 20, 50]

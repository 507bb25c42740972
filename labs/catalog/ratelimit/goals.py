"""When a challenge is met. The goals judge what was measured of every request."""

from labs.catalog.ratelimit.clients import FLOOD, GOOD, GREEDY, KINDS
from labs.engine.goals import Window, WindowGoal
from labs.engine.process import DOWN
from labs.engine.simulation import Simulation
from labs.parts.access import get_node
from labs.parts.clients.users import Users
from labs.parts.rate_limits.invariants import find_gateways, get_rules
from labs.parts.rate_limits.keys import EVERYBODY, USER
from labs.parts.rate_limits.limiter import FIXED_WINDOW

CAME = "came.count"
SERVED, FAILED = (f"{outcome}.{KINDS[GOOD]}_us.count" for outcome in ("ok", "fail"))
P99 = f"ok.{KINDS[GOOD]}_us.p99"
SERVED_PERCENT = 95
LIMIT_MIN = 100
DOUBLE_PERCENT = 150  # of the limit within one window is more than chance
MANY_PER_S = 400
AT_ONCE_MS = 400
BURST = 12


def rate_per_s(simulation: Simulation, client: str) -> int:
    """What this client sends now."""
    node = get_node(simulation, client, Users)
    return node.config.rate_per_s if node.disk.rate_per_s is None else node.disk.rate_per_s


class DoubleBurst(WindowGoal):
    start = "No window held more than the limit yet"
    cites = ("busiest.p99",)

    def judge(self, window: Window, simulation: Simulation) -> None:
        limit, most = get_rules(simulation).limit, window["busiest.p99"]
        if limit.rule != FIXED_WINDOW or limit.requests < LIMIT_MIN:
            self.fall_back(
                0, f"The algorithm is not a fixed window of {LIMIT_MIN} requests or more"
            )
            return
        percent = round(100 * most / limit.requests)
        text = f"{most} requests within one window; the limit is {limit.requests}"
        if percent >= DOUBLE_PERCENT:
            self.reach(100, text, window.seq)
        elif percent // 2 > self.percent:
            self.fall_back(min(percent // 2, 60), text)


class GoodServedFor(WindowGoal):
    """Base: nearly all requests of good users are served for five seconds in which `obstacle` finds
    nothing. The answers of a window count when the next requests arrive.
    """

    start = "Not measured for long enough"
    cites = (CAME, SERVED, FAILED)
    slowest_us = 0  # the highest p99 that is allowed; 0: any

    class State(WindowGoal.State):
        answers: dict[str, int] = {}  # not counted yet

    state: State

    def obstacle(self, simulation: Simulation) -> str:
        """Why this moment does not count; "" if it does."""
        raise NotImplementedError

    def judge(self, window: Window, simulation: Simulation) -> None:
        if CAME in window:
            self.count(self.state.answers, window, simulation)
            self.state.answers = {}
        self.state.answers |= {one: window[one] for one in (SERVED, FAILED, P99) if one in window}

    def count(self, answers: dict[str, int], window: Window, simulation: Simulation) -> None:
        obstacle = self.obstacle(simulation)
        if obstacle or 0 < self.slowest_us < answers.get(P99, 0):
            self.interrupt(obstacle or "Good users are served, but late")
            return
        lasted = self.hold(window, answers.get(SERVED, 0), answers.get(FAILED, 0))
        served, failed = self.totals()
        percent = 100 * served // max(1, served + failed)
        text = f"{percent} % of the good users' requests were served; {SERVED_PERCENT} % are needed"
        if percent < SERVED_PERCENT:
            self.fall_back(0, text)
        elif lasted < 100:
            self.fall_back(lasted - 1, text)
        else:
            self.reach(100, text, self.state.since, window.seq)


class TameGreedy(GoodServedFor):
    def obstacle(self, simulation: Simulation) -> str:
        if rate_per_s(simulation, GREEDY) < MANY_PER_S:
            return f"The greedy client sends fewer than {MANY_PER_S} requests per second"
        return ""


class LetBurstsThrough(GoodServedFor):
    slowest_us = AT_ONCE_MS * 1000

    def obstacle(self, simulation: Simulation) -> str:
        rules, begun = get_rules(simulation), simulation.parameters["requests"]
        if rules.by != USER or rules.limit.requests > begun:
            return f"The mean is no longer {begun} requests per second for each user"
        if simulation.parameters["good_burst"] < BURST:
            return f"Good users send fewer than {BURST} requests at once"
        return ""


class SurviveFlood(GoodServedFor):
    def obstacle(self, simulation: Simulation) -> str:
        if rate_per_s(simulation, FLOOD) < MANY_PER_S:
            return f"The flood is not there: it needs {MANY_PER_S} requests per second"
        return ""


class LoseCounter(GoodServedFor):
    def obstacle(self, simulation: Simulation) -> str:
        counter = simulation.processes.get("counter")
        if counter is None or counter.status != DOWN:
            return "The counter is not stopped"
        if rate_per_s(simulation, GREEDY) < MANY_PER_S:
            return f"The greedy client sends fewer than {MANY_PER_S} requests per second"
        return ""


class OneLimit(WindowGoal):
    start = "Not measured for long enough"
    cites = ("passed.count",)

    def judge(self, window: Window, simulation: Simulation) -> None:
        rules, begun = get_rules(simulation), simulation.parameters["requests"]
        if (rules.limit.requests, rules.by) != (begun, EVERYBODY):
            self.interrupt(f"The limit is no longer {begun} for everybody together")
        elif len(find_gateways(simulation)) < 4 or rate_per_s(simulation, GREEDY) < MANY_PER_S:
            self.interrupt("Three gateways and a greedy client are needed")
        elif self.hold(window, window["passed.count"]) == 100:
            per_s = self.totals()[0] // self.seconds
            text = f"{per_s} requests per second passed; the limit is {begun}"
            if 80 * begun <= 100 * per_s <= 110 * begun:
                self.reach(100, text, self.state.since, window.seq)
            else:
                self.fall_back(25, text)

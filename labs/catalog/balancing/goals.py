"""When a challenge is met. A goal asks for several good windows, of two seconds each, in a row."""

import msgspec

from labs.catalog.balancing.lanes import METRICS_US, ONE, PEOPLE, RIVALS, balancers
from labs.engine.events import Event, FaultEvent, MetricEvent
from labs.engine.goals import Window, WindowGoal
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts.access import get_node
from labs.parts.balancing.balancer import Balancer
from labs.parts.clients.crowd import Crowd, name_metric
from labs.parts.servers.server import Server

SERVED, FAILED = "ok.request_us.count", "fail.request_us.count"
RIVAL_P99 = "least_connections_us.p99"
WINDOW_S = METRICS_US // 1_000_000
CALM_MS = 500
AFTER_STOP_US = 4_000_000
CROWD_PERCENT = 140
BUSY_PERCENT, BUSY_MAX_PERCENT = 80, 90
BETTER_PERCENT = 80


def only_balancer(simulation: Simulation) -> Balancer:
    return balancers(simulation)[0][1]


def servers(simulation: Simulation, balancer: Balancer) -> list[tuple[str, Server, bool]]:
    """Id, node, and whether it runs."""
    found = []
    for id in balancer.calls()[0].servers:
        process = simulation.processes[id]
        assert isinstance(process.node, Server)
        found.append((id, process.node, process.status == UP))
    return found


def traffic_percent(simulation: Simulation) -> int:
    """Of the usual."""
    people = get_node(simulation, PEOPLE, Crowd)
    now = people.disk.rate_per_s
    return 100 if now is None else 100 * now // people.config.rate_per_s


def busy_percent(simulation: Simulation) -> int:
    """How busy equal servers would be, with the traffic that there is now."""
    given = simulation.parameters
    work_ms_per_s = given["rate_per_s"] * given["work_ms"] * traffic_percent(simulation) // 100
    return int(work_ms_per_s // (10 * given["servers"]))


def shows_one_rule(simulation: Simulation) -> bool:
    """Where all rules are shown, nobody can change them."""
    return bool(simulation.parameters["rows"] == ONE)


def rule_of(simulation: Simulation) -> str:
    """The balancer's rule, as the names of metrics spell it."""
    return name_metric(only_balancer(simulation).calls()[0].rule)


class InARow(WindowGoal):
    """Nothing is `missing` in any window, for `seconds`."""

    seconds = 8

    def missing(self, p50_ms: int, p99_ms: int, failed: float, simulation: Simulation) -> str:
        """What is missing in this window, in which `failed` percent failed; "" if it is good."""
        raise NotImplementedError

    def cited(self, simulation: Simulation) -> tuple[str, ...]:
        return (f"failed_percent.{rule_of(simulation)}",)

    def judge(self, window: Window, simulation: Simulation) -> None:
        if not shows_one_rule(simulation):
            return
        rule = rule_of(simulation)
        p50_ms, p99_ms = window[f"{rule}_us.p50"] // 1000, window[f"{rule}_us.p99"] // 1000
        failed = window.metrics[f"failed_percent.{rule}"]
        if missing := self.missing(p50_ms, p99_ms, failed, simulation):
            self.interrupt(missing)
            return
        lasted = self.hold(window)
        text = f"Good for {WINDOW_S * self.held} of {self.seconds} s"
        if lasted == 100:
            self.reach(100, text, self.state.since, window.seq)
        else:
            self.fall_back(lasted, text)


def not_served(p99_ms: int, failed_percent: float) -> str:
    if failed_percent >= 1:
        return f"{failed_percent:.0f} % of the requests failed in the last {WINDOW_S} s"
    if p99_ms > CALM_MS:
        return f"The p99 latency is {p99_ms} ms; at most {CALM_MS} ms are allowed"
    return ""


class CarrySlow(InARow):
    start = "The slow server has a long queue"

    def missing(self, p50_ms: int, p99_ms: int, failed: float, simulation: Simulation) -> str:
        balancer = only_balancer(simulation)
        if balancer.disk.draining or not all(up for _, _, up in servers(simulation, balancer)):
            return "All servers must be in use, also the slow one"
        slow_times = simulation.parameters["slow_times"]
        if slow_times < 3 or slow_times * busy_percent(simulation) < 110:
            return "The slow server must be slow enough that an equal share would overload it"
        return not_served(p99_ms, failed)


class Release(WindowGoal):
    start = "All servers are in use"
    watches = (FaultEvent, MetricEvent)
    cites = (FAILED, SERVED)

    class State(msgspec.Struct):
        stopped_us: int = 0
        seq: int = 0

    state: State

    def on_event(self, event: Event, simulation: Simulation) -> None:
        state = self.state
        down = [id for id, _, up in servers(simulation, only_balancer(simulation)) if not up]
        if not down or not shows_one_rule(simulation):
            state.stopped_us = 0
        elif not state.stopped_us:
            state.stopped_us, state.seq = event.t_us, event.seq
            self.fall_back(50, f"{down[0]} has stopped; now nothing may fail")

    def judge(self, window: Window, simulation: Simulation) -> None:
        state = self.state
        if state.stopped_us and FAILED in window:
            state.stopped_us = 0
            self.fall_back(0, f"{window[FAILED]} requests failed. Start the server and try again")
        elif state.stopped_us and window.t_us - state.stopped_us >= AFTER_STOP_US:
            self.reach(100, "The server is gone, and no request failed", state.seq, window.seq)


class CatchLiar(InARow):
    start = "Nobody has noticed the broken server"

    def missing(self, p50_ms: int, p99_ms: int, failed: float, simulation: Simulation) -> str:
        balancer = only_balancer(simulation)
        broken = [id for id, box, up in servers(simulation, balancer) if up and is_broken(box)]
        if not broken:
            return "A server must run whose every request fails"
        if set(broken) & set(balancer.disk.draining):
            return "The balancer must find the broken server without your help"
        return not_served(0, failed)


def is_broken(box: Server) -> bool:
    return box.disk.failing_percent == 100


def is_well(box: Server) -> bool:
    return box.disk.failing_percent == 0 and box.disk.slower_percent <= 100


class BringDown(InARow):
    start = "All servers are in use"
    seconds = WINDOW_S

    def missing(self, p50_ms: int, p99_ms: int, failed: float, simulation: Simulation) -> str:
        balancer = only_balancer(simulation)
        if not all(up and is_well(box) for _, box, up in servers(simulation, balancer)):
            return "Every server must run as usual: the checks alone have to do it"
        if busy_percent(simulation) > BUSY_MAX_PERCENT:
            return "The traffic must be so little that the servers could carry it"
        if p50_ms <= CALM_MS:
            return f"The median latency is still {p50_ms} ms"
        return ""


class KeepUp(InARow):
    start = "The traffic has not risen yet"

    def missing(self, p50_ms: int, p99_ms: int, failed: float, simulation: Simulation) -> str:
        if traffic_percent(simulation) < CROWD_PERCENT or busy_percent(simulation) < BUSY_PERCENT:
            return f"The traffic must be {CROWD_PERCENT} % of the usual"
        if not only_balancer(simulation).checks().every_us:
            return "Without health checks nobody would notice a stopped server"
        return not_served(0, failed)


class BeatLeast(WindowGoal):
    """The mean p99 of some windows, since single ones vary."""

    WINDOWS = 4
    start = "Your algorithm is no better than least connections"

    class State(msgspec.Struct):
        yours_ms: tuple[int, ...] = ()
        rivals_ms: tuple[int, ...] = ()
        seq: int = 0  # of the rival's last p99

    state: State

    def cited(self, simulation: Simulation) -> tuple[str, ...]:
        return f"{rule_of(simulation)}_us.p99", RIVAL_P99

    def observe(self, event: Event, simulation: Simulation) -> None:
        if isinstance(event, MetricEvent) and event.name == RIVAL_P99:
            self.state.seq = event.seq
        if simulation.parameters["rows"] == RIVALS:
            super().observe(event, simulation)

    def judge(self, window: Window, simulation: Simulation) -> None:
        state, rule = self.state, rule_of(simulation)
        if RIVAL_P99 in window:
            state.rivals_ms = (*state.rivals_ms, window[RIVAL_P99] // 1000)[-self.WINDOWS :]
        if f"{rule}_us.p99" not in window:
            return
        state.yours_ms = (*state.yours_ms, window[f"{rule}_us.p99"] // 1000)[-self.WINDOWS :]
        if len(state.yours_ms) < self.WINDOWS:
            return
        yours_ms = sum(state.yours_ms) // self.WINDOWS
        rivals_ms = sum(state.rivals_ms) // self.WINDOWS
        text = f"The p99 latency averaged {yours_ms} ms, and {rivals_ms} ms under least connections"
        if yours_ms * 100 <= rivals_ms * BETTER_PERCENT:
            self.reach(100, text, state.seq, window.seq)
        elif rivals_ms:
            ahead_percent = 100 - 100 * yours_ms // rivals_ms
            self.fall_back(max(0, min(90, 100 * ahead_percent // (100 - BETTER_PERCENT))), text)

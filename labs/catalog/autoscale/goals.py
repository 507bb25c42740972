"""When a challenge is met. Each goal looks at every request, twice a second."""

import msgspec

from labs.catalog.autoscale.service import PEOPLE, ZONES, controller
from labs.engine.goals import Window, WindowGoal
from labs.engine.process import UP
from labs.engine.simulation import Simulation
from labs.parts import pricing
from labs.parts.access import get_node
from labs.parts.clients.users import Users

S = 1_000_000
SPIKE_END_S, SPIKE_FAILED_PERCENT, SPIKE_DOLLARS = 20, 1, 450
ZONE_PER_S, ZONE_FROM_S, ZONE_UNTIL_S, ZONE_REPLICAS = 120, 2, 7, 6
CALM_S = 9
UPDATE_FAILED_PERCENT = 2


class Watch(WindowGoal):
    """Base: `look` is called for each window with the requests that ended and failed in it."""

    class State(msgspec.Struct):
        t_us: int = 0
        ended: int = 0
        done: int = 0
        all: int = 0  # since the goal began to count
        failed: int = 0
        since_us: int = 0
        seq: int = 0
        running: int = 0  # sum over the windows
        windows: int = 0
        version: int = 0
        replicas: int = 0

    state: State

    def look(self, ended: int, failed: int, simulation: Simulation) -> None:
        raise NotImplementedError

    def judge(self, window: Window, simulation: Simulation) -> None:
        state = self.state
        people = get_node(simulation, PEOPLE, Users)
        all, done = people.memory.arrived - len(people.memory.asked), people.memory.done
        ended, served = all - state.ended, done - state.done
        state.t_us, state.ended, state.done = window.t_us, all, done
        state.running += controller(simulation).memory.told[1]
        state.windows += 1
        state.seq = window.seq
        self.look(ended, ended - served, simulation)

    def count(self, ended: int, failed: int) -> float:
        """Percent that failed since the goal began to count."""
        state = self.state
        state.all += ended
        state.failed += failed
        return 100 * state.failed / max(1, state.all)

    def restart_count(self) -> None:
        state = self.state
        state.since_us, state.all, state.failed = state.t_us, 0, 0


class RideSpike(Watch):
    start = "The spike has not come yet"

    def look(self, ended: int, failed: int, simulation: Simulation) -> None:
        state, p = self.state, simulation.parameters
        if p["load"] != "spike" or p["rate_per_s"] < 100 or p["work_ms"] < 40:
            return
        percent = self.count(ended, failed)
        dollars = pricing.estimate_running_dollars(pricing.SERVER, state.running) // state.windows
        text = f"{percent:.1f} % of the requests failed, at the price of ${dollars} a month"
        if percent > SPIKE_FAILED_PERCENT:
            self.fall_back(0, f"{text}: too many failures. Start the run again")
        elif state.t_us < SPIKE_END_S * S:
            self.fall_back(min(90, state.t_us // (SPIKE_END_S * S // 100)), text)
        elif dollars > SPIKE_DOLLARS:
            self.fall_back(90, f"{text}; the budget is ${SPIKE_DOLLARS}")
        else:
            self.reach(100, text, state.seq)


class SurviveZone(Watch):
    start = "All zones run"

    def look(self, ended: int, failed: int, simulation: Simulation) -> None:
        state = self.state
        down = [
            zone
            for zone in ZONES
            if all(simulation.processes[id].status != UP for id in simulation.zones[zone])
        ]
        if not down or simulation.parameters["rate_per_s"] < ZONE_PER_S:
            state.replicas = controller(simulation).replicas()
            self.restart_count()
            return
        if state.replicas > ZONE_REPLICAS:
            self.fall_back(0, f"{state.replicas} replicas ran; at most {ZONE_REPLICAS} may")
            return
        passed_s = (state.t_us - state.since_us) / S
        if passed_s <= ZONE_FROM_S:
            return
        percent = self.count(ended, failed)
        text = f"Zone {down[0]} is lost, and {percent:.0f} % of the requests fail"
        if percent >= 1:
            self.fall_back(0, f"{text}. Bring the zone back and prepare better")
        elif passed_s >= ZONE_UNTIL_S:
            self.reach(100, text, state.seq)
        else:
            self.fall_back(50, text)


class StopFlapping(Watch):
    start = "The number of replicas rises and falls with each wave"

    def look(self, ended: int, failed: int, simulation: Simulation) -> None:
        state, node = self.state, controller(simulation)
        scaler, replicas = node.scaler(), node.replicas()
        is_on = scaler.busy_percent or scaler.requests_per_s or scaler.waiting
        if not is_on or scaler.most < 2 * scaler.least or simulation.parameters["load"] != "waves":
            self.restart_count()
            self.fall_back(0, "The autoscaler must be free to double the number in these waves")
            return
        if replicas < state.replicas:
            self.restart_count()
            self.fall_back(0, f"The number fell from {state.replicas} to {replicas}")
        state.replicas = replicas
        percent = self.count(ended, failed)
        passed_s = (state.t_us - state.since_us) // S
        text = f"The number has not fallen for {passed_s} s; {percent:.0f} % of the requests failed"
        if passed_s < CALM_S:
            self.fall_back(min(90, 100 * passed_s // CALM_S), text)
        elif percent > SPIKE_FAILED_PERCENT:
            self.restart_count()
        else:
            self.reach(100, text, state.seq)


class RollBack(Watch):
    """The broken version ran somewhere, nobody noticed, and now none is left."""

    start = "The new version runs nowhere yet"

    def look(self, ended: int, failed: int, simulation: Simulation) -> None:
        state, node = self.state, controller(simulation)
        broken = simulation.parameters["broken_version"]
        running = [place for place in node.memory.places.values() if place.runs]
        is_here = any(place.version == broken for place in running)
        if is_here and not state.version:
            state.version = broken
            self.restart_count()
        if not state.version or not broken:
            return
        percent = self.count(ended, failed)
        if percent > UPDATE_FAILED_PERCENT:
            state.version = 0
            self.fall_back(0, f"{percent:.0f} % of the requests failed during the update")
        elif is_here or state.t_us - state.since_us < 4 * S:
            self.fall_back(50, f"Version {broken} has been started, and the old one still serves")
        elif len(running) >= node.replicas() and all(place.ready for place in running):
            text = f"Version {broken} is gone again, and {percent:.0f} % of the requests failed"
            self.reach(100, text, state.seq)

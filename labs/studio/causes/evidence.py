"""What the machines of a missed run can tell, by box and by wire."""

from __future__ import annotations

from labs.catalog.studio import days
from labs.catalog.studio.design import Box, Design, Wire
from labs.catalog.studio.machine import Machine
from labs.catalog.studio.tally import Tally
from labs.catalog.studio.wiring import Wiring
from labs.studio.verdict import DayResult

SHED = ("queue full", "no free thread")  # why an overloaded machine refuses a request
LOST_BY = {"crash": "id", "dead-zone": "zone", "dead-region": "region"}
WAIT_MS_MAX = 500  # a longer wait in a queue is overload, whatever the day allows


class Evidence:
    """`boxes` are those that requests reach and `wires` lead out of them, the furthest from the
    people first. `stopped`: the ids of the machines that an incident stopped.
    """

    def __init__(
        self, design: Design, machines: list[Machine], tally: Tally, result: DayResult
    ) -> None:
        self.design, self.tally, self.result = design, tally, result
        wiring = self.wiring = Wiring(design, machines[0].config.brief)
        self.machines: dict[str, list[Machine]] = {id: [] for id in wiring.boxes}
        for machine in machines:
            if machine.config.role != "autoscaler":
                self.machines[machine.config.box.id].append(machine)
        reached = {box.id: box for box, _ in wiring.visits()}.values()
        self.boxes = sorted(reached, key=lambda box: len(wiring.behind(box.id)))
        self.wires = [wire for box in self.boxes for wire in wiring.out[box.id]]
        self.limit_ms = tally.objectives.p99_ms
        self.stopped = self._stopped(machines)

    def _stopped(self, machines: list[Machine]) -> set[str]:
        configs, ids = [machine.config for machine in machines], set()
        for incident in self.tally.day.incidents:
            if possible := days.victims(incident, configs):
                victim, field = possible[self.result.turn % len(possible)], LOST_BY[incident.what]
                hit = (one for one in configs if getattr(one, field) == victim)
                ids |= {one.id for one in hit if field == "id" or days.is_regional(one)}
        return ids

    def happens(self, what: str) -> bool:
        return any(incident.what == what for incident in self.tally.day.incidents)

    def of_part(self, *parts: str) -> list[Box]:
        return [box for box in self.boxes if box.part in parts]

    def ends(self, wire: Wire) -> tuple[Box, Box]:
        return self.wiring.boxes[wire.source], self.wiring.boxes[wire.target]

    def name(self, wire: Wire) -> str:
        return "the wire from {} to {}".format(*(box.title for box in self.ends(wire)))

    def counted(self, wire: Wire, sign: str) -> int:
        """`sign`: a field of `Signs` that counts by call."""
        return sum(
            count
            for machine in self.machines[wire.source]
            for place, count in getattr(machine.memory.signs, sign).items()
            if machine.config.routes[place].wire == wire.id
        )

    def longest_wait_ms(self, box: Box) -> int:
        return max(one.memory.signs.longest_wait_us for one in self.machines[box.id]) // 1000

    def longest_work_ms(self, box: Box) -> int:
        return max(one.memory.signs.longest_work_us for one in self.machines[box.id]) // 1000

    def shed(self, box: Box) -> int:
        drops = (machine.memory.signs.dropped for machine in self.machines[box.id])
        return sum(dropped.get(reason, 0) for dropped in drops for reason in SHED)

    def is_queued(self, box: Box) -> bool:
        """Whether only a queue asks it, so that no person waits for it."""
        callers = [self.ends(wire)[0] for wire in self.wires if wire.target == box.id]
        return bool(callers) and all(one.part == "queue" or self.is_queued(one) for one in callers)

    def is_overloaded(self, box: Box) -> bool:
        waited_ms = 0 if self.is_queued(box) else self.longest_wait_ms(box)
        return bool(self.shed(box)) or waited_ms > min(self.limit_ms // 2, WAIT_MS_MAX)

    def has_stopped(self, box: Box) -> bool:
        """Whether any of its machines has."""
        return any(machine.config.id in self.stopped for machine in self.machines[box.id])

    def is_lost(self, box: Box) -> bool:
        """Whether all its machines have stopped, or all replicas of one of its shards."""
        groups = (one.config.group for one in self.machines[box.id])
        return any(self.stopped.issuperset(group) for group in groups)

    def short_timeout_ms(self) -> int:
        """One that leaves time for further attempts."""
        return max(10, min(500, self.limit_ms // 4))

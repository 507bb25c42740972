"""A simulation in which nothing happens by itself: a puzzle delivers each message and fires each
timer. A sync takes no time, and a handler that fails is a fault of the lab instead of a crash.
"""

from typing import TYPE_CHECKING, Any, NamedTuple, cast

from msgspec.structs import replace

from labs.engine.errors import DefinitionError
from labs.engine.process import Process
from labs.engine.simulation import Simulation

if TYPE_CHECKING:
    from labs.engine.definition import Lab


class Envelope(NamedTuple):
    src: str
    dst: str
    body: Any


class BareLab:
    """A lab's cluster without its checkers. Parameters may exceed the ranges of the controls."""

    invariants = challenges = ()
    resolve = True  # so that the simulation builds no links, which a stage never uses

    def __init__(self, lab: Lab) -> None:
        self.slug, self.setup = lab.slug, lab.setup
        self.defaults = {parameter.name: parameter.default for parameter in lab.parameters}

    def fill_parameters(self, given: dict[str, Any]) -> dict[str, Any]:
        if unknown := given.keys() - self.defaults.keys():
            raise DefinitionError(f"The lab {self.slug} has no parameter {min(unknown)}.")
        return self.defaults | given


class Stage(Simulation):
    def __init__(self, lab: Lab, /, **parameters: Any) -> None:
        super().__init__(cast("Lab", BareLab(lab)), parameters, seed=0, record=False)
        self.sync_us, self.metrics_us, self.flows = 0, 0, None
        self.held: list[Envelope] = []
        self.start()

    def __getitem__(self, id: str) -> Any:
        return self.processes[id].node

    def send(self, src: str, dst: str, body: Any) -> None:
        self.held.append(Envelope(src, dst, body))

    def _failed(self, process: Process, error: Exception) -> None:
        raise error

    def configure(self, id: str, **changes: Any) -> None:
        """Changes the `config` of one node, which must be a Struct."""
        self[id].config = replace(self[id].config, **changes)

    def act(self, id: str, method: str, *args: Any) -> Any:
        """Calls a method of a node, with its context as the last argument."""
        return getattr(self[id], method)(*args, self.processes[id].context)

    def inject(self, src: str, dst: str, body: Any) -> None:
        self.act(dst, "on_message", src, body)

    def take(self, src: str, dst: str, kind: type = object) -> Any:
        """Removes the newest such message from the network and returns it, or else None."""
        for position in reversed(range(len(self.held))):
            held = self.held[position]
            if held.src == src and held.dst == dst and isinstance(held.body, kind):
                return self.held.pop(position).body
        return None

    def relay(self, src: str, dst: str, kind: type = object) -> Any:
        """Delivers the newest such message and returns it, or else None."""
        if (body := self.take(src, dst, kind)) is not None:
            self.inject(src, dst, body)
        return body

    def settle(self, *ids: str) -> None:
        """Delivers the messages among these nodes, oldest first, until there are none."""
        while held := next((one for one in self.held if one.src in ids and one.dst in ids), None):
            self.held.remove(held)
            self.inject(*held)

    def expire(self, id: str, timer: str) -> bool:
        """Fires a timer, and says whether it was set."""
        if is_set := timer in self.processes[id].timers:
            self.fire(self.processes[id], timer)
        return is_set

    def reboot(self, id: str) -> None:
        """A power loss, which also takes the node's undelivered messages, and a restart."""
        self.held = [held for held in self.held if held.src != id]
        self.power_loss(self.processes[id])
        self.restart(self.processes[id])

"""The operating-system processes of a lab's servers, and the signals that they get.

A cluster has no state that matters: a host gives each process the whole state of its node with the
first call. So one cluster can serve one host after another, also when a run goes back in time.
"""

from collections.abc import Mapping
from typing import Any

from labs.engine.definition import Lab
from labs.engine.process import DOWN, PAUSED
from labs.sandbox.host.protocol import encode
from labs.sandbox.jail import Jail, Limits

MODULES = (
    "msgspec",
    "typing_extensions",
    "labs.engine",
    "labs.parts",
    "labs.sandbox.host.protocol",
)
# One line can hold the whole state of a node, and the first answer waits for all imports.
LIMITS = Limits(line_bytes=16 << 20, output_bytes=16 << 30, processor_s=600, answer_processor_s=4)


class NodeProcess:
    """The process of one node, and its successors. `signal` is the last one that it was sent."""

    def __init__(self, module: str, parameters: Mapping[str, Any], id: str) -> None:
        self.module = module
        self.arguments = (module, encode(parameters).decode(), id)
        self.jail: Jail | None = None
        self.successor: Jail | None = None
        self.pid, self.signal = 0, ""

    def prepare(self) -> Jail:
        """The running process; or the next one, which starts without anybody waiting for it."""
        if self.jail is not None:
            return self.jail
        self.successor = self.successor or Jail(
            "labs.sandbox.host.guest",
            modules=(*MODULES, self.module),
            arguments=self.arguments,
            limits=LIMITS,
        )
        return self.successor

    def become(self, status: str) -> None:
        """Start, kill, stop or continue the process, as the node's status requires."""
        if status == DOWN:
            self._kill()
            return
        jail = self.jail or self._start()
        if status == PAUSED:
            jail.stop()
            self.signal = "SIGSTOP"
        elif self.signal:
            jail.resume()
            self.signal = ""

    def _start(self) -> Jail:
        self.jail, self.successor = self.prepare(), None
        self.jail.receive_line()  # it has built its node
        self.pid, self.signal = self.jail.pid, ""
        return self.jail

    def _kill(self) -> None:
        if self.jail is not None:
            self.jail.kill()
            self.jail, self.signal = None, "SIGKILL"

    def ask(self, request: Any) -> bytes:
        assert self.jail is not None, "A node that is down runs no handler."
        self.jail.send_line(encode(request))
        return self.jail.receive_line()

    def close(self) -> None:
        self._kill()
        if self.successor is not None:
            self.successor.kill()
            self.successor = None


class Cluster:
    """A `NodeProcess` for each server. `module` has the lab as `LAB`; `parameters` are complete."""

    def __init__(self, lab: Lab, parameters: Mapping[str, Any], module: str = "") -> None:
        module = module or f"labs.catalog.{lab.slug.replace('-', '_')}"
        self.nodes = {
            id: NodeProcess(module, parameters, id)
            for id, node in lab.setup(parameters).nodes.items()
            if node.kind == "server"
        }

    def align(self, statuses: Mapping[str, str]) -> None:
        """Bring all processes into the status of their nodes. New ones start side by side."""
        for id, node in self.nodes.items():
            if statuses[id] != DOWN:
                node.prepare()
        for id, node in self.nodes.items():
            node.become(statuses[id])

    def close(self) -> None:
        for node in self.nodes.values():
            node.close()

    def __enter__(self) -> Cluster:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

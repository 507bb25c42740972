"""The program of a jail that explains a failure. After each answer it writes a second line, with
the lines of the source that ran and the variables that changed. `student/tracing.py` reads it.
"""

import json
import sys
from itertools import islice

from labs.sandbox.student.library import guest
from labs.sandbox.student.library.runtime import Runtime
from labs.sandbox.student.library.tracebacks import FILE
from labs.sandbox.student.library.variables import NAMES_MAX, Reader

TYPE_CHECKING = False
if TYPE_CHECKING:
    from collections.abc import Callable
    from types import FrameType, ModuleType
    from typing import Any

    from labs.sandbox.student.library.variables import Variable

LINE_EVENTS_MAX = 50_000  # of one step; the rest of it runs at full speed
LINES_MAX = 500
LOADS_MAX = 20


def find_place() -> tuple[int, int]:
    """The line of the source that is running, and the one that called its function; or 0."""
    frame: FrameType | None = sys._getframe()
    lines: list[int] = []
    while frame and len(lines) < 2:
        if frame.f_code.co_filename == FILE and frame.f_lineno not in lines:
            lines.append(frame.f_lineno)
        frame = frame.f_back
    line, caller, *_ = *lines, 0, 0
    return line, caller


class TracedRuntime(Runtime):
    def __init__(self, lend: Callable[[ModuleType], ModuleType]) -> None:
        super().__init__(lend)
        self.namespaces: dict[str, dict[str, Any]] = {}  # of the node's modules, by name
        self.variables: dict[str, Variable] = {}
        self.lines: dict[int, None] = {}  # in the order of their last runs
        self.places: list[tuple[int, int]] = []  # of the effects
        self.loads: dict[str, tuple[int, int]] = {}
        self.events_left = 0

    def step(self, line: bytes) -> bytes:
        self.lines, self.places, self.loads = {}, [], {}
        self.events_left = LINE_EVENTS_MAX
        sys.settrace(self._enter)
        try:
            answer = super().step(line)
        finally:
            sys.settrace(None)
        loads = dict(islice(self.loads.items(), LOADS_MAX))
        trace = (list(self.lines)[-LINES_MAX:], self.places, loads, self._read_changes())
        return answer + b"\n" + json.dumps(trace, ensure_ascii=False).encode(errors="replace")

    def emit(self, *effect: Any) -> None:
        super().emit(*effect)
        self.places.append(find_place())

    def load(self, name: str) -> str:
        self.loads[name] = (find_place()[0], len(self.effects))
        return super().load(name)

    def _enter(self, frame: FrameType, event: str, argument: object) -> Any:
        if frame.f_code.co_filename != FILE:
            return None
        self.namespaces.setdefault(frame.f_globals.get("__name__", ""), frame.f_globals)
        self._mark(frame.f_lineno)  # the function's first line, or the await that it resumes at
        return self._follow

    def _follow(self, frame: FrameType, event: str, argument: object) -> Any:
        if event == "line":
            self._mark(frame.f_lineno)
        return self._follow

    def _mark(self, line: int) -> None:
        if line:
            self.lines.pop(line, None)
            self.lines[line] = None
        self.events_left -= 1
        if self.events_left < 0:
            sys.settrace(None)

    def _read_changes(self) -> dict[str, Variable | None]:
        reader, before = Reader(self.namespaces), self.variables
        found = (
            variable
            for module, namespace in self.namespaces.items()
            for variable in reader.read(namespace, "" if module == "__main__" else f"{module}.")
        )
        self.variables = now = dict(islice(found, NAMES_MAX))
        return {name: now.get(name) for name in before | now if before.get(name) != now.get(name)}


if __name__ == "__main__":
    guest.main(TracedRuntime)

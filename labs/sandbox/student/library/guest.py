"""The program of a jail. The standard library's clocks and random numbers follow the run.

Nothing here is a guard. A node that undoes it only makes its own runs unrepeatable.
"""

import _random
import io
import os
import signal
import sys
import time
import warnings

from labs.sandbox.student.library.clean_up import lend, restoring_interpreter
from labs.sandbox.student.library.messages import Error, Message
from labs.sandbox.student.library.node import Node
from labs.sandbox.student.library.runtime import Runtime

ENDLESS_LOOP_S = 3  # the jail's own limit is higher, and cannot name the line
FIRST_STEP = b"[1,"


class EndlessLoop(BaseException):
    """Not an Exception, so that `except Exception` in the loop lets it pass."""


def interrupt(*_: object) -> None:
    raise EndlessLoop(f"the node computed for {ENDLESS_LOOP_S} s and did not return")


def refuse_sleep(_: float) -> None:
    raise RuntimeError("Time is simulated. Use node.after(ms, function) or await node.sleep(ms).")


class Guest:
    """Serves one life after another. Each begins with step 1."""

    runtime: Runtime

    def __init__(self) -> None:
        self.inputs, self.answers = sys.stdin.buffer, sys.stdout.buffer
        self.simulate_time_and_chance()
        self.watch_coroutines()
        signal.signal(signal.SIGPROF, interrupt)

    def simulate_time_and_chance(self) -> None:
        def draw_bits(count: int) -> int:
            return self.runtime.random_bits(count)

        class Seeded(_random.Random):
            def seed(self, seed: object = None, /) -> None:
                super().seed(draw_bits(64) if seed is None else seed)

        vars(_random).update(Random=Seeded)  # the base of `random`, if the node imports it
        sys.modules.pop("random", None)
        vars(os).update(urandom=lambda size: draw_bits(8 * size).to_bytes(size))
        vars(time).update(
            time=lambda: self.runtime.now_us / 1e6,
            time_ns=lambda: self.runtime.now_us * 1000,
            monotonic=lambda: self.runtime.monotonic_us / 1e6,
            monotonic_ns=lambda: self.runtime.monotonic_us * 1000,
            sleep=refuse_sleep,
        )
        vars(time).update(perf_counter=time.monotonic, perf_counter_ns=time.monotonic_ns)

    def watch_coroutines(self) -> None:
        """Python warns of a call of an async function whose result is dropped."""
        show = warnings.showwarning

        def showwarning(message: object, kind: type, file: str, line: int, *rest: object) -> None:
            show(message, kind, file, line, *rest)  # type: ignore[arg-type]
            if str(message).endswith("was never awaited"):
                name = str(message).split("'")[1]
                advice = "Put await before the call, or pass it to node.spawn."
                hint = f"The async function {name} was called and never ran. {advice}"
                self.runtime.hints[hint] = None

        vars(warnings).update(showwarning=showwarning)

    def serve_life(self, runtime: Runtime, line: bytes) -> bytes:
        """Answers this line and those that follow. Returns the first line of the next life."""
        self.runtime = runtime
        sys.stdin, sys.stdout, sys.stderr = io.StringIO(), runtime.output, runtime.output
        for shared in (Node, Message, Error):
            lend(shared)
        while True:
            signal.setitimer(signal.ITIMER_PROF, ENDLESS_LOOP_S)
            self.answers.write(runtime.step(line) + b"\n")
            self.answers.flush()
            line = self.inputs.readline()
            if not line or line.startswith(FIRST_STEP):
                self.runtime = Runtime()  # the node is garbage now
                return line


def main(runtime_type: type[Runtime]) -> None:
    guest = Guest()
    line = guest.inputs.readline()
    while line:
        with restoring_interpreter():
            line = guest.serve_life(runtime_type(lend), line)


if __name__ == "__main__":
    main(Runtime)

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

from labs.sandbox.student.library.runtime import Runtime

ENDLESS_LOOP_S = 3  # the jail's own limit is higher, and cannot name the line


class EndlessLoop(BaseException):
    """Not an Exception, so that `except Exception` in the loop lets it pass."""


def interrupt(*_: object) -> None:
    raise EndlessLoop(f"the node computed for {ENDLESS_LOOP_S} s and did not return")


def refuse_sleep(_: float) -> None:
    raise RuntimeError("Time is simulated. Use node.after(ms, function) or await node.sleep(ms).")


def simulate(runtime: Runtime) -> None:
    class Seeded(_random.Random):
        def seed(self, seed: object = None, /) -> None:
            super().seed(runtime.random_bits(64) if seed is None else seed)

    vars(_random).update(Random=Seeded)  # the base of `random`, if the node imports it
    sys.modules.pop("random", None)
    vars(os).update(urandom=lambda size: runtime.random_bits(8 * size).to_bytes(size))
    vars(time).update(
        time=lambda: runtime.now_us / 1e6,
        time_ns=lambda: runtime.now_us * 1000,
        monotonic=lambda: runtime.monotonic_us / 1e6,
        monotonic_ns=lambda: runtime.monotonic_us * 1000,
        sleep=refuse_sleep,
    )
    vars(time).update(perf_counter=time.monotonic, perf_counter_ns=time.monotonic_ns)


def watch_coroutines(runtime: Runtime) -> None:
    """Python warns of a call of an async function whose result is dropped."""
    show = warnings.showwarning

    def showwarning(message: object, kind: type, file: str, line: int, *rest: object) -> None:
        show(message, kind, file, line, *rest)  # type: ignore[arg-type]
        if str(message).endswith("was never awaited"):
            name = str(message).split("'")[1]
            advice = "Put await before the call, or pass it to node.spawn."
            runtime.hints[f"The async function {name} was called and never ran. {advice}"] = None

    vars(warnings).update(showwarning=showwarning)


def main(runtime: Runtime) -> None:
    inputs, answers = sys.stdin.buffer, sys.stdout.buffer
    sys.stdin, sys.stdout, sys.stderr = io.StringIO(), runtime.output, runtime.output
    simulate(runtime)
    watch_coroutines(runtime)
    signal.signal(signal.SIGPROF, interrupt)
    for line in inputs:
        signal.setitimer(signal.ITIMER_PROF, ENDLESS_LOOP_S)
        answers.write(runtime.step(line) + b"\n")
        answers.flush()


if __name__ == "__main__":
    main(Runtime())

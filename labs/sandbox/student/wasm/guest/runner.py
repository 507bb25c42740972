"""Runs a module in lock-step: one input comes in, and all its effects go out as one line.

The module is an ordinary program with a main loop, so it keeps the stack, and the exchange with the
engine happens inside the system call in which it waits. The moment until which it waits becomes the
node's only timer. An input of the kind `start` ends the module that is running and begins a new
life, possibly of another node.
"""

import json
import sys
from base64 import b64decode
from functools import partial
from typing import Any, NoReturn

from wasmtime import Func, Linker, Memory, Module, Store, Trap, WasmtimeError

from labs.sandbox.student.wasm.guest import (
    COMPILED,
    LIFE_FUEL,
    MEMORY_BYTES_MAX,
    READY,
    STEP_FUEL,
    Failed,
    wasi,
)
from labs.sandbox.student.wasm.guest.bindings import HostFunctions
from labs.sandbox.student.wasm.guest.clock import Clock, compile_clock
from labs.sandbox.student.wasm.guest.engine import WASI, make_engine
from labs.sandbox.student.wasm.guest.failures import explain_exit, explain_trap
from labs.sandbox.student.wasm.guest.maelstrom import Adapter, encode

EPOCH_US = 1_767_225_600_000_000  # a run begins on 1 January 2026
UPTIME_US = 1_000_000  # Go refuses a monotonic clock that reads 0
TIMER, DELAY_US_MIN, DELAY_US_MAX = "wake", 1000, 86_400_000_000
TABLE_ELEMENTS_MAX = 1_000_000
TEXT_CHARACTERS_MAX = 4_000

Input = list[Any]  # step, now_us, monotonic_us, kind and its arguments


class Replaced(Exception):
    """The engine starts another life."""

    def __init__(self, start: Input) -> None:
        self.start = start


def receive() -> Input:
    line = sys.stdin.buffer.readline()
    if not line:
        sys.exit()
    return list(json.loads(line))


def send(line: bytes) -> None:
    sys.stdout.buffer.write(line + b"\n")
    sys.stdout.buffer.flush()


class Runner:
    def __init__(self) -> None:
        self.engine = make_engine()
        code = sys.stdin.buffer.readline().removeprefix(COMPILED)
        self.module = Module.deserialize(self.engine, b64decode(code))
        self.clock = compile_clock(self.engine)
        self.functions = HostFunctions(Linker(self.engine))
        self.functions.linker.allow_shadowing = True  # for the clock of each life
        for name, type in {one.name: one.type for one in self.module.imports}.items():
            self.functions.define(WASI, name, type, partial(self._perform, name))

    def _perform(self, name: str, *arguments: int) -> int:
        return wasi.perform(self.life.system, name, *arguments)

    def serve(self) -> None:
        start = receive()
        while True:
            with Store(self.engine) as store:
                self.life = Life(store, Clock(store, self.clock), start)
                try:
                    self.life.run(self.functions, self.module)
                    start = receive()
                except Replaced as replaced:
                    start = replaced.start


class Life:
    def __init__(self, store: Store, clock: Clock, start: Input) -> None:
        self.store, self.clock, self.memory = store, clock, None
        store.set_limits(MEMORY_BYTES_MAX, TABLE_ELEMENTS_MAX, tables=2, memories=1)
        setup = start[4]
        disk = ",".join(f"{encode(name)}:{text}" for name, text in setup["disk"].items())
        environment = f"DISK={{{disk}}}".encode(errors="replace")
        self.adapter = Adapter(setup)
        self.system = wasi.System(self.adapter, environment, setup["seed"], self.wait, self._view)
        self.fuel_left = LIFE_FUEL
        self.armed_us: int | None = None  # when the engine's timer runs out
        self.alone: tuple[int, int] | None = None  # the end of a fast-forward, and timers left
        self._begin_step(*start[:3])

    def run(self, functions: HostFunctions, module: Module) -> None:
        """Returns when the node has failed, and has said so. Raises Replaced."""
        try:
            self._run_main(functions, module)
        except wasi.Exit as exit:
            stderr = self.system.stderr.decode(errors="replace")
            failed = explain_exit(exit.args[0], stderr, len(self.adapter.nodes))
        except Failed as error:
            failed = error
        except Trap as trap:
            failed = explain_trap(trap, STEP_FUEL if self.fuel == STEP_FUEL else LIFE_FUEL)
        except (WasmtimeError, TypeError) as error:  # too much memory, or a wrong signature
            failed = Failed(f"It could not be run: {' '.join(str(error).split())}")
        trace = (failed.trace or failed.summary)[:TEXT_CHARACTERS_MAX]
        self._answer([], (failed.summary[:TEXT_CHARACTERS_MAX], trace, 0))

    def _run_main(self, functions: HostFunctions, module: Module) -> NoReturn:
        linker = functions.linker
        try:
            linker.define(self.store, WASI, "clock_time_get", self.clock.read)
            exports = linker.instantiate(self.store, module).exports(self.store)
            main, memory = exports["_start"], exports["memory"]
            assert isinstance(main, Func) and isinstance(memory, Memory)
            self.memory = memory
            self.clock.attach(memory)
            main(self.store)
        except Trap, WasmtimeError:
            functions.reraise()
            raise
        raise wasi.Exit(0)

    def wait(self, until_ns: int | None) -> None:
        """The module has nothing to do before this moment, unless a message comes."""
        until_us = None if until_ns is None else -(-until_ns // 1000) - UPTIME_US
        if self._run_timer_alone(until_us):
            return
        self._end_step(until_us)
        given = number, now_us, monotonic_us, kind, *arguments = receive()
        if kind == "start":
            raise Replaced(given)
        self._begin_step(number, now_us, monotonic_us)
        if kind == "message":
            src, type, fields, *ids = arguments
            self.adapter.deliver(src, type, json.loads(fields), *ids)
        elif kind == "timer":
            self.armed_us = None
        else:
            self.alone = (monotonic_us + arguments[0], arguments[1])
        self.adapter.is_cut_off = self.alone is not None

    def _run_timer_alone(self, until_us: int | None) -> bool:
        """In a fast-forward the clocks move to the next timer without asking the engine."""
        if self.alone is None:
            return False
        end_us, timers_left = self.alone
        if until_us is None or until_us > end_us or not timers_left:
            return False
        self.alone = (end_us, timers_left - 1)
        wait_us = max(DELAY_US_MIN, until_us - self.monotonic_us)
        self._set_clocks(self.now_us + wait_us, self.monotonic_us + wait_us)
        return True

    def _begin_step(self, number: int, now_us: int, monotonic_us: int) -> None:
        self.step, self.fuel = number, min(STEP_FUEL, self.fuel_left)
        self.store.set_fuel(self.fuel)
        self._set_clocks(now_us, monotonic_us)

    def _set_clocks(self, now_us: int, monotonic_us: int) -> None:
        self.now_us, self.monotonic_us, system = now_us, monotonic_us, self.system
        system.realtime_ns = (EPOCH_US + now_us) * 1000
        system.monotonic_ns = (UPTIME_US + monotonic_us) * 1000
        self.clock.set(system.realtime_ns, system.monotonic_ns)

    def _end_step(self, until_us: int | None) -> None:
        self.fuel_left -= self.fuel - self.store.get_fuel()
        adapter = self.adapter
        effects = [("save", adapter.saved), *adapter.sends] if adapter.saved else adapter.sends
        if until_us != self.armed_us or self.alone:
            from_us = self.alone[0] if self.alone else self.monotonic_us
            delay_us = until_us and min(max(DELAY_US_MIN, until_us - from_us), DELAY_US_MAX)
            effects.append(("timer", TIMER, delay_us))
        self._answer(effects, None)
        self.armed_us, self.alone = until_us, None
        adapter.sends, adapter.saved, adapter.shown, adapter.log = [], {}, {}, None

    def _answer(self, effects: list[Any], failure: tuple[Any, ...] | None) -> None:
        adapter, printed = self.adapter, self._take_stderr()[:TEXT_CHARACTERS_MAX]
        answer = (
            self.step,
            effects,
            adapter.shown,
            printed,
            failure,
            adapter.log,
            [*adapter.hints],
        )
        send(encode(answer).encode(errors="replace"))

    def _take_stderr(self) -> str:
        size, self.system.unread_bytes = self.system.unread_bytes, 0
        return self.system.stderr[-size:].decode(errors="replace") if size else ""

    def _view(self) -> memoryview:
        if self.memory is None or not self.memory.data_len(self.store):
            return memoryview(bytearray())
        return memoryview(self.memory.get_buffer_ptr(self.store)).cast("B")


def main() -> None:
    runner = Runner()
    send(READY)
    runner.serve()


if __name__ == "__main__":
    main()

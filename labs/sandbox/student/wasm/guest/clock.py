"""The system call `clock_time_get`, in WebAssembly.

Go's scheduler reads the clock several times for every message, and a call into Python is slow.

The function must exist before the node is instantiated, but writes to the node's memory, which
exists only afterwards. So `FRONT` calls through a table, into which `BACK` later puts the function.
"""

from wasmtime import Engine, Func, Global, Instance, Memory, Module, Store, Table

from labs.sandbox.student.wasm.guest.bindings import set_i64

FRONT = """(module
  (table (export "table") 1 funcref)
  (global $realtime (export "realtime") (mut i64) (i64.const 0))
  (global $monotonic (export "monotonic") (mut i64) (i64.const 0))
  (func (export "read") (param $clock i32) (param $precision i64) (param $result i32) (result i32)
    (call_indirect (param i32 i64)
      (local.get $result)
      (select (global.get $monotonic) (global.get $realtime) (local.get $clock))
      (i32.const 0))
    (i32.const 0)))"""
BACK = """(module
  (import "" "table" (table 1 funcref))
  (import "" "memory" (memory 0))
  (func $store (param i32 i64) (i64.store (local.get 0) (local.get 1)))
  (elem (i32.const 0) $store))"""


def compile_clock(engine: Engine) -> tuple[Module, Module]:
    return Module(engine, FRONT), Module(engine, BACK)


class Clock:
    read: Func
    table: Table
    realtime: Global
    monotonic: Global

    def __init__(self, store: Store, modules: tuple[Module, Module]) -> None:
        self.store, self.back = store, modules[1]
        vars(self).update(Instance(store, modules[0], []).exports(store))

    def attach(self, memory: Memory) -> None:
        Instance(self.store, self.back, [self.table, memory])

    def set(self, realtime_ns: int, monotonic_ns: int) -> None:
        set_i64(self.store, self.realtime, realtime_ns)
        set_i64(self.store, self.monotonic, monotonic_ns)

"""How wasmtime is set up. The compiler and the runner must agree on it."""

from wasmtime import Config, Engine

WASI = "wasi_snapshot_preview1"


def make_engine() -> Engine:
    config = Config()
    config.consume_fuel = True
    # The same results on every processor.
    config.cranelift_nan_canonicalization = True
    config.wasm_relaxed_simd = False
    # A jail has no threads. Leave `memory_init_cow` on: without it, compiling the data segments of
    # a Go program takes ten times as long as compiling its code.
    config.parallel_compilation = False
    # One memory with 32-bit addresses, which stays where it is.
    config.wasm_threads = config.wasm_multi_memory = config.wasm_memory64 = False
    config.memory_may_move = False
    config.memory_reservation = 4 << 30
    config.memory_guard_size = 32 << 20
    # Less of the compiler for a hostile module to reach.
    config.wasm_gc = config.wasm_function_references = config.wasm_exceptions = False
    config.wasm_component_model = config.wasm_tail_call = config.gc_support = False
    config.native_unwind_info = False
    return Engine(config)

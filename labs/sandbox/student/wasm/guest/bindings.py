"""The two calls into wasmtime's C library that happen many times in every step.

The package's own wrappers take about 80 µs to convert one number, which was most of the cost of a
step. These use its private bindings of the same C functions, in which wasmtime still checks the
types. So look at this file whenever `install.VERSION` changes.
"""

from collections.abc import Callable
from ctypes import CFUNCTYPE, byref, c_char, c_size_t, c_void_p, cast, sizeof, string_at
from struct import Struct
from typing import Any

from wasmtime import FuncType, Global, Linker, Store, Trap, WasmtimeError
from wasmtime import _ffi as ffi

# A `wasmtime_val_t` has a byte for its kind, and then the value.
Value = c_char * sizeof(ffi.wasmtime_val_t)
OFFSET = ffi.wasmtime_val_t.of.offset
ARGUMENT, RESULT = f"{OFFSET}xi{sizeof(Value) - OFFSET - 4}x", Struct(f"B{OFFSET - 1}xi")
Callback = CFUNCTYPE(c_size_t, *[c_size_t] * 6)  # with addresses as plain numbers


class HostFunctions:
    """Functions that see their arguments as 32-bit numbers, and return one or nothing."""

    def __init__(self, linker: Linker) -> None:
        self.linker = linker
        self.callbacks: list[Any] = []  # they must not be collected
        self.raised: BaseException | None = None

    def define(self, module: str, name: str, type: FuncType, function: Callable[..., int]) -> None:
        arguments = Struct(ARGUMENT * len(type.params))

        @Callback
        def callback(_: int, caller: int, given: int, count: int, results: int, wanted: int) -> Any:
            try:
                result = function(*arguments.unpack(string_at(given, arguments.size)))
                if wanted:
                    RESULT.pack_into(Value.from_address(results), 0, ffi.WASMTIME_I32.value, result)
            except BaseException as error:
                self.raised = error
                return cast(Trap("")._consume(), c_void_p).value
            return 0

        self.callbacks.append(callback)
        names = [part for text in (module, name) for part in (text.encode(), len(text.encode()))]
        no_finalizer = cast(0, CFUNCTYPE(None, c_void_p))
        typed = cast(callback, ffi.wasmtime_func_callback_t)
        defined = (self.linker.ptr(), *names, type.ptr(), typed, None, no_finalizer)
        if error := ffi.wasmtime_linker_define_func(*defined):
            raise WasmtimeError._from_ptr(error)

    def reraise(self) -> None:
        """An exception crosses the module as a trap. Call this when the module has trapped."""
        raised, self.raised = self.raised, None
        if raised is not None:
            raise raised


def set_i64(store: Store, variable: Global, number: int) -> None:
    value = ffi.wasmtime_val_t(ffi.WASMTIME_I64)
    value.of.i64 = number
    if error := ffi.wasmtime_global_set(store._context(), byref(variable._global), byref(value)):
        raise WasmtimeError._from_ptr(error)

"""Reads a module, and answers with its machine code or with a sentence, a tab and details."""

import sys
from base64 import b64decode, b64encode

from wasmtime import Engine, FuncType, MemoryType, Module, WasmtimeError

from labs.sandbox.student.wasm.guest import COMPILED, READY, Failed
from labs.sandbox.student.wasm.guest.engine import WASI, make_engine

IMPORTS_MAX = 200  # WASI has 46 functions
BUILD_IT = "Build a program for WASI preview 1, in Go with GOOS=wasip1 GOARCH=wasm."


def compile_module(engine: Engine, data: bytes) -> bytearray:
    """Raises Failed."""
    if not data.startswith(b"\0asm"):  # wasmtime would read it as the text format
        raise Failed(f"The file is not a WebAssembly module. {BUILD_IT}")
    try:
        module = Module(engine, data)
    except WasmtimeError as error:
        raise Failed(f"The module is not valid. {BUILD_IT}", str(error)) from None
    if len(module.imports) > IMPORTS_MAX:
        raise Failed(f"The module has more than {IMPORTS_MAX} imports. {BUILD_IT}")
    for one in module.imports:
        if one.module != WASI or not isinstance(one.type, FuncType):
            raise Failed(f"The module needs more than WASI. {BUILD_IT}", f"{one.module}.{one.name}")
    exports = {one.name: type(one.type) for one in module.exports}
    if (exports.get("_start"), exports.get("memory")) != (FuncType, MemoryType):
        raise Failed(f"The module does not export _start and memory. {BUILD_IT}")
    return module.serialize()


def main() -> None:
    engine, answers = make_engine(), sys.stdout.buffer
    answers.write(READY + b"\n")
    answers.flush()
    try:
        code = compile_module(engine, b64decode(sys.stdin.buffer.readline()))
        answers.writelines((COMPILED, b64encode(code), b"\n"))
    except Failed as failed:
        answers.write(f"{failed.summary}\t{' '.join(failed.trace.split())}\n".encode())
    answers.flush()
    sys.stdin.buffer.read()  # a jail that ends by itself counts as failed


if __name__ == "__main__":
    main()

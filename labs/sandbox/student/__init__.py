"""A student's node in a simulated cluster.

`library` is what the node's source imports, and all that a jail sees of the project. `protocol` is
what the library may say, `programs` starts it, and `node` stands for it in the engine. `wasm` runs
a WebAssembly module in the library's place, and `go` is the package that a Go node imports.
"""

from pathlib import Path

INTERFACE = Path(__file__).with_name("interface.md").read_text(encoding="utf-8")

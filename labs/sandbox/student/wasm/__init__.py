"""A node that is a WebAssembly module: a Maelstrom node, built for WASI.

`module` compiles and starts it, both in jails. `guest` is what runs in those jails, on the package
that `install` provides.
"""

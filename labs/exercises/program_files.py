"""Reads a node from a file that a student brings, alike on the command line and on the site.

Some seeds derive from the text, so one file must give the same text in both places.
"""

import codecs
import io
import re
import tokenize
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path

from labs import charsets
from labs.engine.errors import LabError
from labs.exercises.site_client import MAIN_FILES, list_python_files, read_file
from labs.sandbox.student.library.source_files import join_files
from labs.sandbox.student.limits import MODULE_BYTES_MAX, SOURCE_BYTES_MAX
from labs.sandbox.student.programs import Module

FILE_BYTES_MAX = MODULE_BYTES_MAX
MODULE_SOURCE_BYTES_MAX = SOURCE_BYTES_MAX - 1000  # the site adds a line that names the module
IMPORTABLE_PATH = re.compile(r"(?:\w+/)*\w+\.py")


class UnreadableFile(LabError):
    """Its text says what to bring instead."""


def load(path: Path) -> str | Module:
    """A module, or a Python file with those that it imports. Raises UnreadableFile and OSError."""
    files = [(name, read_file(file)) for name, file in list_python_files(path).items()]
    source, module = read_all(files, main=path.name)
    return module or source


def read_all(files: Sequence[tuple[str, bytes]], main: str = "") -> tuple[str, Module | None]:
    """Of (name, content) pairs that are handed in together: the source, and the module if there is
    one. A module's source is its other files, each under its name. `main` names the first of
    several Python files. Raises UnreadableFile.
    """
    modules = [one for one in files if Module.is_one(one[1]) or one[0].lower().endswith(".wasm")]
    if len(files) > 1 and not modules:
        return join_python(files, main), None
    programs = [read(*one) for one in modules or files]
    if len(programs) != 1:
        raise UnreadableFile("Choose one node: .py files, or one .wasm module with its source.")
    if isinstance(programs[0], str):
        return programs[0], None
    others = sorted(one for one in files if one not in modules)
    source = "".join(f"\n// File {name}\n{decode(name, data)}" for name, data in others)
    if len(source.encode()) > MODULE_SOURCE_BYTES_MAX:
        raise UnreadableFile(
            f"The source files have more than {MODULE_SOURCE_BYTES_MAX:,} bytes together. "
            "Leave out the libraries."
        )
    return source, programs[0]


def join_python(files: Sequence[tuple[str, bytes]], main: str) -> str:
    """Raises UnreadableFile."""
    contents = dict(files)
    main = next((name for name in (main, *MAIN_FILES) if name in contents), "")
    if not main or len(contents) < len(files):
        raise UnreadableFile(
            "Choose one node.py with the files that it imports, or a .wasm module with its source."
        )
    for name in contents:
        if name != main and not IMPORTABLE_PATH.fullmatch(name):
            raise UnreadableFile(f"Python cannot import {name!r}. Rename it, or leave it out.")
    texts = {name: decode(name, data) for name, data in files}
    source = join_files(texts.pop(main), texts)
    if len(source.encode()) > SOURCE_BYTES_MAX:
        raise UnreadableFile(f"The files have more than {SOURCE_BYTES_MAX:,} bytes together.")
    return source


def read(name: str, data: bytes) -> str | Module:
    """A WebAssembly module, or Python source. Raises UnreadableFile."""
    if len(data) > FILE_BYTES_MAX:
        raise UnreadableFile(f"{name} is too large. The limit is {FILE_BYTES_MAX:,} bytes.")
    if Module.is_one(data):
        return Module(data)
    if name.lower().endswith(".wasm"):
        raise UnreadableFile(
            f"{name} is not a WebAssembly module. Build it with GOOS=wasip1 GOARCH=wasm."
        )
    if name.lower().endswith(".go"):
        raise UnreadableFile(f"{name} is Go source. Build it first, and use the .wasm file.")
    text = decode(name, data)
    if not text.strip():
        raise UnreadableFile(f"{name} is empty.")
    return text


def decode(name: str, data: bytes) -> str:
    """Source code with plain line ends. Raises UnreadableFile."""
    try:
        text = re.sub("\r\n?", "\n", _decode_source(data))
    except charsets.Undecodable as error:
        raise UnreadableFile(f"{name} is neither source code nor a WebAssembly module.") from error
    if (size := len(text.encode())) > SOURCE_BYTES_MAX:
        raise UnreadableFile(f"{name} has {size:,} bytes, and the limit is {SOURCE_BYTES_MAX:,}.")
    return text


def _decode_source(data: bytes) -> str:
    """A `coding` line is part of Python, so it decides. Raises Undecodable."""
    with suppress(SyntaxError, UnicodeError, LookupError):
        declared = codecs.lookup(tokenize.detect_encoding(io.BytesIO(data).readline)[0]).name
        if not declared.startswith(("utf-", "punycode", "idna")):  # the last two are quadratic
            return charsets.require_text(data.decode(declared))
    return charsets.decode(data)[0]

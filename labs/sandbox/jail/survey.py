"""A script that prints which files a bare interpreter needs, whoever built or packaged it.

It loads the parts of the standard library that need shared libraries, and asks the dynamic loader
under which names it found them. See dl_iterate_phdr(3).
"""

import ctypes
import json
import sys
from contextlib import suppress

EXTENSIONS = (  # all that link to a library, except `_tkinter`, which needs a display
    *("_blake2", "_bz2", "_curses", "_curses_panel", "_dbm", "_decimal", "_gdbm", "_hashlib"),
    *("_lzma", "_sqlite3", "_ssl", "_uuid", "_zstd", "pyexpat", "readline", "zlib"),
)
LIBRARIES_OF_WHEELS = ("libpthread.so.0",)


def loaded_libraries() -> list[str]:
    names: list[str] = []

    def note(info: ctypes._Pointer[ctypes.c_char_p], size: int, data: int) -> int:
        names.append((info[1] or b"").decode())  # the second word of struct dl_phdr_info
        return 0

    callback = ctypes.CFUNCTYPE(
        ctypes.c_int, ctypes.POINTER(ctypes.c_char_p), ctypes.c_size_t, ctypes.c_void_p
    )
    ctypes.CDLL(None).dl_iterate_phdr(callback(note), None)
    return [name for name in names if name.startswith("/")]


if __name__ == "__main__":
    for extension in EXTENSIONS:
        with suppress(ImportError):
            __import__(extension)
    for library in LIBRARIES_OF_WHEELS:
        with suppress(OSError):
            ctypes.CDLL(library)
    print(json.dumps(sys.path + loaded_libraries()))

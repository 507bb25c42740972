"""Keeps two threads from being the first to decode the same type.

msgspec (0.22) analyses a `Struct` when it first decodes one, and stores the result on the class
before it is complete. A second thread that uses it then ends the process with a segmentation fault,
as when a class logs in just after a restart. Types that are imported later are not covered, such as
those of an old release's labs.
"""

from contextlib import suppress

import msgspec


def analyse_all(base: type = msgspec.Struct) -> None:
    """Call it after the imports and before any thread starts."""
    struct: type
    for struct in base.__subclasses__():
        with suppress(NameError, TypeError, ValueError):  # it cannot be decoded at all
            msgspec.msgpack.Decoder(struct)
        analyse_all(struct)

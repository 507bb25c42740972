"""The names in a ZIP archive that does not say how they are encoded.

macOS writes UTF-8, and Windows the DOS code page of its language. The right code page gives letters
rather than pieces of boxes, and preferably those that the archive's own texts use.
"""

from collections.abc import Collection, Iterable
from contextlib import suppress
from unicodedata import category

CODE_PAGES = (
    437,
    850,
    852,
    866,
    857,
    737,
    862,
    775,
    936,
    932,
    949,
    950,
    874,
)  # a tie takes the first
SAMPLE_BYTES = 20_000  # of each file


def repair_names(names: Collection[str], contents: Iterable[bytes]) -> dict[str, str]:
    """Returns the real name for each one that `zipfile` has read as code page 437."""
    repaired, unknown = {}, {}
    for name in (name for name in names if not name.isascii()):
        with suppress(UnicodeEncodeError):  # the archive had its Unicode name in an extra field
            written = name.encode("cp437")
            try:
                repaired[name] = written.decode()
            except UnicodeDecodeError:
                unknown[name] = written
    if not unknown:
        return repaired
    samples = (data[:SAMPLE_BYTES] for data in contents)
    texts = (sample.decode(errors="ignore") for sample in samples if b"\0" not in sample)
    used = {sign for text in texts for sign in set(text.lower())}
    page = max(CODE_PAGES, key=lambda page: rate_code_page(page, unknown.values(), used))
    return repaired | {name: written.decode(f"cp{page}") for name, written in unknown.items()}


def rate_code_page(page: int, names: Iterable[bytes], used: set[str]) -> float:
    try:
        signs = [sign for name in names for sign in name.decode(f"cp{page}") if not sign.isascii()]
    except UnicodeDecodeError:
        return -1
    plausible = sum(category(sign)[0] in "LMP" or sign == "°" for sign in signs)
    return (plausible + sum(sign.lower() in used for sign in signs)) / max(1, len(signs))

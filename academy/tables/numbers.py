"""Numbers in a table, in any of the formats of `lessons.content.number_formats`.

One sign before exactly three digits can be a decimal mark or set thousands apart: 1.234 or 1234.
The decimal mark of the table settles that (`mark`), else the range that is asked for. A number that
still has two readings is refused with both.
"""

from collections.abc import Iterable
from decimal import Decimal

from lessons.content import number_formats

DIGITS_MAX = 18
SEPARATORS = str.maketrans("\u00a0\u2009\u202f’", "   '")
MINUS = ("-", "−")


class Unreadable(ValueError):
    """What was written is no number, or two."""

    def __init__(self, what: str, readings: tuple[Decimal, ...] = ()) -> None:
        super().__init__(what)
        self.readings = readings


def read(
    text: str, mark: str = "", least: Decimal | None = None, most: Decimal | None = None
) -> Decimal:
    """The number. Raises Unreadable.

    The range only chooses between two readings. The caller checks that the number is in it.
    """
    found = readings(text, mark)
    if not found:
        raise Unreadable(f"{text.strip()[:20]!r} is not a number.")
    fitting = [
        one for one in found if (least is None or one >= least) and (most is None or one <= most)
    ]
    if len(found) == 1 or len(fitting) == 1:
        return (fitting or found)[0]
    one, other = (format(reading, "f") for reading in found)
    raise Unreadable(f"{text.strip()!r} can mean {one} or {other}.", found)


def readings(text: str, mark: str = "") -> tuple[Decimal, ...]:
    """Every number that the text can mean, the one with decimals first."""
    sign = "-" if text.strip().startswith(MINUS) else ""
    found = [one for one in unsigned(text) if not mark or one.separator != mark]
    return tuple(Decimal(sign + one.number) for one in reversed(found))


def unsigned(text: str) -> list[number_formats.Reading]:
    written = text.strip()
    digits = (written[1:] if written.startswith(("+", *MINUS)) else written).translate(SEPARATORS)
    if not digits.isascii() or sum(map(str.isdecimal, digits)) > DIGITS_MAX:
        return []
    found = number_formats.readings(digits)
    # In "1.234," the comma is more likely a stray one than a decimal mark.
    return [one for one in found if not (one.separator and digits.endswith((",", ".")))]


def mark(cells: Iterable[str], separator: str = "") -> str:
    """The decimal mark of a table: what its numbers show, else what the separator implies.

    "" where the numbers show both, or where neither tells.
    """
    shown = {found for cell in cells if (found := shown_by(cell))}
    if shown:
        return shown.pop() if len(shown) == 1 else ""
    return {",": ".", ";": ",", "": "."}.get(separator, "")


def shown_by(cell: str) -> str:
    """The decimal mark of a number that can be read in one way only: 37,5 but not 1,234."""
    if "," not in cell and "." not in cell:
        return ""
    found = unsigned(cell)
    return found[0].mark if len(found) == 1 else ""

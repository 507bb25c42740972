"""A toy reader of WHERE clauses, so that an injection succeeds or fails by SQL's grammar.

It knows `=`, `AND`, `OR`, strings, numbers, placeholders and comments. All that it can do is to
choose among the three orders of the simulated shop; no real database ever sees the text.
"""

import re
from collections.abc import Iterator, Sequence

from labs.catalog.access.shop import Order

WORD = re.compile(r"--.*|'(?:[^']|'')*'|\w+|\S", re.ASCII)

Value = int | str
type Operand = tuple[bool, Value]  # whether it names a column, and the name or the value


class SqlError(Exception):
    pass


def select(table: Sequence[Order], where: str, values: Sequence[Value] = ()) -> tuple[Order, ...]:
    alternatives = parse(where, iter(values))

    def value(operand: Operand, row: Order) -> object:
        is_column, word = operand
        return getattr(row, str(word)) if is_column else word

    return tuple(
        row
        for row in table
        if any(all(value(a, row) == value(b, row) for a, b in both) for both in alternatives)
    )


def parse(where: str, values: Iterator[Value]) -> list[list[tuple[Operand, Operand]]]:
    """Alternatives of conjunctions, because AND binds more tightly than OR."""
    words = iter([word for word in WORD.findall(where) if not word.startswith("--")])
    alternatives: list[list[tuple[Operand, Operand]]] = [[]]
    while True:
        left = operand(next(words, ""), values)
        if (sign := next(words, "")) != "=":
            raise near(sign)
        alternatives[-1].append((left, operand(next(words, ""), values)))
        joint = next(words, "")
        if not joint:
            return alternatives
        if joint.upper() == "OR":
            alternatives.append([])
        elif joint.upper() != "AND":
            raise near(joint)


def operand(word: str, values: Iterator[Value]) -> Operand:
    if word == "?" and (value := next(values, None)) is not None:
        return False, value
    if len(word) > 1 and word[0] == "'":
        return False, word[1:-1].replace("''", "'")
    if word.isascii() and word.isdigit():
        return False, int(word)
    if word.lower() in Order.__struct_fields__:
        return True, word.lower()
    raise near(word)


def near(word: str) -> SqlError:
    return SqlError(f"syntax error near {word}" if word else "incomplete query")

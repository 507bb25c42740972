"""The fields of an answer, as they came from outside: nothing in them is trusted."""

import unicodedata
from collections.abc import Collection, Mapping, Sequence

from lessons.questions.model import Unreadable

type Fields = Mapping[str, Sequence[str]]
RELOAD = "Load the page again and answer once more."


def texts(fields: Fields, name: str) -> list[str]:
    """What was sent under a name, blanks left out."""
    found = fields.get(name, ())
    if isinstance(found, str) or not all(isinstance(one, str) for one in found):
        raise Unreadable(
            f"The field {name[:40]!r} should be a list of texts, and something else arrived. "
            f"{RELOAD}"
        )
    return [one for one in found if one.strip()]


def one(fields: Fields, name: str) -> str:
    """The only thing sent under a name; "" for a blank."""
    found = texts(fields, name)
    if len(found) > 1:
        raise Unreadable(f"Give only one answer. {RELOAD}")
    return found[0] if found else ""


def known(text: str, ids: Collection[str], what: str) -> str:
    """`text`, where the question has it. `what`: a choice, a step."""
    if text not in ids:
        raise Unreadable(
            f"{what} that you sent is not part of this question: {text[:40]!r}. {RELOAD}"
        )
    return text


def each(fields: Fields, prefix: str, ids: Collection[str], what: str) -> dict[str, str]:
    """id -> what was sent as `prefix` and the id, "" for a blank. A field for what the question
    does not have is refused.
    """
    for name in fields:
        if name.startswith(prefix):
            known(name.removeprefix(prefix), ids, what)
    return {name: one(fields, prefix + name) for name in ids}


def line(fields: Fields, name: str, length_max: int) -> str:
    """One line of text without what no keyboard writes: it is stored, and neither NUL nor half a
    character can be.
    """
    text = one(fields, name).strip()
    if len(text) > length_max:
        raise Unreadable(f"Shorten your answer to {length_max} characters. It has {len(text)}.")
    strange = [
        char for char in text if unicodedata.category(char) in ("Cc", "Cs") and not char.isspace()
    ]
    if strange:
        raise Unreadable(
            f"Your answer has an invisible character (U+{ord(strange[0]):04X}). Type it again."
        )
    return text

"""First and last names: finding them in a name that is written in one piece, and sorting.

People are sorted in Python, because a PostgreSQL server may have neither ICU nor a locale other
than C.
"""

from collections.abc import Iterable
from typing import Any, Protocol

from academy.formats import collation

SUFFIXES = {"jr", "sr", "ii", "iii", "iv", "phd", "md"}


class Person(Protocol):
    pk: Any

    @property
    def name(self) -> str: ...

    @property
    def first_and_last(self) -> tuple[str, str]: ...


def split(name: str) -> tuple[str, str]:
    """The first and last name of "Lovelace, Ada". Both are empty for a name without such a comma,
    because nothing tells where the last name of "Maria de la Cruz" begins.
    """
    last, *rest = (part.strip() for part in name.split(","))
    if rest and is_suffix(rest[0]):
        last = f"{last}, {rest.pop(0)}"
    first = ", ".join(filter(None, rest))
    return (first, last) if first and last else ("", "")


def is_suffix(word: str) -> bool:
    return word.replace(".", "").casefold() in SUFFIXES


def by_last_name[P: Person](people: Iterable[P]) -> list[P]:
    """Members or invitations. Where the last name is not known, the name's last word stands in."""
    return sorted(people, key=sort_key)


def sort_key(person: Person) -> tuple[Any, ...]:
    first, last = person.first_and_last
    if not last:
        first, last = split(person.name)
    if not last:
        words = person.name.replace(",", " ").split()
        last = next((word for word in reversed(words) if not is_suffix(word)), person.name)
    return collation.key(last), collation.key(first or person.name), person.pk

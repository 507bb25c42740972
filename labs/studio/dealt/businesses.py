"""The clients whose businesses the dealt briefs are about."""

from functools import cache
from pathlib import Path

import yaml

from labs.catalog.studio.design import Document, read
from labs.studio.dealt.traits import VALUES, Traits


class Business(Document, frozen=True, kw_only=True):
    """`page`, `write` and `picture` name its requests, and `partner` a provider. `says` has its
    sentences for each value of a trait.
    """

    title: str
    page: str
    write: str
    picture: str
    partner: str
    opening: str
    says: dict[str, dict[str, str]]


@cache
def list_businesses() -> tuple[Business, ...]:
    text = Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8")
    return tuple(read(one, Business) for one in yaml.safe_load(text))


def choose_business(traits: Traits) -> Business:
    """Only traits that never change during practice count, so the client stays the same."""
    lasting = ("partner", "users", "outage")
    index = sum(list(VALUES[name]).index(getattr(traits, name)) for name in lasting)
    return list_businesses()[index % len(list_businesses())]

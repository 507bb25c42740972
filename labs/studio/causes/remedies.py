"""A suspect, and the changes of a component that give it more capacity."""

from collections.abc import Iterator

import msgspec

from labs.catalog.studio.design import Change, Component
from labs.catalog.studio.palette import CORES


class Suspect(msgspec.Struct, frozen=True):
    """`culprit`: the id of a component or wire. `remedy` describes `change`, after "Trying".
    If `text` names what the design lacks, `symptom` says only what happened.
    """

    culprit: str
    text: str
    remedy: str
    change: Change
    symptom: str = ""

    def seen_as(self, symptom: str) -> Suspect:
        return msgspec.structs.replace(self, symptom=symptom)


def with_settings(
    component: Component, text: str, remedy: str, **settings: bool | int | str
) -> Suspect:
    return Suspect(component.id, text, remedy, Change(boxes=(component.having(**settings),)))


def raised(
    component: Component, name: str, text: str, remedy: str, times: int = 2
) -> Iterator[Suspect]:
    """Nothing if the setting is at its maximum. `remedy` has a place for the new value."""
    most = next(one.max for one in component.type.settings if one.name == name)
    if (value := min(times * component[name], most or 0)) > component[name]:
        yield with_settings(component, text, remedy.format(value), **{name: value})


def more_capacity(component: Component, text: str) -> Iterator[Suspect]:
    for setting, words, factors in component.type.remedies:
        if setting == "size":
            for size in (size for size in CORES if CORES[size] > CORES[component["size"]]):
                yield with_settings(component, text, words.format(size), size=size)
        else:
            for times in factors:
                yield from raised(component, setting, text, words, times)

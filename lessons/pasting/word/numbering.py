"""The numbers that Word shows before paragraphs. The file does not contain them, so they are
counted here. Lists that share a definition share their counters, unless one says to restart.
"""

import re
from dataclasses import dataclass
from xml.etree.ElementTree import Element

from lessons.pasting import numerals
from lessons.pasting.word.package import child, value, whole_number
from lessons.pasting.word.styles import Styles

LEVELS = range(9)


@dataclass(frozen=True, slots=True, kw_only=True)
class Item:
    level: int  # from 0
    number: int | None  # None for a bullet
    label: str  # as Word shows it, such as "2.1" or "(c)"


@dataclass(frozen=True, slots=True, kw_only=True)
class Level:
    start: int
    format: str
    pattern: str  # such as "%1.%2"
    style: str  # paragraphs with this style are on this level


@dataclass(slots=True, kw_only=True)
class List:
    levels: dict[int, Level]
    counters: dict[int, int]  # by level
    restarts: dict[int, int]  # each applies to the list's first item on that level


class Numbering:
    def __init__(self, root: Element, styles: Styles) -> None:
        self.styles = styles
        definitions = {one.get("w:abstractNumId", ""): one for one in root.iter("w:abstractNum")}
        instances = {one.get("w:numId", ""): one for one in root.iter("w:num")}
        shared = {key: (read_levels(one), dict[int, int]()) for key, one in definitions.items()}
        links = {key: value(one, "w:numStyleLink") for key, one in definitions.items()}
        self.lists = {}
        for list_id, instance in instances.items():
            key = value(instance, "w:abstractNumId")
            if link := links.get(key):
                key = value(instances.get(styles.list_of(link)[0]), "w:abstractNumId")
            if key in shared:
                levels, counters = shared[key]
                self.lists[list_id] = List(
                    levels=levels | read_levels(instance),
                    counters=counters,
                    restarts=read_restarts(instance),
                )

    def count(self, properties: Element | None) -> Item | None:
        """Counts the next paragraph, which has this `w:pPr`. None if it is in no list."""
        style = value(properties, "w:pStyle")
        list_id, written = self.styles.list_of(style, child(properties, "w:numPr"))
        found = self.lists.get(list_id)
        if found is None:
            return None
        by_style = next((n for n, one in found.levels.items() if style and one.style == style), 0)
        depth = whole_number(written, by_style)
        if (level := found.levels.get(depth)) is None:
            return None
        number = found.restarts.pop(depth, found.counters.get(depth, level.start - 1) + 1)
        for other, definition in found.levels.items():
            if other < depth:
                found.counters.setdefault(other, definition.start)
            else:
                found.counters.pop(other, None)
        found.counters[depth] = number
        if level.format == "bullet":
            return Item(level=depth, number=None, label="•" if level.pattern.strip() else "")
        label = re.sub(r"%([1-9])", lambda n: spell(found, int(n[1]) - 1), level.pattern)
        is_counted = level.format != "none" and "%" in level.pattern
        return Item(level=depth, number=number if is_counted else None, label=label)


def read_levels(element: Element) -> dict[int, Level]:
    found = {whole_number(one.get("w:ilvl", ""), 0): one for one in element.iter("w:lvl")}
    return {
        depth: Level(
            start=whole_number(value(level, "w:start"), 1),
            format=value(level, "w:numFmt"),
            pattern=value(level, "w:lvlText", default=f"%{depth + 1}.")[:60],
            style=value(level, "w:pStyle"),
        )
        for depth, level in found.items()
        if depth in LEVELS
    }


def read_restarts(instance: Element) -> dict[int, int]:
    return {
        whole_number(one.get("w:ilvl", ""), 0): whole_number(start, 1)
        for one in instance.iter("w:lvlOverride")
        if (start := value(one, "w:startOverride"))
    }


def spell(found: List, depth: int) -> str:
    number = found.counters.get(depth, 1)
    style = found.levels[depth].format if depth in found.levels else ""
    if style.endswith(("Letter", "Roman")):
        text = numerals.as_letter(number) if "Letter" in style else numerals.as_roman(number)
        return text.upper() if style.startswith("upper") else text
    return "" if style == "none" else str(number)

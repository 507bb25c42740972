"""Front matter: what a lesson says of itself, as YAML between two lines of dashes at the top of the
file.

Anybody who edits lessons can write it, so it is read as untrusted: short, without aliases (with
which a few lines stand for gigabytes), and whatever a reader of YAML can raise is a problem of the
text.
"""

import re
import reprlib
from dataclasses import dataclass
from typing import Any

import yaml

from lessons.content.no_break_spaces import plain_yaml
from lessons.content.problems import Problem, one_of

NUMBER = re.compile(r"[0-9]{1,2}\.[0-9]{1,2}")
CONCEPT = re.compile(r"[a-z0-9]+(-[a-z0-9]+)*")
# where a heading or a lab went: "8.3#range", "8.3" or "#range"
PLACE = re.compile(rf"(?=.)({NUMBER.pattern})?(#[a-z0-9-]+)?")
LENGTH_MAX = 8000
# the last two: dates and numbers there are none of
UNREADABLE = (yaml.YAMLError, RecursionError, ValueError, OverflowError)
# `minutes` stands in older texts; the site calculates them now (`reader_text.py`)
# `sittings` is the older name of `pages`
EXAMPLES = {
    "id": 'id: "8.5"',
    "title": "title: Consensus",
    "lead": "lead: Five servers hold your balance. One has stopped answering. Who decides?",
    "minutes": "minutes: 30",
    "concepts": "concepts: [consensus, majority]",
    "unlinked": "unlinked: [container, time-out]",
    "pages": "pages: {replicas: Replication, sharding: Sharding}",
    "sittings": "pages: {replicas: Replication, sharding: Sharding}",
    "groups": "groups: {replicas: Replication, indexes: Storage}",
    "review": "review: summary",
    "optional": "optional: more",
    "moved": 'moved: {alphabet: "8.3#range", lab-old: "#sharding"}',
}
KNOWN = tuple(EXAMPLES)


def order_of(number: str) -> int:
    """8.10 follows 8.9."""
    major, minor = number.split(".")
    return int(major) * 1000 + int(minor)


@dataclass(frozen=True, slots=True, kw_only=True)
class Matter:
    number: str  # "8.5"
    title: str
    lead: str = ""
    concepts: tuple[str, ...] = ()
    unlinked: tuple[str, ...] = ()  # terms that stay plain words here
    pages: tuple[tuple[str, str], ...] = ()  # the first section of each, and its title
    groups: tuple[tuple[str, str], ...] = ()  # of pages: the first page of each, and its title
    review: str = ""  # the first section that only looks back on the lesson
    optional: str = ""  # the first section after the end of the lesson
    moved: tuple[tuple[str, str], ...] = ()  # ids that the text no longer has, each with a PLACE
    moved_line: int = 1

    @property
    def order(self) -> int:
        return order_of(self.number)


NOTHING = Matter(number="0.0", title="Untitled")


def parse(text: str) -> tuple[Matter, list[Problem]]:
    """`text` is what stands between the dashes. Problems name lines of the file, where the matter
    starts on line 2.
    """
    if len(text) > LENGTH_MAX:
        what, expected = f"The front matter has {len(text)} characters.", f"at most {LENGTH_MAX}."
        return NOTHING, [Problem(line=2, what=what, expected=expected, example=EXAMPLES["title"])]
    try:
        data = yaml.load(plain_yaml(text), PlainLoader) or {}  # noqa: S506 (a SafeLoader)
    except UNREADABLE as error:
        mark = getattr(error, "problem_mark", None)
        return NOTHING, [
            unreadable(
                getattr(error, "what", "The front matter is not YAML."),
                mark.line + 2 if mark else 2,
            )
        ]
    if not isinstance(data, dict):
        return NOTHING, [unreadable("The front matter is not a list of keys.", 2)]
    problems = list(wrong_fields(data, text))
    return (NOTHING if problems else build(data, text)), problems


class Alias(yaml.YAMLError):
    what = "The front matter has an anchor or an alias (`&x`, `*x`)."

    def __init__(self, mark: yaml.Mark) -> None:
        self.problem_mark = mark


class PlainLoader(yaml.SafeLoader):
    """YAML without `&anchors` and `*aliases`."""

    def compose_node(self, parent: Any, index: Any) -> Any:
        event = self.peek_event()
        if event.anchor is not None:
            raise Alias(event.start_mark)
        return super().compose_node(parent, index)


def unreadable(what: str, line: int) -> Problem:
    return Problem(
        line=line, what=what, expected="one `key: value` a line.", example=EXAMPLES["title"]
    )


def build(data: dict[str, Any], text: str) -> Matter:
    return Matter(
        number=data["id"],
        title=data["title"].strip(),
        lead=str(data.get("lead", "")).strip(),
        concepts=tuple(data.get("concepts", ())),
        unlinked=tuple(data.get("unlinked") or ()),
        pages=tuple(((data.get("sittings") or {}) | (data.get("pages") or {})).items()),
        groups=tuple((data.get("groups") or {}).items()),
        moved=tuple((data.get("moved") or {}).items()),
        moved_line=line_of("moved", text),
        review=data.get("review") or "",
        optional=data.get("optional") or "",
    )


def wrong_fields(data: dict[str, Any], text: str) -> list[Problem]:
    found = []
    for name in sorted(set(data) - set(KNOWN), key=str):
        found.append(
            Problem(
                line=line_of(str(name), text),
                what=f"Unknown key {str(name)[:40]!r}.",
                expected=one_of(str(name), KNOWN),
                example=EXAMPLES["lead"],
            )
        )
    for name, (expected, holds) in RULES.items():
        if not holds(data.get(name)):
            what = (
                f"`{name}` is missing."
                if data.get(name) is None
                else f"`{name}` is {SHOWN.repr(data[name])[:80]}."
            )
            found.append(
                Problem(
                    line=line_of(name, text), what=what, expected=expected, example=EXAMPLES[name]
                )
            )
    return found


SHOWN = reprlib.Repr()
SHOWN.maxstring = SHOWN.maxother = 40  # cut before it is written out, however deep or long


def line_of(name: str, text: str) -> int:
    return next(
        (i for i, line in enumerate(text.splitlines(), 2) if line.startswith(f"{name}:")), 1
    )


def is_map_of_strings(value: Any) -> bool:
    return isinstance(value, dict) and all(isinstance(v, str) for v in (*value, *value.values()))


PAGES_RULE = (
    "ids of sections, each with the title of the page that begins there.",
    lambda v: v is None or is_map_of_strings(v),
)
RULES: dict[str, tuple[str, Any]] = {
    "id": (
        "a lesson number in quotes, such as 8.5.",
        lambda v: isinstance(v, str) and bool(NUMBER.fullmatch(v)),
    ),
    "title": ("1 to 200 characters.", lambda v: isinstance(v, str) and 0 < len(v.strip()) <= 200),
    "lead": (
        "at most 400 characters.",
        lambda v: v is None or (isinstance(v, str) and len(v) <= 400),
    ),
    "minutes": (
        "a whole number from 1 to 240.",
        lambda v: v is None or (type(v) is int and 1 <= v <= 240),
    ),
    "concepts": (
        "a list of slugs (small letters, digits, hyphens).",
        lambda v: (
            v is None
            or (isinstance(v, list) and all(isinstance(c, str) and CONCEPT.fullmatch(c) for c in v))
        ),
    ),
    "pages": PAGES_RULE,
    "sittings": PAGES_RULE,
    "groups": (
        "ids of pages, each with the title of the group that begins there.",
        lambda v: v is None or is_map_of_strings(v),
    ),
    "moved": (
        "ids that the lesson no longer has, each with its new place in quotes.",
        lambda v: v is None or (is_map_of_strings(v) and all(map(PLACE.fullmatch, v.values()))),
    ),
    "review": ("the id of a section.", lambda v: v is None or isinstance(v, str)),
    "optional": ("the id of a section.", lambda v: v is None or isinstance(v, str)),
    "unlinked": (
        "a list of words.",
        lambda v: v is None or (isinstance(v, list) and all(isinstance(word, str) for word in v)),
    ),
}

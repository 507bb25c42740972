"""The card that shows a lab, an exercise, a brief or an incident, under Practice or in a lesson.

A lab's place in the course, difficulty and duration are in `card.yaml` in its folder, so that they
can change without a new version of the lab, and its drawing is `card.svg`. The other kinds
have theirs in `cards.yaml` and in the templates `pictures/KIND/SLUG.svg`. Whatever is missing gets
the default of its kind.
"""

import logging
import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from functools import cache
from pathlib import Path
from typing import Literal

import msgspec
import yaml
from django.template import TemplateDoesNotExist
from django.template.loader import render_to_string
from django.utils.safestring import mark_safe

from labs.pages.pictures import list_lab_folders

log = logging.getLogger(__name__)

Kind = Literal["lab", "exercise", "brief", "incident"]
MINUTES: dict[Kind, int] = {"lab": 30, "exercise": 60, "brief": 45, "incident": 20}  # the defaults


class Listing(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    lesson: str = ""  # the number of the lesson that prepares for it
    position: float = math.inf  # among the cards of that lesson
    difficulty: Literal["easy", "medium", "hard"] = "medium"
    minutes: int
    concepts: tuple[str, ...] = ()  # slugs; only exercises have them
    # Only labs have the rest.
    first_figures: tuple[str, ...] = ()  # which lead its menus; its page opens with the first
    replaced_figures: tuple[str, ...] = ()  # which no menu offers, although they still work


@dataclass(frozen=True, slots=True, kw_only=True)
class Card:
    kind: Kind
    slug: str
    url: str
    title: str
    summary: str
    lessons: Sequence[str] = ()  # those that it names itself
    state: str = ""  # empty until the student has started
    done: bool = False
    has_free_play: bool = False
    is_bug: bool = False  # of an exercise

    @property
    def label(self) -> str:
        return "Planted bug" if self.is_bug else self.kind.capitalize()

    @property
    def listing(self) -> Listing:
        default = Listing(lesson=next(iter(self.lessons), ""), minutes=MINUTES[self.kind])
        return listings()[self.kind].get(self.slug, default)

    @property
    def duration(self) -> str:
        minutes = self.listing.minutes
        return f"{minutes} min" if minutes < 120 else f"{round(minutes / 60)} hours"

    @property
    def drawing(self) -> str:
        return find_drawing(self.kind, self.slug)


def find_drawing(kind: Kind, slug: str) -> str:
    """Returns inline SVG. A template comes first, so that a site can replace any drawing."""
    try:
        return render_to_string(f"pictures/{kind}/{slug}.svg")
    except TemplateDoesNotExist:
        own = read_lab_drawing(slug) if kind == "lab" else ""
        return own or render_to_string(f"pictures/{kind}.svg")


@cache
def read_lab_drawing(slug: str) -> str:
    """Returns the lab's `card.svg` without an XML prolog, or "" if it has none."""
    try:
        text = (list_lab_folders()[slug][1] / "card.svg").read_text(encoding="utf-8")
    except KeyError, OSError, ValueError:
        return ""
    _, tag, rest = text.partition("<svg")
    return mark_safe(tag + rest)  # noqa: S308 (a lab is code, which the operator trusts)


@cache
def listings() -> dict[Kind, dict[str, Listing]]:
    written = yaml.safe_load(Path(__file__).with_suffix(".yaml").read_text(encoding="utf-8"))
    listed = msgspec.convert(written, dict[Kind, dict[str, Listing]])
    folders = list_lab_folders().items()
    labs = {slug: read_lab_listing(folder, lab.lessons) for slug, (lab, folder) in folders}
    own = {slug: listing for slug, listing in labs.items() if listing}
    return listed | {"lab": listed.get("lab", {}) | own}


def read_lab_listing(folder: Path, lessons: Sequence[str]) -> Listing | None:
    """Reads a lab's `card.yaml`. A faulty one is only logged, so Practice still opens."""
    file = folder / "card.yaml"
    defaults = {"lesson": next(iter(lessons), ""), "minutes": MINUTES["lab"]}
    try:
        # This loader reads every value as text, so that the lesson 8.10 does not become 8.1.
        written = yaml.load(file.read_text(encoding="utf-8"), yaml.BaseLoader)  # noqa: S506
        fields = defaults | (written or {})
        fields.pop("group", None)  # which a site's own labs may have from an earlier release
        return msgspec.convert(fields, Listing, strict=False)
    except FileNotFoundError:
        return None
    except (OSError, TypeError, ValueError, yaml.YAMLError, msgspec.ValidationError) as error:
        log.warning("%s cannot be read, so the lab's card shows the defaults: %s", file, error)
        return None


def in_course_order(cards: Iterable[Card]) -> list[Card]:
    """By lesson, then by position, then as they are listed. Cards without a lesson come last."""

    def place(card: Card) -> tuple[bool, list[int], float, int]:
        lesson = [int(part) for part in card.listing.lesson.split(".") if part.isdecimal()]
        slugs = [*listings()[card.kind], card.slug]
        return not lesson, lesson, card.listing.position, slugs.index(card.slug)

    return sorted(cards, key=place)

"""The chapters of the shop in their order, what is open in each, and our solutions."""

from functools import cache
from pathlib import Path
from typing import NamedTuple

import yaml

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.chapter import Chapter, list_settings
from labs.catalog.studio.design import Design, Document, read
from labs.catalog.studio.palette import COMPONENT_TYPES
from labs.studio.brief_text import parse_brief

FOLDER = Path(__file__).parent


class Open(NamedTuple):
    """What a design may use. Clients are on every board, so no chapter lists them."""

    parts: tuple[str, ...]
    settings: tuple[str, ...]


class Solution(Document, frozen=True, kw_only=True):
    """Our design of a chapter, and another that passes. Each cost says what it gives up."""

    reasons: str
    cost: str
    design: Design
    alternative_reasons: str
    alternative_cost: str
    alternative: Design


@cache
def list_chapters() -> tuple[Brief, ...]:
    """In the order of their lessons."""
    texts = (file.read_text(encoding="utf-8") for file in FOLDER.glob("chapters/*.yaml"))
    return tuple(sorted(map(parse_brief, texts), key=lambda brief: _get_chapter(brief).rank))


def list_earlier(brief: Brief) -> list[Brief]:
    """The chapters before this one."""
    rank = _get_chapter(brief).rank
    return [one for one in list_chapters() if _get_chapter(one).rank < rank]


def list_open(brief: Brief) -> Open:
    """What this chapter and the earlier ones have opened. Any other brief opens everything."""
    if not brief.chapter:
        return Open(tuple(COMPONENT_TYPES), tuple(list_settings()))
    chapters = [_get_chapter(one) for one in (*list_earlier(brief), brief)]
    return Open(
        tuple(part for chapter in chapters for part in chapter.parts),
        tuple(setting for chapter in chapters for setting in chapter.settings),
    )


@cache
def read_solution(slug: str) -> Solution:
    """Raises KeyError unless the slug is a chapter's."""
    file = {one.slug: FOLDER / "solutions" / f"{one.slug}.yaml" for one in list_chapters()}[slug]
    return read(yaml.safe_load(file.read_text(encoding="utf-8")), Solution)


def _get_chapter(brief: Brief) -> Chapter:
    if not brief.chapter:
        raise ValueError(f"The brief {brief.slug} is no chapter of the shop.")
    return brief.chapter

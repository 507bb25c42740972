"""The briefs of the course, and a design that meets each. No browser gets these designs."""

from functools import cache
from pathlib import Path

import yaml

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Component, Design, read_design
from labs.catalog.studio.free_play import FIRST_DESIGN, FREE_PLAY
from labs.studio import shop
from labs.studio.brief_text import parse_brief
from labs.studio.dealt.pools import PRACTICE_SLUG, PRACTICE_TITLE

FOLDER = Path(__file__).parent


@cache
def briefs() -> dict[str, Brief]:
    """By slug, in the order of their files; then the shop's chapters, and free play last."""
    files = sorted(FOLDER.glob("briefs/*.yaml"))
    written = (parse_brief(file.read_text(encoding="utf-8")) for file in files)
    return {brief.slug: brief for brief in (*written, *shop.list_chapters(), FREE_PLAY)}


def list_titles() -> dict[str, str]:
    """By slug, for everything that has a card: these briefs, and the one dealt for practice."""
    return {slug: brief.title for slug, brief in briefs().items()} | {PRACTICE_SLUG: PRACTICE_TITLE}


def list_standalone() -> list[str]:
    """The slugs of the briefs that are neither free play nor a chapter of the shop."""
    return [slug for slug, one in briefs().items() if one != FREE_PLAY and not one.chapter]


def starter(brief: Brief) -> Design:
    """What is on the board at first."""
    if brief == FREE_PLAY:
        return FIRST_DESIGN
    if brief.chapter:
        return shop.make_start(brief)
    people = Component(id="people", part="people", name="Clients", region=brief.users[0].region)
    return Design(boxes=(people,))


@cache
def reference(slug: str) -> Design:
    """Raises KeyError for an unknown brief."""
    if briefs()[slug].chapter:
        return shop.read_solution(slug).design
    file = FOLDER / "references" / f"{briefs()[slug].slug}.yaml"
    return read_design(yaml.safe_load(file.read_text(encoding="utf-8")))

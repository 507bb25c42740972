"""The design document: how a student's shop grew, from the chapters that they have passed."""

from __future__ import annotations

from typing import Any

from academy.studio import board, briefs
from academy.studio.chapters.changes import list_changes
from academy.studio.chapters.shops import Chapter, Shop, read_shop
from academy.studio.models import FirstPass
from labs.catalog.studio.design import read_design


def describe_document(user: Any) -> dict[str, Any]:
    """A design under embargo cannot be exported, so its chapter is left out for that time."""
    shop = read_shop(user)
    embargoed = [
        chapter
        for chapter in shop.passed
        if chapter.is_graded and briefs.why_embargoed(user, chapter.brief.slug)
    ]
    sections = [
        describe_section(shop, chapter, chapter.passed)
        for chapter in shop.chapters
        if chapter.passed and chapter not in embargoed
    ]
    return {
        "shop": shop,
        "author": "" if not sections else user.get_full_name(),
        "sections": sections,
        "embargoed": embargoed,
        "budget_max": max((one["verdict"]["budget_dollars"] for one in sections), default=1),
    }


def describe_section(shop: Shop, chapter: Chapter, passed: FirstPass) -> dict[str, Any]:
    design = read_design(passed.drawing)
    return {
        "chapter": chapter,
        "verdict": passed.verdict,
        "board": board.calm(board.picture(chapter.brief.title, passed.drawing, chapter.brief)),
        "changes": list_changes(shop.find_start(chapter), design),
    }

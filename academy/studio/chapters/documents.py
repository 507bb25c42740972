"""The design document of a student's shop: its requirements, decisions and known risks."""

from typing import Any

from academy.studio import board
from academy.studio.chapters.changes import list_changes
from academy.studio.chapters.risks import list_risks
from academy.studio.chapters.shops import Chapter, Shop, read_shop
from academy.studio.models import FirstPass
from labs.catalog.studio.brief import Brief
from labs.catalog.studio.design import Design, read_design
from labs.studio.shop import read_solution
from labs.users import AnyUser

CHANGES_MAX = 6
WIRING = ("Connect ", "Remove the wire ")


def describe_document(user: AnyUser) -> dict[str, Any]:
    shop = read_shop(user)
    sections = [
        describe_section(shop, chapter, chapter.passed)
        for chapter in shop.chapters
        if chapter.passed
    ]
    return {
        "shop": shop,
        "author": user.get_full_name() if sections and user.is_authenticated else "",
        "sections": sections,
        "demands": list_demands(sections[-1]["chapter"].brief) if sections else [],
        "risks": list_risks(shop, sections[-1]["chapter"]) if sections else [],
        "budget_max": max((one["verdict"]["budget_dollars"] for one in sections), default=1),
    }


def describe_section(shop: Shop, chapter: Chapter, passed: FirstPass) -> dict[str, Any]:
    design = read_design(passed.drawing)
    return describe_design(chapter, passed) | {
        "changes": summarise(list_changes(shop.find_origin(chapter, design), design)),
        "alternative": describe_alternative(chapter, design),
    }


def describe_design(chapter: Chapter, passed: FirstPass) -> dict[str, Any]:
    """The drawing has none of the editor's warnings."""
    sketch = board.calm(board.sketch(chapter.brief.title, passed.drawing, chapter.brief))
    bill = {"days": [], **{name: passed.verdict[name] for name in ("cost_dollars", "boxes")}}
    return {"chapter": chapter, "verdict": passed.verdict, "board": sketch | {"verdict": bill}}


def summarise(changes: list[str]) -> list[str]:
    """The drawing shows the wires, so a long list leaves them out."""
    is_long = len(changes) > CHANGES_MAX
    return [one for one in changes if not (is_long and one.startswith(WIRING))]


def list_demands(brief: Brief) -> list[str]:
    """The scenarios, each with the load that it adds."""
    demands = []
    for day in brief.public().days:
        surges = (one for one in day.incidents if one.what in ("spike", "flood"))
        loads = [f", at {one.times} times the peak" for one in surges]
        demands.append((day.title or day.name) + "".join(loads))
    return demands


def describe_alternative(chapter: Chapter, design: Design) -> str:
    """Of our two designs, the one that is further from the student's."""
    solution = read_solution(chapter.brief.slug)
    ideas = [
        (solution.alternative, solution.alternative_reasons, solution.alternative_cost),
        (solution.design, solution.reasons, solution.cost),
    ]
    _, reasons, cost = max(ideas, key=lambda idea: len(list_changes(design, idea[0])))
    return f"{reasons} {cost}".strip()

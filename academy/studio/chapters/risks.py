"""The known risks of a student's shop, from its last pass and the chapters that are still ahead."""

from collections.abc import Iterator
from typing import Any

from academy.studio.chapters.shops import Chapter, Shop
from labs.catalog.studio.design import Design, read_design
from labs.engine.faults import words

UTILISATION_PERCENT_MAX = 85


def list_risks(shop: Shop, chapter: Chapter) -> list[str]:
    assert chapter.passed
    verdict, ahead = chapter.passed.verdict, shop.chapters[chapter.number :]
    untested = [one.brief.chapter.survives for one in ahead if one.brief.chapter]
    return [
        *describe_outages(verdict, chapter.brief.objectives.availability_percent),
        *describe_bottlenecks(verdict),
        *describe_lone_machines(read_design(chapter.passed.drawing)),
        *([f"It has not been tested against {words(untested[:3])}."] if untested else []),
        *([f"The tests assume: {assumed}"] if (assumed := chapter.brief.not_judged) else []),
    ]


def describe_outages(verdict: dict[str, Any], objective_percent: float) -> Iterator[str]:
    """A scenario may allow more errors than an ordinary day."""
    for day in verdict["days"]:
        if day["availability_percent"] < objective_percent:
            failed = 100 - day["availability_percent"]
            yield f"In “{day['title']}”, {failed:.0f} % of the requests fail."


def describe_bottlenecks(verdict: dict[str, Any]) -> Iterator[str]:
    """A verdict of an earlier release has no loads."""
    for box in verdict["boxes"]:
        loads = ((day.get("loads", {}).get(box["id"]), day["title"]) for day in verdict["days"])
        peaks = [(load["peak_percent"], title) for load, title in loads if load]
        peak, title = max(peaks, default=(0, ""))
        if peak >= UTILISATION_PERCENT_MAX and box["part"] not in ("provider", "queue"):
            yield f"{box['name']} has no headroom in “{title}”, where it reaches {peak} %."


def describe_lone_machines(design: Design) -> Iterator[str]:
    counted = (one for one in design.boxes if one.part in ("service", "fleet", "cache", "workers"))
    if lone := [one.title for one in counted if one["machines"] == 1]:
        yield f"{words(lone)} {'runs' if len(lone) == 1 else 'each run'} on a single machine."

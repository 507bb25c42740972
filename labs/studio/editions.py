"""Editions of a brief: what a later one demands anew, and what an assignment keeps of its own."""

from msgspec import UNSET

from labs.catalog.studio.brief import Brief

# The chapters of the shop's first edition are stored without their `start_percent`.
FIRST_START_PERCENTS = {
    f"shop-{number}": percent
    for number, percent in enumerate((25, 33, 37, 40, 41, 42, 35, 33, 42, 40, 42))
}


def get_start_percent(brief: Brief) -> int:
    """The judge's mark of the design that this edition of a chapter hands out, or else 0."""
    if brief.chapter and brief.chapter.start_percent is not UNSET:
        return brief.chapter.start_percent
    return FIRST_START_PERCENTS.get(brief.slug, 0)


def list_new_demands(then: Brief, now: Brief) -> list[str]:
    """Each completes "The brief demands". The board offers the settings that meet one only for
    a brief that has it.
    """
    earlier = _list_demands(then)
    return [demand for demand in _list_demands(now) if demand not in earlier]


def _list_demands(brief: Brief) -> list[str]:
    incidents = (incident.what for day in brief.days for incident in day.incidents)
    demands = {
        "that each write is stored once": brief.objectives.no_duplicates,
        "that each customer is charged once": any(one.charges for one in brief.providers),
        "that each stored write is charged": brief.objectives.no_partial_writes,
        "that no shard has two leaders": brief.objectives.no_split_brain,
        "that a design survives a network partition": any(
            one.startswith("cut-") for one in incidents
        ),
    }
    return [demand for demand in demands if demands[demand]]

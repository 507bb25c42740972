"""What a later edition of a brief demands that a design for an earlier one could not know of."""

from __future__ import annotations

from labs.catalog.studio.brief import Brief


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
        "that no shard has two leaders": brief.objectives.no_split_brain,
        "that a design survives a network partition": any(
            one.startswith("cut-") for one in incidents
        ),
    }
    return [demand for demand in demands if demands[demand]]

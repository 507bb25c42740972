"""What the price of a component is made of, as far as the drawing tells."""

from typing import Any

from labs.catalog.studio.brief import Brief
from labs.catalog.studio.cluster import price_of, workers_of
from labs.catalog.studio.design import Component
from labs.catalog.studio.placement import WITNESS, placements_of
from labs.engine.faults import words
from labs.parts import pricing


def quote(component: Component, brief: Brief) -> dict[str, Any]:
    """`rent`: dollars a month for all cells, with the fewest machines of a fleet."""
    placements = placements_of(component, brief)
    witnesses = [price_of(one, 0) for one in placements if one.role == WITNESS]
    price, cores = (
        price_of(placements[0], workers_of(component, brief)),
        workers_of(component, brief),
    )
    count = component["machines"] if component.part == "fleet" else len(placements)
    count -= len(witnesses)
    each = price.hour_microdollars * pricing.MONTH_HOURS / 10**6
    rent, said = count * round(each * brief.scale), []
    if rent:
        what = component.type.rented or f"{count} machine{'s' * (count > 1)} of {cores} cores"
        cells = f" (${count * each:,.2f}) in each of {brief.scale:,} cells" * (brief.scale > 1)
        least = "at least " * (component.part == "fleet")
        said.append(f"Its rent is {least}${rent:,} a month, busy or idle: {what}{cells}.")
    if witnesses:
        each = witnesses[0].hour_microdollars * pricing.MONTH_HOURS / 10**6
        extra = len(witnesses) * round(each * brief.scale)
        said.append(f"A witness for each shard adds ${extra:,}.")
        rent += extra
    at_work = pricing.FUNCTION_SECOND_NANODOLLARS * 3600 / 10**9
    may_answer = component.role not in ("cache", "workers")
    rates = {
        "for a million requests": price.request_nanodollars / 1000,
        "more for a million writes": price.write_nanodollars / 1000,
        "for an hour at work": at_work * (component.part == "functions"),
        "a month for a stored GB": price.stored_byte_picodollars / 1000,
        "for a GB that it sends straight to users": price.byte_picodollars / 1000 * may_answer,
    }
    uses = [f"${rate:.3f}".removesuffix("0") + f" {use}" for use, rate in rates.items() if rate]
    if uses:
        said.append(f"Use costs {'about ' * (component.part == 'cdn')}{words(uses)}.")
    return {"rent": rent, "text": " ".join(said) or "It costs you nothing."}

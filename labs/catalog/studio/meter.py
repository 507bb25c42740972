"""The usage of a server so far, and what a month of such usage costs for all cells."""

import msgspec

from labs.catalog.studio.brief import HOURS, Brief
from labs.parts import pricing
from labs.parts.servers.server import LOOK_US

DAY_US = HOURS * 3600 * 10**6
ITEMS = ("rent", "its requests", "bytes sent to people", "time at work", "storage")  # of a bill
LOOKS_PER_S = 10**6 // LOOK_US


class Meter(msgspec.Struct, frozen=True, array_like=True):
    """Totals. `busy_percent` is the sum over all looks; `held_us` is the time that
    the functions of one cell are paid for.
    """

    looks: int = 0
    rented_looks: int = 0
    busy_percent: int = 0
    requests: int = 0
    writes: int = 0
    hits: int = 0
    dropped: int = 0
    late: int = 0
    sent_bytes: int = 0
    written_bytes: int = 0
    held_us: int = 0

    def plus(self, counts: dict[str, int]) -> Meter:
        sums = {name: getattr(self, name) + count for name, count in counts.items() if count}
        return msgspec.structs.replace(self, **sums)


def daily(amount: int, looks: int, brief: Brief) -> int:
    """What so many requests or bytes in so many looks come to in a real day of the whole system."""
    return amount and amount * brief.requests_each() * DAY_US // ((looks or 1) * LOOK_US)


def month_bill(
    price: pricing.Price, meter: Meter, stored_bytes: int, brief: Brief
) -> dict[str, int]:
    """Dollars for each of ITEMS. Time is paid for once in a cell, whatever the sample."""
    picodollars = (
        price.hour_microdollars * meter.rented_looks * LOOK_US // 3600 // brief.sample,
        1000
        * (price.request_nanodollars * meter.requests + price.write_nanodollars * meter.writes),
        price.byte_picodollars * meter.sent_bytes,
        pricing.FUNCTION_SECOND_NANODOLLARS * meter.held_us // 1000 // brief.sample,
    )
    looks = meter.looks  # most items are zero
    month = [one and daily(one, looks, brief) * pricing.MONTH_HOURS // HOURS for one in picodollars]
    month.append(price.stored_byte_picodollars * stored_bytes)
    dollars = [one and (one + 10**12 // 2) // 10**12 for one in month]
    return dict(zip(ITEMS, dollars, strict=True))

"""The entries that these experiments add to the lab's tables."""

from typing import Any

from labs.catalog.tradeoffs.foundations import checkout, distance, fleet, lamps, spares
from labs.engine.regions import PLACES

SETUPS = {
    "fleet": fleet.setup,
    "spares": spares.setup,
    "lamps": lamps.setup,
    "checkout": checkout.setup,
    "distance": distance.setup,
}
LIMITS = {
    "fleet": fleet.FleetExperiment.limits,
    "rush": fleet.RushExperiment.limits,
    "spares": spares.SparesExperiment.limits,
    "lamps": lamps.LampsExperiment.limits,
    "checkout": checkout.CheckoutExperiment.limits,
    "distance": distance.DistanceExperiment.limits,
}
ROWS: dict[str, Any] = {
    "trips": list[spares.Trip],
    "lamp_sales": list[lamps.LampSale],
    "checkouts": list[checkout.Checkout],
    "transfers": list[distance.Transfer],
}
CONSTANTS: dict[str, Any] = {
    "fleet": {"queue_max": fleet.QUEUE_MAX, "base_price": fleet.BASE_PRICE},
    "spares": {
        "services": [{"id": id, **service._asdict()} for id, service in spares.SERVICES.items()],
        "hours": spares.HOURS,
        "hop_us": 2 * spares.LINK.latency_us,
    },
    "lamps": {"cities": lamps.CITIES, "buyers": lamps.BUYERS, "count": lamps.LAMPS},
    "checkout": {
        "calls_ms": {
            id: ms + checkout.LINK.latency_us // 500 for id, ms in checkout.WORK_MS.items()
        },
        "orders": checkout.ORDERS,
    },
    "distance": {
        "places": {site: PLACES[site] for site in distance.SITES},
        "homes": distance.HOMES,
        "fair_ms": distance.FAIR_MS,
    },
}
NOTES = (
    ("shop_closed", "", "Every order was lost"),
    ("spare_took_over", "", "A spare took over, and no order was lost"),
    ("queues_drained", "", "The queues are empty"),
    ("moved_to_sydney", "", "The server answered from Sydney"),
    ("placed_fairly", "", f"Every page loaded within {distance.FAIR_MS} ms"),
)

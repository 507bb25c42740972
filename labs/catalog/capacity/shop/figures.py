"""The figures of the shop's experiments."""

from labs.catalog.capacity.shop import sale, tail
from labs.engine.figures import Figure, readout, slider

SHOP_FIGURES = (
    Figure(
        name="slow-customers",
        title="The customers whom the mean hides",
        task="Drag the marker to find the slowest customers. Can you bring the p99 below 1 s?",
        alt="Small and big baskets queue for separate workers. Below them, a hundred customers "
        "are lined up by their latency.",
        scenario=tail.TOPIC,
        controls=(
            slider(
                "small",
                "Workers for small baskets",
                {count: f"{count} of {tail.WORKERS}" for count in range(1, tail.WORKERS)},
                tail.Shoppers.defaults["small"],
                action="divide_workers",
                arg="small",
            ).put_in_picture(),
            slider(
                "percentile",
                "Percentile",
                {rank: f"p{rank}" for rank in range(1, 101)},
                tail.Shoppers.defaults["percentile"],
                action="read_percentile",
                arg="percentile",
            ).put_in_picture(),
        ),
        numbers=(
            readout("mean", "Mean latency", "s", decimals=2, drawn=True),
            readout("p99", "p99 latency", "s", decimals=2, drawn=True),
            readout("marked", "Latency at the marker", "s", decimals=2, drawn=True),
        ),
        moments={"open_shop": "shop opens", "round_ended": "round over", "error-budget": ""},
        status="none",
    ),
    Figure(
        name="budget",
        title="Spend a budget on the bottleneck",
        task="Start the sale, and drag the handles. Can you serve everybody within the budget?",
        alt="An order keeps a web worker while it queues for a database core, and then for a "
        "payment connection.",
        scenario=sale.TOPIC,
        controls=tuple(
            slider(
                resource.id,
                resource.label,
                {units: str(units) for units in range(1, sale.UNITS_MAX + 1)},
                resource.first,
                action="rent",
                arg="units",
                args={"resource": resource.id},
            ).put_in_picture()
            for resource in sale.RESOURCES
        ),
        numbers=(
            readout("lost", "Customers turned away", drawn=True),
            readout("cost", "Cost a day", "$", drawn=True),
        ),
        moments={"start_sale": "sale begins", "round_ended": "{lost} lost", "error-budget": ""},
        status="none",
    ),
)

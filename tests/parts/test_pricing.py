"""The bill against the price lists it names."""

import pytest

from labs.parts import pricing

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("price", "requests", "size_bytes", "dollars"),
    [
        (pricing.SERVER, 0, 0, 59),  # $0.0816 an hour
        (pricing.BALANCER, 0, 0, 16),  # $0.0225 an hour
        (pricing.get_edge_price("na"), 0, 10**9, 0.085 * pricing.MONTH_S),  # a gigabyte each second
        (pricing.get_edge_price("ap"), 0, 10**9, 0.114 * pricing.MONTH_S),
        (
            pricing.get_edge_price("na"),
            10_000,
            0,
            0.01 * pricing.MONTH_S,
        ),  # ten thousand requests each second
        (pricing.NAME_SERVER, 1_000_000, 0, 0.4 * pricing.MONTH_S),  # a million each second
    ],
)
def test_a_month_costs_what_the_price_list_says(price, requests, size_bytes, dollars):
    assert pricing.estimate_month_dollars(price, requests, size_bytes, 1_000_000) == pytest.approx(
        dollars
    )


def test_the_same_traffic_over_a_longer_span_costs_less_a_month():
    once = pricing.estimate_month_dollars(pricing.get_edge_price("na"), 0, 10**9, 1_000_000)
    assert pricing.estimate_month_dollars(
        pricing.get_edge_price("na"), 0, 10**9, 5_000_000
    ) == pytest.approx(once / 5, 1e-4)

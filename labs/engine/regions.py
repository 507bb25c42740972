"""Round-trip times between regions, as a provider publishes them, and where the regions are.

Source of the times: IBM Cloud, "Network latency dashboards" for VPC, inter-region averages of 17
August to 15 September 2024 and inter-zone averages of the same weeks in Dallas (about 2 ms between
zones, 0.1 ms within one). Milliseconds, row to column; the two directions were measured apart and
differ a little. Source of the places: GeoNames (geonames.org, CC BY 4.0), the middle of each city.

That table has no African region, so the row and the column of Johannesburg come from Microsoft,
"Azure network round-trip latency statistics", medians of the 30 days up to 2 July 2026. They are
the times of South Africa North from and to the nearest Azure region that the source lists: South
Central US, Canada Central, East US, Germany West Central, UK South, France South (for Madrid),
Japan West, Australia East, Japan East and Brazil South.
"""

from functools import cache

from labs.engine.network import LinkSpec

NAMES = (
    "dallas",
    "toronto",
    "washington",
    "frankfurt",
    "london",
    "madrid",
    "osaka",
    "sydney",
    "tokyo",
    "sao-paulo",
    "johannesburg",
)
PLACES = {  # name, degrees to the east and to the north
    "dallas": ("Dallas", -96.8, 32.8),
    "toronto": ("Toronto", -79.4, 43.7),
    "washington": ("Washington", -77.0, 38.9),
    "frankfurt": ("Frankfurt", 8.7, 50.1),
    "london": ("London", -0.1, 51.5),
    "madrid": ("Madrid", -3.7, 40.4),
    "osaka": ("Osaka", 135.5, 34.7),
    "sydney": ("Sydney", 151.2, -33.9),
    "tokyo": ("Tokyo", 139.7, 35.7),
    "sao-paulo": ("São Paulo", -46.6, -23.5),
    "johannesburg": ("Johannesburg", 28.0, -26.2),
}
ROUND_TRIP_MS = {
    "dallas": (0, 34, 31, 123, 113, 117, 150, 185, 143, 145, 242),
    "toronto": (34, 0, 19, 92, 82, 109, 169, 215, 161, 130, 230),
    "washington": (32, 20, 0, 91, 76, 88, 173, 214, 166, 118, 220),
    "frankfurt": (123, 93, 91, 0, 13, 29, 232, 250, 228, 197, 165),
    "london": (113, 82, 75, 13, 0, 27, 244, 261, 242, 187, 163),
    "madrid": (121, 109, 90, 29, 27, 0, 259, 275, 256, 207, 157),
    "osaka": (151, 168, 175, 232, 244, 258, 0, 122, 9, 292, 238),
    "sydney": (186, 214, 216, 250, 261, 275, 122, 0, 115, 327, 275),
    "tokyo": (143, 162, 166, 231, 242, 257, 9, 115, 0, 284, 248),
    "sao-paulo": (146, 130, 119, 198, 187, 205, 290, 328, 285, 0, 323),
    "johannesburg": (243, 230, 220, 165, 163, 157, 241, 269, 248, 321, 0),
}
ZONE_ROUND_TRIP_US = 2_000  # between two zones of one region
LOCAL_ROUND_TRIP_US = 100  # within one zone
# mean of the tail, as a share of the latency: our choice, since the source gives averages alone
JITTER_PERMILLE = 20


def one_way_us(src: str, dst: str) -> int:
    """Half a round trip between two regions; between two zones for the same one. Raises KeyError
    for an unknown region.
    """
    if src == dst:
        return ZONE_ROUND_TRIP_US // 2
    return ROUND_TRIP_MS[src][NAMES.index(dst)] * 500


@cache
def link(src: str, dst: str) -> LinkSpec:
    """The link between machines of two regions."""
    latency_us = one_way_us(src, dst)
    return LinkSpec(latency_us=latency_us, jitter_us=latency_us * JITTER_PERMILLE // 1000)

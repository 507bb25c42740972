"""The client of each experiment, and the names under which the browser reads their data."""

from typing import Any

from labs.catalog.caching.shop import crowd, race, sale, shelf
from labs.catalog.caching.shop.nodes import NEW_PRICE, OLD_PRICE, ShopClient
from labs.engine.appearance import style_notes

SHOP_CLIENTS: dict[str, type[ShopClient]] = {
    "sale": sale.SaleClient,
    "race": race.RaceClient,
    "shelf": shelf.ShelfClient,
    "crowd": crowd.CrowdClient,
}
SHOP_ROWS: dict[str, Any] = {
    "purchases": list[sale.Purchase],
    "sales": list[sale.Sale],
    "races": list[race.Race],
    "visits": list[shelf.Visit],
    "waiters": list[crowd.Waiter],
    "stampede": crowd.Stampede,
    "stampedes": list[crowd.Stampede],
}
SHOP_CONSTANTS: dict[str, Any] = {
    "old_price": OLD_PRICE,
    "new_price": NEW_PRICE,
    "customers": sale.CUSTOMERS,
    "stale_goal": sale.STALE_GOAL,
    "reads_goal": sale.READS_GOAL,
    "steps": race.STEPS,
    "products": shelf.PRODUCTS,
    "slots": shelf.SLOTS,
    "round": len(shelf.QUEUE),
    "crowd_max": crowd.CROWDS[-1],
    "stride": crowd.STRIDE,
    "noticed_us": crowd.NOTICED_US,
}
SHOP_NOTES = style_notes(
    ("sale_ended", "", "{stale} of the customers overpaid, and {reads} needed the database"),
    ("ttl_balanced", "", "The TTL kept both stale reads and database reads low"),
    ("fresh_and_cheap", "", "Nobody overpaid, and the database had few reads"),
    ("race_ended", "", "Ben sees a price of ${price}"),
    ("stayed_stale", "", "The cache kept the old price"),
    ("stale_despite_lease", "", "The cache kept the old price, although it uses leases"),
    ("late_store_won", "", "Ana stored the old price after the invalidation"),
    ("late_store_rejected", "", "The cache rejected Ana's old price"),
    ("cache_full", "", "The cache is full, so choose what to evict for the {product}"),
    ("evicted", "", "The {product} was evicted"),
    ("lru_thrashed", "", f"LRU has missed {shelf.STREAK} times in a row"),
    ("round_ended", "", "{misses} of the customers had to wait for the database"),
    ("optimum_matched", "", "No policy could have had fewer misses"),
    ("paid", "", "Ana's payment took {seconds} seconds"),
    ("query_shared", "", "The whole crowd waited for one query"),
    ("nobody_waited", "", "Nobody in the crowd noticed the expiry"),
)

"""The figures of the shop's experiments, whose pictures are their controls."""

from labs.catalog.caching.config import EXPIRE, INVALIDATE, NONE, WHILE_REVALIDATE
from labs.catalog.caching.settings import RATE, REFRESH, TTL, WRITES
from labs.catalog.caching.shop.crowd import CROWDS
from labs.catalog.caching.switches import LEASES, SINGLE_FLIGHT
from labs.engine.figures import Figure, readout, toggle

TTLS = {seconds * 1000: f"{seconds} s" for seconds in (1, 2, 3, 4, 8, 12)}
SHOP_FIGURES = (
    Figure(
        name="old-price",
        title="Who gets the old price?",
        task="Cut the price. Can you keep both stale reads and database reads low?",
        alt="A phone, a cache with a dial for its TTL, and a database each show a price. Below "
        "them is the price that each customer paid, and a chart has a point for each try.",
        scenario="sale",
        controls=(
            TTL.control("ttl", options=TTLS).put_in_picture(),
            WRITES.control(
                "writes", "Invalidate", {EXPIRE: "Off", INVALIDATE: "On"}, kind="toggle"
            ).put_in_picture(),
        ),
        numbers=(
            readout("overpaid", "Customers who overpaid", drawn=True),
            readout("fetches", "Database reads", drawn=True),
        ),
        moments={"start_sale": "price cut", "sale_ended": "{stale} overpaid"},
        status="none",
    ),
    Figure(
        name="race",
        title="A read races a write",
        task="Drag the four steps into an order that leaves the old price in the cache.",
        alt="Four steps run from top to bottom, between the database's price on the left and the "
        "cache's on the right. Ben reads the price after the last step.",
        scenario="race",
        controls=(LEASES.control().put_in_picture(),),
        numbers=(readout("price", "The price that Ben sees", drawn=True),),
        moments={"order_steps": "new order", "race_ended": "Ben sees ${price}"},
        status="none",
    ),
    Figure(
        name="shelf",
        title="Be the eviction policy",
        task="Tap products to request them, and choose what to evict. Can you beat LRU?",
        alt="A database has five products, and your cache has room for three. A table shows each "
        "request as a hit or a miss for you, for LRU and for the optimum.",
        scenario="shelf",
        controls=(
            toggle(
                "customers", "Customer queue", "off", "on", "off", action="set_queue", arg="state"
            ).put_in_picture(),
        ),
        numbers=(
            readout("yours", "Your misses", drawn=True),
            readout("lru", "LRU's misses", drawn=True),
            readout("avoidable", "Your misses beyond the optimum's", drawn=True),
        ),
        moments={
            "request_product": "{product}",
            "evict_product": "{product} evicted",
            "cache_full": "cache full",
            "round_ended": "{misses} missed",
        },
        status="none",
    ),
    Figure(
        name="crowd",
        title="A hot key expires",
        task="Let the cached page expire. Can the largest crowd get through without waiting?",
        alt="A crowd reads one page from a cache. Shoppers who miss join the database's queue, "
        "ahead of Ana's payment. A chart shows who waited in each try.",
        scenario="crowd",
        controls=(
            RATE.control(
                "crowd", "Crowd", {size: f"{size} shoppers" for size in CROWDS}
            ).put_in_picture(),
            SINGLE_FLIGHT.control().put_in_picture(),
            REFRESH.control(
                "refresh", "Serve stale", {NONE: "Off", WHILE_REVALIDATE: "On"}, kind="toggle"
            ).put_in_picture(),
        ),
        numbers=(
            readout("sent", "Queries for the page", drawn=True),
            readout("delayed", "Shoppers who waited", drawn=True),
            readout("payment", "Ana's wait", "s", decimals=1, drawn=True),
        ),
        moments={
            "expire_hot_key": "expired",
            "evict_hot_key": "evicted",
            "paid": "Ana paid: {seconds} s",
        },
        status="none",
    ),
    Figure(
        name="collapse",
        title="A stampede that never ends",
        task="Shoppers give up after a second. Can you make the shop collapse, and then revive it?",
        picture="crowd",
        alt="A crowd reads one page from a cache. The database's queue also holds the queries of "
        "shoppers who have given up, and a bar shows how many shoppers get the page.",
        scenario="crowd",
        parameters={"timeout_ms": 1_000, "rate_per_s": 30, "queue_max": 20},
        controls=(
            RATE.control(
                "crowd", "Crowd", {size: f"{size} a second" for size in (1, *CROWDS)}
            ).put_in_picture(),
        ),
        numbers=(
            readout("outage", "Time without the page", "s", drawn=True),
            readout("served", "Shoppers who get the page", "%", drawn=True),
            readout("backlog", "Queries at the database", drawn=True),
        ),
        show={"collapse": True},
        moments={"expire_hot_key": "expired", "paid": "Ana paid: {seconds} s"},
        status="none",
    ),
)

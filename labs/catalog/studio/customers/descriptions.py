"""Puts a shop into words: a row for each component, with all that can decide the outcome."""

from collections.abc import Iterator

from labs.catalog.studio.customers.reasoning import name_kinds
from labs.catalog.studio.customers.shops import (
    KINDS,
    ORDER,
    PAGE,
    TIMEOUT_MS,
    WORK_MS,
    Kinds,
    Shop,
)
from labs.catalog.studio.palette import MAJORITY, THREADS_PER_CORE
from labs.engine.measures import listed

COLUMNS = ("Component", "Called by", "Wire", "Settings")
type Row = tuple[str, str, str, str]


def describe_shop(shop: Shop, has_zones: bool) -> Iterator[Row]:
    def place(zones: str) -> str:
        return f" in zone{'s' * (len(zones) > 1)} {listed(zones)}" if has_zones else ""

    key = "Each order has an idempotency key." if shop.has_key else "No idempotency keys."
    rates = f"{shop.pages_per_s} pages and {shop.orders_per_s} orders a second."
    yield "Customers", "", "", f"{rates} {key}" if shop.payment else rates
    checks = "Has health checks" if shop.has_checks else "No health checks"
    yield "Load balancer", "Customers", "", f"{checks}. Picks a machine at random."
    machines = f"{count(shop.machines, 'machine')}{place(shop.machine_zones)}"
    size = f"{shop.cores} cores and {shop.cores * THREADS_PER_CORE} threads"
    each = "each with" if shop.machines > 1 else "with"
    work = f"A request takes {WORK_MS} ms of a core."
    yield "Shop", "Load balancer", describe_retries(shop), f"{machines}, {each} {size}. {work}"
    if shop.has_cache:
        holds = "Holds every page. Without it, pages go to their database."
        yield "Cache", "Shop", "pages", f"1 machine{place(shop.cache_zone)}. {holds}"
    cores, zones = f"{shop.database_cores} cores", shop.replica_zones
    machines = f"1 machine{place(zones)}, with {cores}."
    if shop.followers:
        followers = f"{count(shop.followers, 'follower')}{place(zones[1:])}"
        machines = f"A leader{place(zones[0])} and {followers}, each with {cores}."
    facts = (machines, *describe_replication(shop), describe_work(shop, shop.stored))
    yield "Database", "Shop", name_kinds(shop.stored), " ".join(facts)
    if kinds := shop.stored_apart:
        machine = f"1 machine{place(shop.second_zone)}, with {cores}."
        yield (
            "Second database",
            "Shop",
            name_kinds(kinds),
            f"{machine} {describe_work(shop, kinds)}",
        )
    yield from describe_provider(shop)


def count(number: int, noun: str) -> str:
    return f"{number} {noun}{'s' * (number > 1)}"


def describe_retries(shop: Shop) -> str:
    return "; ".join(
        f"{kind}s: {count(attempts, 'attempt')}, timeout {timeout_ms:,} ms"
        for kind, (attempts, timeout_ms) in shop.retries.items()
        if (attempts, timeout_ms) != (1, TIMEOUT_MS)
    )


def describe_work(shop: Shop, kinds: Kinds) -> str:
    if kinds == KINDS:
        return f"A page takes {shop.page_ms} ms of a core, and an order {shop.order_ms} ms."
    return (
        f"{'A page' if PAGE in kinds else 'An order'} takes {shop.data_ms[kinds[0]]} ms of a core."
    )


def describe_replication(shop: Shop) -> Iterator[str]:
    if shop.followers:
        mode = "Synchronous" if shop.is_synchronous else "Asynchronous"
        witness = ", with a witness" * shop.witnesses
        failover = f"Failover by {shop.failover}{witness}."
        yield failover if shop.failover == MAJORITY else f"{mode} replication. {failover}"
    if shop.followers and PAGE in shop.stored:
        yield "All share the pages." if shop.reads_followers else "Only the leader answers pages."
    if shop.payment == "queued":
        yield "Has a transactional outbox." if shop.has_outbox else "No outbox."


def describe_provider(shop: Shop) -> Iterator[Row]:
    timeout, takes = f"timeout {shop.provider_timeout_ms:,} ms", f"Takes {shop.provider_ms} ms."
    if shop.suggested:
        wire = f"{name_kinds(shop.suggested)}; {timeout}; {'no ' * (not shop.has_fallback)}fallback"
        yield shop.provider, "Shop", wire, f"An optional provider. {takes}"
    elif shop.payment == "direct":
        yield shop.provider, "Shop", f"{ORDER}s; {timeout}", f"Charges the card. {takes}"
    elif shop.payment:
        yield "Queue", "Shop", f"{ORDER}s", "Delivers a job again if it fails."
        yield "Workers", "Queue", "", ""
        yield shop.provider, "Workers", timeout, f"Charges the card. {takes}"

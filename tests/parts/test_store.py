"""A cache whose keys expire, and replicas that are behind by the way to them."""

import pytest

from labs.engine.testing import RecordingContext, receive
from labs.parts.calls.rpc_client import Call
from labs.parts.messages import OK, Reply, Request
from labs.parts.storage.cache import Cache, CacheConfig
from labs.parts.storage.store import Change, Store, StoreConfig

pytestmark = pytest.mark.quick

TTL_US = 1_000_000


def cache(**settings):
    config = CacheConfig(
        role="cache", workers=("w1",), keeps=("page",), writes=("order",), ttl_us=TTL_US, **settings
    )
    node, ctx = Cache(config), RecordingContext("cache", ())
    node.rewire((Call(servers=("store",)),))
    node.on_start(ctx)
    return node, ctx


def ask(node, ctx, key, kind="page"):
    """Whether the cache answers alone. If not, the store does."""
    receive(node, ctx, "service", Request(1, 1, 1, kind, key))
    node.on_timer("w1", ctx)
    dst, body = ctx.taken()[-1]
    if dst == "service":
        return True
    receive(node, ctx, "store", Reply(1, body.id, body.attempt, OK))
    return False


def test_a_key_is_answered_by_the_cache_until_it_expires():
    node, ctx = cache()
    assert [ask(node, ctx, "a"), ask(node, ctx, "a"), ask(node, ctx, "b")] == [False, True, False]
    ctx.clock_us = TTL_US - 1
    assert ask(node, ctx, "a")
    ctx.clock_us = TTL_US
    assert not ask(node, ctx, "a")


def test_a_write_takes_its_key_out_of_the_cache_and_no_other():
    node, ctx = cache()
    ask(node, ctx, "a"), ask(node, ctx, "b")
    assert not ask(node, ctx, "a", "order")
    assert not ask(node, ctx, "a")
    assert ask(node, ctx, "b")


def test_a_full_cache_forgets_what_it_has_held_longest():
    node, ctx = cache(keys_max=2)
    for key in "abc":
        ask(node, ctx, key)
    assert [ask(node, ctx, key) for key in "bca"] == [True, True, False]


def test_a_cache_that_is_off_asks_the_store_each_time():
    node, ctx = cache()
    node.disk.on = False
    assert not any(ask(node, ctx, "a") for _ in range(3))


def store(*replicas):
    node = Store(StoreConfig(role="database", workers=("w1",), writes=("order",)))
    ctx = RecordingContext("store", ())
    node.disk.replicas = replicas
    node.on_start(ctx)
    return node, ctx


def serve(node, ctx, kind, key):
    receive(node, ctx, "cache", Request(1, 1, 1, kind, key))
    node.on_timer("w1", ctx)
    return ctx.taken()


def test_a_store_tells_its_replicas_of_writes_and_not_of_reads():
    node, ctx = store("r1", "r2")
    assert [dst for dst, _ in serve(node, ctx, "page", "a")] == ["cache"]
    assert [dst for dst, _ in serve(node, ctx, "order", "a")] == ["r1", "r2", "cache"]


def test_a_reader_gets_the_old_value_while_the_change_is_on_its_way():
    node, ctx = store()
    ctx.clock_us = 1_000_000
    serve(node, ctx, "page", "a")
    ctx.clock_us = 1_090_000
    receive(node, ctx, "store", Change(1, "a", 1_010_000))  # written after the read
    assert (node.memory.stale, node.memory.lag_ms) == (0, 80)
    serve(node, ctx, "page", "a")
    receive(node, ctx, "store", Change(1, "a", 1_080_000))  # written before it
    assert node.memory.stale == 1

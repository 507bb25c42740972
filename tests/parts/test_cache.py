"""The entries that the caches of the labs and of the studio share."""

import pytest

from labs.parts.storage.cache_entries import CacheEntries

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("lru", "kept"), [(False, ["b", "c"]), (True, ["a", "c"])])
def test_a_hit_postpones_eviction_only_under_lru(lru, kept):
    entries = CacheEntries()
    entries.store("a", 0, 2)
    entries.store("b", 0, 2)
    assert entries.lookup("a", 10, 1, lru=lru)
    entries.store("c", 2, 2)
    assert [key for key in "abc" if entries.lookup(key, 10, 3)] == kept


def test_a_hit_does_not_extend_the_time_to_live():
    entries = CacheEntries()
    entries.store("a", 5, 1)
    assert [entries.lookup("a", 10, now_us, lru=True) for now_us in (14, 15)] == [True, False]


def test_the_hit_ratio_is_that_of_the_last_window_with_a_lookup():
    entries, ratios = CacheEntries(), []
    entries.store("a", 0, 1)
    for keys in ("abbb", "", "a"):
        for key in keys:
            entries.lookup(key, 10, 0)
        entries.close_window()
        ratios.append(entries.hit_percent)
    assert ratios == [25, 25, 100]

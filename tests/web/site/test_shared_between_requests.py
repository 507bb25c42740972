"""Requests share a web process's Redis connections."""

from academy.site.cache import Client


def test_the_caches_of_two_requests_use_one_connection_to_redis(settings):
    first, second = (Client([settings.REDIS_CHUNKS_URL]).get_client() for _ in range(2))
    assert first.client_id() == second.client_id()

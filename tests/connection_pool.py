from django.db import connection


def count_connections_in_use():
    """In the whole process, which may still be serving an earlier test. So compare two counts."""
    statistics = connection.pool.get_stats()
    return statistics["pool_size"] - statistics["pool_available"]

"""Reads a whole database, so that it can be compared with its restored copy."""

import psycopg


def everything(url):
    """Every row of every table, as text."""
    with psycopg.connect(url) as server:
        tables = [
            name
            for (name,) in server.execute(
                "SELECT relname FROM pg_class WHERE relnamespace = 'public'::regnamespace AND "
                "relkind = 'r'"
            )
        ]
        return {
            table: sorted(row for (row,) in server.execute(f'SELECT t::text FROM "{table}" t'))
            for table in tables
        }

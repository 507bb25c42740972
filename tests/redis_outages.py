"""What a restart of Redis does to the site, in this test process's own databases: those of the
other test processes are on the same server.
"""

import redis
from django.conf import settings


def cut_connections():
    for url in (settings.REDIS_BROKER_URL, settings.REDIS_CHUNKS_URL):
        with redis.Redis.from_url(url) as server:
            own = server.client_id()
            database = str(server.connection_pool.connection_kwargs["db"])
            for client in server.client_list():
                if client["db"] == database and int(client["id"]) != own:
                    server.client_kill_filter(_id=client["id"])

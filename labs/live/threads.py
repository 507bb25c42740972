"""Threads in which the labs' sockets ask the database.

They are apart from the threads that make pages, and from the one thread that all of Django's
asynchronous code would share: while a class hands in, a command in a lab waits neither for a page
nor for another player's run.
"""

import asyncio
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor

from django.db import connection

from labs.budget.guard import forbid_simulation

# Together with the slots of academy/web/page_queue.py, this must fit into the database's pool.
# Their work takes milliseconds, and each connection that they open costs PostgreSQL about 5 MB.
THREADS_MAX = 4

_threads = ThreadPoolExecutor(THREADS_MAX, thread_name_prefix="socket")


async def in_a_thread[T](work: Callable[[], T]) -> T:
    """What `work` returns. It may ask the database and Redis."""
    return await asyncio.get_running_loop().run_in_executor(_threads, _with_connection, work)


def _with_connection[T](work: Callable[[], T]) -> T:
    try:
        with forbid_simulation():
            return work()
    finally:
        connection.close()  # it goes back to the pool

"""The wait-for graph: an edge goes from a worker that waits to the holder of that lock."""

Edge = tuple[str, str, str]  # who waits, who holds, the key


def cycle_through(worker: str, edges: tuple[Edge, ...]) -> tuple[str, ...]:
    """A shortest circle that begins with this worker; empty if it is in none."""
    paths: list[tuple[str, ...]] = [(worker,)]
    for path in paths:
        holders = [holder for waiter, holder, _ in edges if waiter == path[-1]]
        if worker in holders:
            return path
        paths.extend((*path, holder) for holder in holders if holder not in path)
    return ()

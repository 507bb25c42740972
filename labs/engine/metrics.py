"""Numbers over time: percentiles of every request, not of a sample.

Each window gathers all measured values; at its end it gives, for each name, the count and the
percentiles by nearest rank, and begins anew. A share (hits of requests) gives one number, the
percentage that the window's parts are of its wholes.
"""

PERCENTILES = (50, 95, 99)


def percentile(ordered: list[int], percent: int) -> int:
    """The nearest-rank percentile of sorted values: the smallest that at least `percent` % do not
    exceed.
    """
    return ordered[max(0, -(-len(ordered) * percent // 100) - 1)]


class Metrics:
    """What was measured in the window that is open now: name -> values in the unit the name ends
    with.
    """

    def __init__(self) -> None:
        self.values: dict[str, list[int]] = {}
        self.shares: dict[str, tuple[int, int]] = {}  # name -> part, whole
        self.closed: dict[str, float] = {}  # the last window, which goals read as it is emitted

    def share(self, name: str, part: int, whole: int) -> None:
        before = self.shares.get(name, (0, 0))
        self.shares[name] = (before[0] + part, before[1] + whole)

    def measure(self, name: str, value: int) -> None:
        if name in self.values:
            self.values[name].append(value)
        else:
            self.values[name] = [value]

    def close_window(self) -> list[tuple[str, float]]:
        """The window's numbers by name. Opens the next window."""
        rows: list[tuple[str, float]] = []
        for name, values in sorted(self.values.items()):
            values.sort()
            rows.append((f"{name}.count", len(values)))
            rows += [(f"{name}.p{percent}", percentile(values, percent)) for percent in PERCENTILES]
        for name, (part, whole) in sorted(self.shares.items()):
            if whole:
                rows.append((name, round(100 * part / whole, 2)))
        self.values, self.shares = {}, {}
        self.closed = dict(rows)
        return rows

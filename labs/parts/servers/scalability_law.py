"""The universal scalability law: what `n` workers serve, against what one serves.

    X(n) = n * X(1) / (1 + contention * (n - 1) + coherence * n * (n - 1))

Contention is the share of the work that only one can do at a time, such as what stands behind a
lock. Coherence is what it costs any two workers to agree on what they share. With contention alone
the throughput approaches a limit (Amdahl's law). With coherence it has a peak at
sqrt((1 - contention) / coherence) workers, and falls beyond it.

Both are in millionths. `fit` finds them by least squares, in exact fractions, since the last bit of
a sum of floats could differ between machines.

Source: Gunther, "Guerrilla Capacity Planning", Springer 2007, chapters 4 to 6.
"""

from collections.abc import Mapping
from fractions import Fraction
from math import isqrt

import msgspec

MILLION = 1_000_000


class Scaling(msgspec.Struct, frozen=True):
    contention_ppm: int = 0
    coherence_ppm: int = 0

    def longer_ppm(self, workers: int) -> int:
        """Return a request's duration with this many busy workers, relative to that with one."""
        others = workers - 1
        return MILLION + others * (self.contention_ppm + workers * self.coherence_ppm)

    def throughput(self, workers: int, of_one: int) -> int:
        """Return the throughput of this many workers, in the unit of `of_one`."""
        return of_one * workers * MILLION // self.longer_ppm(workers)

    def peak(self) -> int:
        """Return the number of workers with the highest throughput, or 0 if it keeps rising."""
        if not self.coherence_ppm:
            return 0
        return max(1, isqrt((MILLION - self.contention_ppm) // self.coherence_ppm))


def fit(measured: Mapping[int, int]) -> Scaling | None:
    """Fit the law to throughputs by number of workers. Return None unless they include that of one
    worker and two others.
    """
    if 1 not in measured or len(measured) < 3:
        return None
    # n * X(1) / X(n) - 1 = contention * (n - 1) + coherence * n * (n - 1)
    aa = ab = bb = 0
    ay = by = Fraction(0)
    for workers, throughput in measured.items():
        a, b = workers - 1, workers * (workers - 1)
        y = Fraction(workers * measured[1], throughput) - 1
        aa, ab, bb = aa + a * a, ab + a * b, bb + b * b
        ay, by = ay + a * y, by + b * y
    coherence = (aa * by - ab * ay) / (aa * bb - ab * ab)
    contention = (ay - ab * coherence) / aa
    if coherence < 0:  # no cost is: the other one alone then fits best
        coherence, contention = Fraction(0), max(Fraction(0), ay / aa)
    elif contention < 0:
        coherence, contention = max(Fraction(0), by / bb), Fraction(0)
    return Scaling(round(contention * MILLION), round(coherence * MILLION))

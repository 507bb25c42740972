"""How long a piece of work takes. Four shapes with the same mean: a fixed time, an exponential one,
one that is half fixed, and one with a long tail, in which one request in ten takes eleven times as
long as the others.

Integers only, since the last bit of a logarithm differs between machines.
"""

from collections.abc import Callable
from itertools import pairwise

from labs.engine.node import Context

FIXED, EXPONENTIAL, HALF_FIXED, LONG_TAIL = "fixed", "exponential", "half-fixed", "long-tail"
SHAPES = (FIXED, EXPONENTIAL, HALF_FIXED, LONG_TAIL)
LN_2 = 693_147  # in millionths
# ln(1 + i / 64) in millionths; between two entries a straight line is off by less than 0.0001
LN = (
    0, 15504, 30772, 45810, 60625, 75223, 89612, 103797, 117783, 131576, 145182, 158605, 171850,
    184922, 197826, 210565, 223144, 235566, 247836, 259958, 271934, 283768, 295464, 307025,
    318454, 329753, 340927, 351976, 362905, 373716, 384412, 394994, 405465, 415828, 426084,
    436237, 446287, 456237, 466090, 475846, 485508, 495077, 504556, 513946, 523248, 532465,
    541597, 550647, 559616, 568505, 577315, 586049, 594707, 603291, 611802, 620240, 628609,
    636907, 645138, 653301, 661398, 669431, 677399, 685304, 693147,
)  # fmt: skip
LN_STEPS = tuple((low, high - low) for low, high in pairwise(LN))
# the mean of the long tail is 1/10 * 5500 + 9/10 * 500
SLOW_PERMILLE, QUICK_PERMILLE = 5_500, 500


def draw_exponential_permille(ctx: Context) -> int:
    """Draw an exponentially distributed share of the mean: -ln(u) for a random u of 32 bits."""
    number = (ctx.random_bits() >> 32) + 1  # u * 2**32
    shift = 33 - number.bit_length()
    number <<= shift  # 2**32 * (1 + fraction)
    low, rise = LN_STEPS[(number >> 26) - 64]
    return (shift * LN_2 - low - (rise * (number & 0x3FFFFFF) >> 26)) // 1000


def draw_long_tail_permille(ctx: Context) -> int:
    drawn = draw_exponential_permille(ctx)
    return drawn * (SLOW_PERMILLE if ctx.random(1, 10) == 1 else QUICK_PERMILLE) // 1000


# shape -> how much work the next request is; 1000 is the mean
DRAWS: dict[str, Callable[[Context], int]] = {
    FIXED: lambda ctx: 1000,
    EXPONENTIAL: draw_exponential_permille,
    HALF_FIXED: lambda ctx: 500 + draw_exponential_permille(ctx) // 2,
    LONG_TAIL: draw_long_tail_permille,
}

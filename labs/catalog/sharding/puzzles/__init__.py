"""The lab's puzzles, with one family in each file."""

from labs.catalog.sharding.puzzles.even_ring import EvenRing
from labs.catalog.sharding.puzzles.lost_payment import LostPayment

PUZZLES = (EvenRing, LostPayment)

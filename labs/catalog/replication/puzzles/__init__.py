"""The lab's puzzles, with one family in each file."""

from labs.catalog.replication.puzzles.linearize import Linearize
from labs.catalog.replication.puzzles.stale_read import StaleRead

PUZZLES = (Linearize, StaleRead)

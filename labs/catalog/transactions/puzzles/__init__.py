"""The lab's puzzles, with one family in each file."""

from labs.catalog.transactions.puzzles.atomic_commit import AtomicCommit
from labs.catalog.transactions.puzzles.write_skew import WriteSkew

PUZZLES = (AtomicCommit, WriteSkew)

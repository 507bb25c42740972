"""The lab's puzzles, with one family in each file."""

from labs.catalog.raft.puzzles.electable import Electable
from labs.catalog.raft.puzzles.lost_entry import LostEntry
from labs.catalog.raft.puzzles.two_leaders import TwoLeaders

PUZZLES = (Electable, LostEntry, TwoLeaders)

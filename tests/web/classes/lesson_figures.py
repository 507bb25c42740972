"""The source of figures that tests add to a lesson."""

GUIDED_FIGURE = """
:::{lab} raft
:name: race
:figure: timer-race
:caption: Five timers.
:::

:::{guide} race
1. Topple it. {see: crash}
:::
"""
ELECTION_FIGURE = (
    "\n:::{lab} raft\n:name: votes\n:figure: election\n:caption: Votes.\nThey vote.\n:::\n"
)

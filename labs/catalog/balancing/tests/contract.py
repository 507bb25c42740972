"""The data for tests/engine/test_every_lab.py."""

from labs.engine.contract import Contract

# Where all rules are shown side by side, one rule that overloads a server is enough.
UNEVEN = ("slow-server", "unequal-work", "equal-work", "office", "slow-alone", "old-counts")

CONTRACT = Contract(
    breaks={scenario: {"served", "no-idle"} for scenario in UNEVEN}
    | {
        scenario: {"served"} for scenario in ("liar", "connections", "three-with-a-tail", "hedging")
    },
)

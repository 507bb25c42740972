"""Why a scenario failed: the components and wires that showed trouble, with possible remedies.

Trouble spreads upstream, because a component that waits in vain makes its callers wait too. So the
component furthest from the users is suspected first, and an outage or overload before the timeouts
that follow from it. The judge tests a suspect by playing the same run with its remedy, and names
only one that this test confirms. Without one, it reports the run's `measurements`.
"""

from labs.studio.causes import calls, consistency, gray_failures, load, outages, retries
from labs.studio.causes.evidence import Evidence as Evidence
from labs.studio.causes.remedies import Suspect as Suspect

RULES = (
    consistency.find_split_brain,
    consistency.find_duplicates,
    consistency.find_dual_writes,
    gray_failures.find_gray_failures,
    retries.find_retry_storms,
    consistency.find_lone_leaders,
    consistency.find_manual_failovers,
    consistency.find_lost_majority,
    consistency.find_unreachable_leaders,
    outages.lost_writes,
    outages.lost_region,
    outages.single_points,
    consistency.find_missing_retries,
    load.limiters,
    load.flood,
    calls.providers,
    load.find_uncached_reads,
    load.find_short_ttls,
    load.overloads,
    load.late_jobs,
    load.find_near_overloads,
    calls.wires,
    calls.blame_longest_delay,
    load.find_severe_overloads,
)


def suspects(evidence: Evidence) -> tuple[Suspect, ...]:
    """The likeliest first."""
    return tuple(suspect for rule in RULES for suspect in rule(evidence))

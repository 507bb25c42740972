"""What students are asked to bring about, from gentle to hard. `goals` says when each is met."""

from labs.catalog.autoscale.documents import scaler, service
from labs.catalog.autoscale.goals import (
    CALM_S,
    SPIKE_DOLLARS,
    SPIKE_END_S,
    SPIKE_FAILED_PERCENT,
    UPDATE_FAILED_PERCENT,
    ZONE_FROM_S,
    ZONE_REPLICAS,
    RideSpike,
    RollBack,
    StopFlapping,
    SurviveZone,
)
from labs.engine.actions import at
from labs.engine.figures import form
from labs.engine.goals import Challenge

CHALLENGES = (
    Challenge(
        name="stop-flapping",
        title="Stop the flapping",
        goal=StopFlapping,
        scenario="waves",
        brief=f"The load rises and falls every eight seconds, and so does the number of replicas. "
        f"Let the autoscaler keep its replicas for {CALM_S} s, with at most "
        f"{SPIKE_FAILED_PERCENT} % of the requests failing.",
        hints=(
            "Each time the load falls, replicas stop that are needed four seconds later.",
            "Which setting lets replicas stop only if fewer were enough for a while?",
            "Apply the autoscaler's manifest with a stabilisation window of 10 s.",
        ),
        solution=((1_000_000, "apply_scaler", scaler(window_s=10)),),
        near_miss=((1_000_000, "apply_scaler", scaler(window_s=2)),),
        figure="spike",
        panels=("Replicas",),
    ),
    Challenge(
        name="survive-a-zone",
        title="Survive the loss of a zone",
        goal=SurviveZone,
        scenario="three-replicas",
        brief=f"Prepare the service with at most {ZONE_REPLICAS} replicas. Then lose a zone. From "
        f"{ZONE_FROM_S} s after the loss on, under 1 % of the requests may fail.",
        hints=(
            "A replica serves 50 requests per second, and 140 arrive. How many replicas are left "
            "when a zone is lost?",
            "New replicas need three seconds to start. The spare ones must run before.",
            "With six replicas each zone has two, and any two zones can serve everybody.",
        ),
        solution=(
            (1_000_000, "apply_service", service(replicas=6)),
            at(6, "zone_down", zone="a"),
        ),
        near_miss=(
            (1_000_000, "apply_service", service(replicas=4)),
            at(6, "zone_down", zone="a"),
        ),
        figure="zone",
        controls=(
            form("Apply", "apply_service", version=1, surge=1, unavailable=0, probes="on"),
            "zone_down",
        ),
    ),
    Challenge(
        name="bad-version",
        title="Roll out a bad version without an outage",
        goal=RollBack,
        scenario="no-probes",
        brief=f"Version 2 fails every request, and readiness probes are off. Start the update to "
        f"version 2 all the same, then go back to version 1. At most {UPDATE_FAILED_PERCENT} % of "
        f"the requests may fail.",
        hints=(
            "Without probes a replica gets requests as soon as it runs.",
            "Turn the readiness probes on in the same manifest that names version 2.",
            "The update then stops at its first new replica. Apply version 1 again.",
        ),
        solution=(
            (2_000_000, "apply_service", service(version=2)),
            (8_000_000, "apply_service", service(version=1)),
        ),
        near_miss=(
            (2_000_000, "apply_service", service(version=2, probes="off")),
            (8_000_000, "apply_service", service(version=1, probes="off")),
        ),
        figure="rollout",
        controls=(form("Apply", "apply_service", surge=1, unavailable=0),),
    ),
    Challenge(
        name="ride-the-spike",
        title="Ride a spike within the budget",
        goal=RideSpike,
        scenario="spike",
        brief=f"From 4 s to 13 s three times the usual load comes. At most {SPIKE_FAILED_PERCENT} "
        f"% of the requests may fail in the first {SPIKE_END_S} s, and the replicas of these "
        f"{SPIKE_END_S} s may cost ${SPIKE_DOLLARS} a month at most. You can prepare "
        "before you start, and pause at any time.",
        hints=(
            "The autoscaler sees the load only once it is there, and replicas need three seconds "
            "to start.",
            "You know when the spike comes. Raise the minimum number of replicas before it.",
            "After the spike lower that number again, and let the window be short.",
        ),
        solution=(
            (500_000, "apply_scaler", scaler(least=8)),
            (13_500_000, "apply_scaler", scaler(least=2, window_s=0)),
        ),
        near_miss=((500_000, "apply_scaler", scaler(least=9)),),
        figure="spike",
        panels=("Bill",),
    ),
)

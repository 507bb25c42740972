"""Named starts. A replica can serve 50 requests a second, if nothing else is said."""

from labs.catalog.autoscale.shop import advert, placement, pods, releases
from labs.engine.actions import at
from labs.engine.definition import Scenario

FIXED = {"busy_percent": 0}
SCENARIOS = (
    Scenario(
        name="spike",
        title="A spike",
        parameters={"load": "spike"},
        opens_at_us=3_000_000,
        why="Three times the load within a second. New replicas need three seconds to start, and "
        "until then requests fail.",
    ),
    Scenario(
        name="waves",
        title="Waves",
        parameters={"load": "waves", "window_s": 0, "replicas": 6},
        why="Without a stabilisation window the number of replicas follows each wave, and is "
        "always late.",
    ),
    Scenario(
        name="zone",
        title="A zone fails",
        parameters={"rate_per_s": 140, "replicas": 6, **FIXED},
        script=(at(4, "zone_down", zone="a"),),
        opens_at_us=3_000_000,
        why="A third of the replicas stops at 4 s. The others can serve everybody, and the "
        "controller starts two new ones.",
    ),
    Scenario(
        name="three-replicas",
        title="Three replicas and no spare",
        parameters={"rate_per_s": 140, "replicas": 3, **FIXED},
        why="Each zone has one replica, and all three run at over 90 % utilisation.",
    ),
    Scenario(
        name="steady",
        title="Four replicas",
        parameters=FIXED,
        why="Four replicas run at 50 % utilisation, and the autoscaler is off. Whatever happens to "
        "them, the controller brings the number back to four.",
    ),
    Scenario(
        name="update",
        title="A rolling update",
        parameters=FIXED,
        script=(at(2, "set_version", version=3),),
        opens_at_us=1_000_000,
        why="Version 3 replaces version 1, one replica after the other. No request fails.",
    ),
    Scenario(
        name="no-probes",
        title="An update without probes",
        parameters={"probes": False, **FIXED},
        why="A new replica gets requests as soon as it runs, whether or not it can answer them.",
    ),
    Scenario(
        name="quiet",
        title="Hardly anybody",
        seed=2,
        parameters={"rate_per_s": 5, "replicas": 2},
        why="Two replicas wait for five requests per second. Functions would cost a fraction, and "
        "a few requests would wait for a cold start.",
    ),
    Scenario(
        name="calm",
        title="Before the spike",
        why="Four replicas run at 50 % utilisation, which is near enough to the autoscaler's "
        "target of 60 %.",
    ),
    Scenario(
        name="six-replicas",
        title="Two replicas in each zone",
        parameters={"rate_per_s": 120, "replicas": 6, **FIXED},
        why="Any two zones can carry the load.",
    ),
    Scenario(
        name=advert.TOPIC,
        title="A TV advert",
        parameters={"topic": advert.TOPIC, **advert.PRESET},
        why="You and the autoscaler get the same customers, but only you know when they come.",
        steps=("advert",),
    ),
    Scenario(
        name=placement.TOPIC,
        title="Containers in three zones",
        parameters={"topic": placement.TOPIC, **placement.PRESET},
        why="Three services have just enough containers, and all of them are in one zone.",
        steps=("placement",),
    ),
    Scenario(
        name=pods.TOPIC,
        title="Replacing pods",
        parameters={"topic": pods.TOPIC, **pods.PRESET},
        why="Four pods run the old version, and the customers keep three of them busy.",
        steps=("pods",),
    ),
    Scenario(
        name=releases.TOPIC,
        title="A month of releases",
        parameters={"topic": releases.TOPIC, **releases.PRESET},
        why="Six releases are planned, and their bugs would cost twice the month's error budget.",
        steps=("releases",),
    ),
)
